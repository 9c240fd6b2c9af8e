/** The opened log of a real member as a run that can be stepped through, with a frame for each entry. */
import { type ClusterSetup, DEFAULT_SETUP, type Frame, initialNodeView } from '#sim';
import type { MemberContext, RealLog, RealRun, Step } from '../core/index.ts';
import type { RealLogText } from '../text/index.ts';
import { askedText, idText } from './real-log.ts';

/** Microseconds from entry to entry: a log has no clock, and a recorded run plays ten seconds in one. */
const PACE = 10_000_000;

/** A member that the log speaks of. */
interface RealMember {
  readonly id: bigint;
  /** What it said of itself last; else its id. */
  readonly name: string;
}

/** `stored`: the members in the log's database. A log that starts in the middle rarely names them. */
export type NamedLog = RealLog & RealRun & { readonly stored?: readonly MemberContext[] };

function membersOf({ member, steps, stored = [] }: NamedLog): readonly RealMember[] {
  const names = new Map(stored.map(({ id, name }) => [id, name || idText(id)]));
  for (const { asked } of steps) {
    if (asked.type === 'members' && !names.has(asked.member)) names.set(asked.member, idText(asked.member));
    if (asked.type === 'name' && asked.name !== '') names.set(asked.member, asked.name);
  }
  // A log that begins in the middle may never speak of its own member.
  if (!names.has(member)) names.set(member, idText(member));
  return [...names].map(([id, name]) => ({ id, name })).sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
}

/** The member that proposed the entry; undefined: nobody did, or two members have ids with the same end. */
function proposerOf(members: readonly RealMember[], { proposer }: Pick<Step, 'proposer'>): RealMember | undefined {
  const [found, another] = members.filter(({ id }) => Number(BigInt.asUintN(16, id)) === proposer);
  return another === undefined ? found : undefined;
}

/** What the entry is, in a sentence. */
function toldOf(words: RealLogText, members: readonly RealMember[], step: Step): string {
  const by = proposerOf(members, step);
  const asked = `${words.entryAt(step.index, step.term)}: ${askedText(words, step)}`;
  return by === undefined ? asked : `${asked}. ${words.proposedBy(by.name)}`;
}

/** For whom the member had voted by then; undefined: for nobody in that term. */
export function votedOf(words: RealLogText, log: NamedLog, place: number): string | undefined {
  const { term = 0, vote = 0n } = log.states[place] ?? {};
  const members = membersOf(log);
  const [own, other] = [log.member, vote].map((id) => members.find((each) => each.id === id)?.name ?? idText(id));
  return vote === 0n ? undefined : words.voted(own ?? '', other ?? '', term);
}

/** So many entries of one term, from that place on. */
interface TermPart {
  readonly term: number;
  readonly from: number;
  count: number;
}

export function termsOf(steps: readonly Pick<Step, 'term'>[]): readonly Readonly<TermPart>[] {
  const terms: TermPart[] = [];
  for (const [from, { term }] of steps.entries()) {
    const last = terms.at(-1);
    if (last?.term === term) last.count += 1;
    else terms.push({ term, from, count: 1 });
  }
  return terms;
}

interface Part {
  /** Places in the log. */
  readonly from: number;
  readonly to: number;
}

/** Returns a frame for each entry in a part of the log. The frames drive stepping and playback, and no node is drawn from them. */
export function recordingOf(
  words: RealLogText,
  log: NamedLog,
  { from, to }: Part,
): { readonly name: string; readonly setup: ClusterSetup; readonly frames: readonly Frame[] } {
  const members = membersOf(log);
  const frames = log.steps
    .slice(from, to)
    .map((step, number): Frame => ({ ...EMPTY_FRAME, number, time: number * PACE, told: toldOf(words, members, step) }));
  const entryAt = (time: number): string => `${log.steps[from + Math.round(time / PACE)]?.index ?? ''}`;
  const setup: ClusterSetup = { ...DEFAULT_SETUP, voters: 1, logs: { members: [idText(log.member)], clock: entryAt, tick: entryAt } };
  return { name: words.title, setup, frames };
}

const EMPTY_FRAME = {
  event: { type: 'line', node: 1 },
  nodes: [initialNodeView(1)],
  flights: [],
  links: [],
  calls: [],
  facts: [],
  violations: [],
  hash: 0,
} as const;
