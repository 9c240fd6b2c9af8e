/**
 * Lays out a tally: a slot for each voter, or a bar for many, then the count and the majority in words. The slots fill from the left with
 * the numbers of the nodes that count, inside an outline that holds a majority.
 */
import type { NodeId } from '#raft';
import { type Half, majoritySize } from '#sim';
import { textWidth } from '../drawing/text-width.ts';
import type { Majority } from '../frame/majority.ts';
import type { Catalogue } from '../text/catalogue.ts';

/** Pixels from one slot to the next, of a bar, and that the outline adds; and the most voters that get slots. */
export const TALLY = { pitch: 17, bar: 84, mostDots: 9, outline: 6 } as const;

export interface TallyDot {
  /** Undefined for a slot that no voter has filled yet. */
  readonly id: NodeId | undefined;
  /** `pending`: the vote or the copy counts once it is on disk. */
  readonly state: 'filled' | 'pending' | 'empty' | 'struck';
}

/** The outline around the first slots, which make a majority. */
interface TallyGoal {
  readonly slots: number;
  /** `older-term`: the entry is from an earlier term than its leader's, so even a majority of copies commits nothing. */
  readonly state: 'open' | 'reached' | 'older-term';
}

/** Slots or a bar, followed by words. */
export interface TallyRow {
  readonly dots: readonly TallyDot[];
  readonly goal?: TallyGoal | undefined;
  /** The filled fraction of a bar, and the place of its tick. */
  readonly bar?: { readonly filled: number; readonly tick?: number } | undefined;
  readonly text: string;
  readonly width: number;
}

/** The rows on one line. A joint configuration can have two. */
export type TallyLine = readonly TallyRow[];

/** Returns the width of a row without its words. */
export function meterWidth({ dots, bar }: Pick<TallyRow, 'dots' | 'bar'>): number {
  if (bar !== undefined) return TALLY.bar;
  return dots.length === 0 ? 0 : dots.length * TALLY.pitch + TALLY.outline;
}

export function tallyRow(text: string, meter: Pick<TallyRow, 'dots' | 'goal' | 'bar'> = { dots: [] }): TallyRow {
  const { dots, goal, bar } = meter;
  return { dots, goal, bar, text, width: meterWidth(meter) + (text === '' ? 0 : textWidth(text, 12) + 4) };
}

export function lineWidth(line: TallyLine): number {
  return line.reduce((sum, { width }) => sum + width, 0);
}

/** Returns the halves of a tally in reading order, the old configuration first. */
export function namedHalves({ halves }: Majority, { marks }: Catalogue): readonly (Half & { readonly name: string })[] {
  return halves
    .map((half, position) => ({ ...half, name: halves.length === 1 ? '' : marks.half[position === 0 ? 'new' : 'old'] }))
    .reverse();
}

/** A broken rule can make a node settle for less than a majority. */
export function neededText({ voters, needed }: Half, { marks }: Catalogue): string {
  const majority = majoritySize(voters.length);
  if (needed > majority) return marks.needsAll(needed);
  if (needed < majority) return marks.needs(needed);
  return marks.majority(needed);
}

/** Returns what a node needs if a broken rule makes that differ from a majority. */
export function unusualGoal({ halves }: Majority, text: Catalogue): string | undefined {
  const half = halves.find(({ voters, needed }) => needed !== majoritySize(voters.length));
  return half && neededText(half, text);
}

function isSavingVote({ of, pending }: Majority, { have }: Half): boolean {
  return of === 'votes' && have.length === 0 && pending !== undefined;
}

function countText(majority: Majority, half: Half & { readonly name: string }, text: Catalogue): string {
  const { of, index } = majority;
  const count = isSavingVote(majority, half) ? text.marks.savingVote : text.marks.counted[of](half.have.length, index);
  return text.marks.tally(half.name, count, neededText(half, text));
}

export function tallyText(majority: Majority, text: Catalogue): string {
  const { against = [], pending, olderTerm } = majority;
  const halves = namedHalves(majority, text).map((half) => text.marks.withVoters(countText(majority, half, text), half.have));
  return [
    ...halves,
    ...(majority.term === undefined ? [] : [text.marks.inTerm(majority.term)]),
    ...(against.length > 0 ? [text.marks.against(against)] : []),
    ...(pending === undefined ? [] : [text.marks.pending(pending)]),
    ...(olderTerm === undefined ? [] : [text.marks.copies.older(olderTerm.entry, olderTerm.leader)]),
  ].join('; ');
}

/** Returns the slots or the bar of one configuration, followed by `words`. */
export function halfRow({ against = [], pending, olderTerm }: Majority, { voters, have, needed }: Half, words: string): TallyRow {
  if (voters.length > TALLY.mostDots)
    return tallyRow(words, { dots: [], bar: { filled: have.length / voters.length, tick: needed / voters.length } });
  const uncounted = voters.filter((id) => !have.includes(id));
  const dotsOf = (ids: readonly NodeId[], state: TallyDot['state']): readonly TallyDot[] => ids.map((id) => ({ id, state }));
  const struck = uncounted.filter((id) => against.includes(id));
  const saving = uncounted.filter((id) => id === pending && !struck.includes(id));
  const empty = Array.from(
    { length: uncounted.length - struck.length - saving.length },
    (): TallyDot => ({ id: undefined, state: 'empty' }),
  );
  const dots = [...dotsOf(have, 'filled'), ...dotsOf(saving, 'pending'), ...empty, ...dotsOf(struck, 'struck')];
  const progress = have.length >= needed ? 'reached' : 'open';
  return tallyRow(words, { dots, goal: { slots: needed, state: olderTerm === undefined ? progress : 'older-term' } });
}

/** Pixels between the slots of the old configuration and the name of the new one. */
const BETWEEN_HALVES = 12;

/** Returns the slots of all configurations on one line. In a joint configuration, each follows its name. */
export function namedMeters(majority: Majority, text: Catalogue): TallyLine {
  return namedHalves(majority, text).flatMap((half, position) => {
    const meter = halfRow(majority, half, '');
    if (half.name === '') return [meter];
    return [tallyRow(half.name), { ...meter, width: meter.width + (position === 0 ? BETWEEN_HALVES : 0) }];
  });
}

/** Returns a tally's wordings for one line of a node's note, from long to short. */
export function tallyNotes(majority: Majority, text: Catalogue): readonly TallyLine[] {
  const { of, index, term } = majority;
  const halves = namedHalves(majority, text);
  const subject = of === 'copies' ? text.marks.entry(index) : text.marks.subjects[of];
  const count = halves.map(({ have, needed, name }) => `${name} ${text.marks.outOf(have.length, needed)}`.trim()).join(' · ');
  const meters = namedMeters(majority, text);
  const titles = [...(term === undefined ? [] : [`${subject} ${text.marks.inTerm(term)}`]), subject];
  return [...titles.map((title) => [tallyRow(title), ...meters]), meters, [tallyRow(`${subject} ${count}`)], [tallyRow(count)]];
}
