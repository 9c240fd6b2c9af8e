/** A record of the log that many groups share, in words. */
import type { RecordContent } from '#node';
import { entryText } from '../log/entry-text.ts';
import type { Catalogue } from '../text/catalogue.ts';

export function batchText(text: Catalogue, { parts }: RecordContent & { type: 'batch' }): string {
  const { disk } = text;
  const said = parts.map(({ region, snapshot, hardState, entries }) => {
    const of = [
      ...(snapshot === undefined ? [] : [disk.snapshot(snapshot.metadata)]),
      ...(hardState === undefined ? [] : [disk.state(hardState.term, hardState.vote, hardState.commit)]),
      ...entries.map((entry) => disk.entry(entry, entryText(text, entry))),
    ];
    return disk.ofRegion(region, of.join('; '));
  });
  return said.join(' ');
}
