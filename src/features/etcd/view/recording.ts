/** The opened log of a real member as a run that is looked at on the stage: a frame for each entry. */
import type { Entry } from '#raft';
import { type ClusterSetup, DEFAULT_SETUP, type Frame, type NodeView, unborn } from '#sim';
import type { MemberContext, RealLog, RealRun, Step } from '../core/index.ts';
import type { RealLogText } from '../text/index.ts';
import { askedText, idText } from './real-log.ts';

/** Microseconds from entry to entry: a log has no clock, and a recorded run plays ten seconds in one. */
const PACE = 10_000_000;

/** A member that the log speaks of. */
export interface RealMember {
  readonly id: bigint;
  /** What it said of itself last; else its id. */
  readonly name: string;
}

/** `stored`: the members in the log's database. A log that starts in the middle rarely names them. */
export type NamedLog = RealLog & RealRun & { readonly stored?: readonly MemberContext[] };

export function membersOf({ member, steps, stored = [] }: NamedLog): readonly RealMember[] {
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
export function proposerOf(members: readonly RealMember[], { proposer }: Pick<Step, 'proposer'>): RealMember | undefined {
  const [found, another] = members.filter(({ id }) => Number(BigInt.asUintN(16, id)) === proposer);
  return another === undefined ? found : undefined;
}

/** What the entry is, in a sentence. */
export function toldOf(words: RealLogText, members: readonly RealMember[], step: Step): string {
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

/**
 * The frames of a part of the log. Of the others nothing is known but that they are members: a log tells neither who led nor what they had.
 * The member itself has no role either: who voted for itself may have lost.
 */
export function recordingOf(words: RealLogText, log: NamedLog, { from, to }: Part) {
  const members = membersOf(log);
  const nodeOf = (id: bigint) => members.findIndex((each) => each.id === id) + 1;
  const own = nodeOf(log.member);
  const buffer: readonly Entry[] = log.steps.map(({ index, term }) => ({
    type: 'EntryNormal',
    index,
    term,
    data: undefined,
    typeSet: true,
  }));
  const snapshot = { term: 0, index: (log.steps[0]?.index ?? 1) - 1 };
  const conf = new Conf(nodeOf);
  const added = new Set(
    log.steps.flatMap(({ asked }) => (asked.type === 'members' && /add|learner/.test(asked.change) ? asked.member : [])),
  );
  for (const { id, isLearner, peerUrls } of log.stored ?? []) {
    if (!added.has(id)) conf.add({ asked: { type: 'members', change: isLearner ? 'learner' : 'add', member: id, peerUrls } });
  }
  for (const step of log.steps.slice(0, from)) conf.add(step);
  let nodes: readonly NodeView[] = members.map((_, i) => unborn(i + 1));
  const frames = log.steps.slice(from, to).map((step, number): Frame => {
    const { term, vote, commit } = log.states[from + number] ?? { term: 0, vote: 0n, commit: 0 };
    conf.add(step);
    nodes = nodes.map((node) => {
      if (node.id !== own) return node.conf === conf.now ? node : { ...node, conf: conf.now };
      const known = { term: Math.max(term, step.term), vote: nodeOf(vote), commit, applied: commit, stable: step.index };
      return { ...node, ...known, conf: conf.now, log: { snapshot, buffer, length: from + number + 1 } };
    });
    const by = proposerOf(members, step);
    const event = { type: 'line', node: by === undefined ? own : nodeOf(by.id) } as const;
    const nothing = { flights: NONE, links: NONE, calls: NONE, facts: NONE, violations: NONE, hash: 0 };
    return { number, time: number * PACE, event, nodes, ...nothing, told: toldOf(words, members, step) };
  });
  const entryAt = (time: number) => `${log.steps[from + Math.round(time / PACE)]?.index ?? ''}`;
  const setup: ClusterSetup = {
    ...DEFAULT_SETUP,
    voters: members.length,
    // As in a node that has never started.
    flushLatency: 0,
    logs: { members: members.map(({ name }) => name), clock: entryAt, tick: entryAt },
  };
  return { name: words.title, setup, frames };
}

const NONE: readonly never[] = [];

/** Who belongs to the cluster, as far as the log has come. */
class Conf {
  now: NodeView['conf'] = unborn(1).conf;
  private readonly nodeOf: (id: bigint) => number;

  constructor(nodeOf: (id: bigint) => number) {
    this.nodeOf = nodeOf;
  }

  add({ asked }: Pick<Step, 'asked'>): void {
    if (asked.type !== 'members' || asked.change === 'update') return;
    const node = this.nodeOf(asked.member);
    const [voters, learners] = [this.now.voters, this.now.learners].map((ids) => ids.filter((id) => id !== node));
    const [isVoter, isLearner] = [asked.change === 'add' || asked.change === 'promote', asked.change === 'learner'];
    this.now = {
      ...this.now,
      voters: [...(voters ?? []), ...(isVoter ? [node] : [])].sort((a, b) => a - b),
      learners: [...(learners ?? []), ...(isLearner ? [node] : [])],
    };
  }
}
