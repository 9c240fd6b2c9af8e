/** Words the tallies of copies under the logs, as fully as their room allows. */

import type { NodeId } from '#raft';
import type { Majority } from '../frame/majority.ts';
import type { Catalogue } from '../text/catalogue.ts';
import { halfRow, namedHalves, neededText, type TallyRow, tallyRow } from './tally.ts';

export interface CopyCount {
  readonly majority: Majority;
  /** The entry's command, or its index in words. */
  readonly entry: string;
  /** The counting leader, if there are several. */
  readonly leader: NodeId | undefined;
}

/** The tally's rows on one line. A joint configuration can have two. */
export type TallyLine = readonly TallyRow[];

export function lineWidth(line: TallyLine): number {
  return line.reduce((sum, { width }) => sum + width, 0);
}

/** Returns at most `lines` lines. The first has the dots. */
export function copyTallyLines(count: CopyCount, width: number, lines: number, text: Catalogue): readonly TallyLine[] {
  const { majority, entry, leader } = count;
  const { olderTerm, pending } = majority;
  const words = text.marks.copies;
  const who = words.leader(leader);
  const fit = (rows: readonly TallyRow[]): TallyLine => rows.filter((row) => row.width <= width).slice(0, 1);
  const sentence = (wordings: readonly string[]): TallyLine => fit(wordings.map((each) => tallyRow(each)));
  const older = olderTerm && [words.older(olderTerm.entry, olderTerm.leader), words.olderBrief(olderTerm.entry), words.olderShort];
  const halves = namedHalves(majority, text);
  const [half] = halves;
  if (half === undefined) return [];
  if (halves.length > 1) {
    if (lines === 1) return [halves.map((each) => halfRow(majority, each, `${each.name} `))];
    const rows = halves.map((each) =>
      fit([`${each.name} · ${neededText(each, text)}`, each.name].map((label) => halfRow(majority, each, label))),
    );
    return [...rows, sentence(older ?? [words.about(entry, words.knownTo(who)), words.knownTo(who)])].slice(0, lines);
  }
  const copies = half.have.length;
  const isWriting = copies === 0 && pending !== undefined;
  const known = isWriting ? words.writing(who) : words.knows(who, copies);
  const brief = isWriting ? text.ring.writing : words.known(copies);
  const named = leader === undefined || isWriting ? [] : [words.counted(who, copies)];
  const counts = [words.about(entry, known), known, ...named, brief];
  // Where the dots have no room, a single line counts in words. Further lines have the count anyway.
  const inWords = lines === 1 ? [brief, text.marks.outOf(copies, half.needed)] : [];
  const dots = (wordings: readonly string[]): TallyLine =>
    fit([...[...wordings, ''].map((each) => halfRow(majority, half, each)), ...inWords.map((each) => tallyRow(each))]);
  const withGoal = (what: string): string => text.marks.tally('', what, neededText(half, text));
  const complete = [withGoal(words.about(entry, known)), withGoal(known)];
  if (lines === 1)
    return [
      dots(older ? [...older.map((reason) => text.marks.tally('', known, reason)), ...older, words.olderTerm] : [...complete, ...counts]),
    ];
  if (older) return lines === 2 ? [dots(counts), sentence(older)] : [dots([]), sentence(counts), sentence(older)];
  if (sentence(complete).length > 0) return [dots([]), sentence(complete)];
  if (lines === 2) return [dots([neededText(half, text, true)]), sentence(counts)];
  return [dots([]), sentence(counts), sentence([neededText(half, text)])];
}
