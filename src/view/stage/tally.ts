/** Lays out a tally: a numbered dot for each voter, or a bar for many, then the count and the majority in words. */
import type { NodeId } from '#raft';
import type { Half } from '#sim';
import { textWidth } from '../drawing/text-width.ts';
import type { Majority } from '../frame/majority.ts';
import type { Catalogue } from '../text/catalogue.ts';

/** Pixels from one dot to the next and of a bar, and the most voters that get dots. */
export const TALLY = { pitch: 17, bar: 84, mostDots: 9 } as const;

export interface TallyDot {
  readonly id: NodeId;
  /** `pending`: the vote or the copy counts once it is on disk. */
  readonly state: 'filled' | 'pending' | 'empty' | 'struck';
}

/** One line beside a node: dots or a bar, followed by words. */
export interface TallyRow {
  readonly dots: readonly TallyDot[];
  /** The filled fraction of a bar, and the place of its tick. */
  readonly bar?: { readonly filled: number; readonly tick?: number } | undefined;
  readonly text: string;
  readonly width: number;
}

/** `wide` and `brief` have one line for each configuration. The others stack their words; `narrow` also wraps the dots, `dots` has no words, and `words` has no dots. */
export type TallyLength = 'wide' | 'brief' | 'long' | 'short' | 'narrow' | 'dots' | 'words';

export function tallyRow(text: string, dots: readonly TallyDot[] = [], bar?: TallyRow['bar']): TallyRow {
  return { dots, bar, text, width: dots.length * TALLY.pitch + (bar ? TALLY.bar : 0) + textWidth(text, 12) + 3 };
}

/** Returns the halves of a tally in reading order, the old configuration first. */
export function namedHalves({ halves }: Majority, { marks }: Catalogue): readonly (Half & { readonly name: string })[] {
  return halves
    .map((half, position) => ({ ...half, name: halves.length === 1 ? '' : marks.half[position === 0 ? 'new' : 'old'] }))
    .reverse();
}

/** A broken rule can make a node settle for less than a majority. */
export function neededText({ voters, needed }: Half, { marks }: Catalogue, isShort: boolean = false): string {
  const majority = (voters.length >> 1) + 1;
  if (needed > majority) return marks.needsAll(needed);
  if (needed < majority) return marks.needs(needed);
  return isShort ? marks.shortMajority(needed) : marks.majority(needed);
}

function isSavingVote({ of, pending }: Majority, { have }: Half): boolean {
  return of === 'votes' && have.length === 0 && pending !== undefined;
}

function countText(majority: Majority, half: Half & { readonly name: string }, text: Catalogue): string {
  const { of, index } = majority;
  // The logs may show copies that the leader has not heard of yet.
  const counted = of === 'copies' ? text.marks.knownCopies : text.marks.counted[of];
  const count = isSavingVote(majority, half) ? text.marks.savingVote : counted(half.have.length, index);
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

/** Returns the dots or the bar of one configuration, followed by `words`. */
export function halfRow({ against = [], pending }: Majority, { voters, have, needed }: Half, words: string): TallyRow {
  if (voters.length > TALLY.mostDots) return tallyRow(words, [], { filled: have.length / voters.length, tick: needed / voters.length });
  const stateOf = (id: NodeId): TallyDot['state'] => {
    if (have.includes(id)) return 'filled';
    if (against.includes(id)) return 'struck';
    return id === pending ? 'pending' : 'empty';
  };
  return tallyRow(
    words,
    voters.map((id) => ({ id, state: stateOf(id) })),
  );
}

/** Returns the lines without which the dots would mislead. No length omits them. */
function captionOf({ of, term }: Majority, { marks }: Catalogue): readonly string[] {
  if (of === 'contacts') return marks.heardFrom;
  return term === undefined ? [] : [marks.inTerm(term)];
}

export function tallyRows(majority: Majority, length: TallyLength, text: Catalogue): readonly TallyRow[] {
  const caption = captionOf(majority, text).map((line) => tallyRow(line));
  return [...caption, ...countRows(majority, majority.of === 'contacts' ? 'dots' : length, text)];
}

function countRows(majority: Majority, length: TallyLength, text: Catalogue): readonly TallyRow[] {
  const { of, index } = majority;
  const subject = of === 'copies' ? text.marks.entry(index) : text.marks.subjects[of];
  return namedHalves(majority, text).flatMap((half) => {
    const { have, name } = half;
    const { dots, bar } = halfRow(majority, half, '');
    if (length === 'words') {
      const share = text.marks.outOf(have.length, half.needed);
      return name === '' ? [tallyRow(subject), tallyRow(share)] : tallyRow(`${name} ${share}`);
    }
    if (length === 'wide') return tallyRow(countText(majority, half, text), dots, bar);
    const count = isSavingVote(majority, half) ? text.marks.savingVote : text.marks.counted[of](have.length, index);
    // Before a bare "votes", the number in the last dot would read as their count.
    const title = name || (of === 'votes' || of === 'pre-votes' ? count : subject);
    if (length === 'brief' || (length === 'long' && name !== '')) return tallyRow(`${title} · ${neededText(half, text, true)}`, dots, bar);
    const wrap = (length === 'narrow' || length === 'dots') && dots.length > 3 && name === '' ? Math.ceil(dots.length / 2) : dots.length;
    return [
      tallyRow(name, dots.slice(0, wrap), bar),
      ...(wrap < dots.length ? [tallyRow('', dots.slice(wrap))] : []),
      ...(length === 'long' ? [tallyRow(count)] : []),
      ...(length === 'dots' ? [] : [tallyRow(neededText(half, text, length !== 'long'))]),
    ];
  });
}
