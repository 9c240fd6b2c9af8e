/** The Disk view in words, for the Text view and the live region. */
import { recordText } from '#view/inspector';
import { failureText } from '#view/step';
import type { Catalogue } from '#view/text';
import type { DiskReading } from '../core/reader.ts';
import { survivingLog } from '../core/survivors.ts';
import type { DISK_VIEW_EN } from '../text/en.ts';
import type { Slot } from './slots.ts';

type DiskText = Catalogue & { readonly diskView: typeof DISK_VIEW_EN };

/** Returns a line for each record that is drawn, for each boundary between them, and for each snapshot file. */
export function recordLines(
  { check, syncedEnd, reportedEnd, snapshots }: DiskReading,
  slots: readonly Slot[],
  text: DiskText,
): readonly string[] {
  const words = text.diskView;
  const boundaries = new Map(
    check === undefined
      ? [
          [reportedEnd, words.reported],
          [syncedEnd, words.status.synced],
        ]
      : [[check.validEnd, words.checksumsHold]],
  );
  const records = slots.flatMap(({ record, start, end, status }) => {
    const name = record === undefined ? `${end - start} ${words.records}` : record.content ? recordText(text, record.content) : '?';
    const boundary = boundaries.get(end);
    return [`${name} · ${words.status[status]}`, ...(boundary === undefined ? [] : [words.upToHere(boundary)])];
  });
  const files = snapshots.map(({ index, state }) => `${words.upTo(index)} · ${words.file[state]}`);
  return [...(slots.length === 0 ? [words.empty] : records), ...(files.length === 0 ? [] : [words.list(words.snapshotFiles, files)])];
}

export function survivingLine({ survivors }: DiskReading, region: number, text: DiskText): string {
  const words = text.diskView;
  if (survivors.failure !== undefined) return words.list(words.wouldRefuse, [failureText(text, survivors.failure)]);
  const { state, snapshot, last } = survivingLog(survivors, region);
  return words.list(words.survives, [
    ...(snapshot.index > 0 ? [`${words.snapshot} ${words.upTo(snapshot.index)}`] : []),
    words.entries((last?.entry.index ?? snapshot.index) - snapshot.index),
    words.term(state.term),
    words.vote(state.vote),
    words.commit(state.commit),
  ]);
}
