/**
 * Waits for a healthy cluster to make progress, and fails the trial if it does not. The bounds are generous multiples of the program's
 * own timeout, because a slow program is not a wrong one.
 */
import type { NodeId } from '#raft';
import { type Command, DEFAULT_SETUP, entriesOf, type Frame, lastIndexOf, leaderOf, type NodeView, TICK_PER_MILLE } from '#sim';
import { type Finding, finding, type Trial } from './trial.ts';

/** The rules that a run without progress can fail. */
export const STALLS = ['no-leader', 'not-followed', 'not-appended', 'not-replicated', 'not-committed', 'not-applied'] as const;
type Stall = (typeof STALLS)[number];

/** How long a cluster may go without progress, in election timeouts. */
export const PATIENCE = 60;
/** For how many election timeouts an undisturbed leader must keep its term. */
const STEADY_FOR = 4;
/** The most events of one wait for progress, and the most timed ones of one steady period. Only a program that polls very often reaches them. */
const MOST_WAITING = 200_000;
const MOST_STEADY = 30_000;

const decoder = new TextDecoder();

function among(frame: Frame, ids: readonly NodeId[]): readonly NodeView[] {
  return frame.nodes.filter(({ id }) => ids.includes(id));
}

/** Returns the leader that all of `nodes` follow. */
function agreedLeader(nodes: readonly NodeView[]): NodeView | undefined {
  const leader = leaderOf({ nodes });
  return nodes.every(({ lead, term }) => lead === leader?.id && term === leader.term) ? leader : undefined;
}

/** Runs until all of `ids` follow one leader, and returns it; 0 after a failure. */
export function awaitLeader(trial: Trial, ids: readonly NodeId[], patience: number = PATIENCE): NodeId {
  waitFor(trial, patience, () => leaderStall(among(trial.head, ids)));
  return trial.failure === undefined ? (leaderOf({ nodes: among(trial.head, ids) })?.id ?? 0) : 0;
}

function leaderStall(nodes: readonly NodeView[]): readonly [Stall, NodeId] | undefined {
  if (agreedLeader(nodes) !== undefined) return undefined;
  const leader = leaderOf({ nodes });
  return leader === undefined ? ['no-leader', 0] : ['not-followed', leader.id];
}

/** Fails the trial if a node starts an election although all follow one leader over healthy links. */
export function holdSteady(trial: Trial): void {
  const { time, nodes } = trial.head;
  const first = trial.timedEvents;
  const leader = agreedLeader(nodes)?.id;
  while (trial.head.time < time + STEADY_FOR * trial.timeout && trial.timedEvents < first + MOST_STEADY && trial.step()) {
    const { event, number } = trial.head;
    if (agreedLeader(trial.head.nodes)?.id !== leader) trial.fail(finding('unsteady', number, event.type === 'origin' ? 0 : event.node));
  }
}

/**
 * Writes the keys, and runs until all of `ids` have applied them and have the same log. Each new leader gets the writes again: without
 * a no-op entry, it commits the entries of earlier terms only with one of its own.
 */
export function awaitWrites(trial: Trial, ids: readonly NodeId[], keys: readonly string[], patience: number = PATIENCE): void {
  let askedTerm = -1;
  const longest = Math.max(...trial.head.nodes.map(({ log }) => lastIndexOf(log)));
  // A program may repair a log by one entry for each heartbeat, first backward and then forward.
  waitFor(trial, patience + Math.ceil((2 * longest * patience) / PATIENCE), () => {
    const leader = agreedLeader(among(trial.head, ids));
    if (leader === undefined) return leaderStall(among(trial.head, ids));
    if (leader.term !== askedTerm) {
      askedTerm = leader.term;
      trial.act(...keys.map((key): Command => ({ type: 'request', node: leader.id, op: { type: 'put', key, value: '1' } })));
    }
    return writeStall(among(trial.head, ids), leader.id, keys);
  });
}

/** Returns the first step of replication that is missing, and its node. */
function writeStall(nodes: readonly NodeView[], leaderId: NodeId, keys: readonly string[]): readonly [Stall, NodeId] | undefined {
  const leader = nodes.find(({ id }) => id === leaderId) as NodeView;
  const last = lastIndexOf(leader.log);
  const isInLog = (key: string) =>
    entriesOf(leader.log).findLast(({ data }) => data !== undefined && decoder.decode(data).includes(`"${key}"`));
  if (!keys.every((key) => leader.pairs.has(key) || isInLog(key) !== undefined)) return ['not-appended', leaderId];
  const ordered = [leader, ...nodes];
  const lastTerm = leader.log.buffer[last - 1]?.term;
  const steps: readonly (readonly [Stall, (node: NodeView) => boolean])[] = [
    ['not-replicated', ({ log }) => lastIndexOf(log) === last && log.buffer[last - 1]?.term === lastTerm],
    ['not-committed', ({ commit }) => commit === last],
    ['not-applied', ({ applied, pairs }) => applied === last && keys.every((key) => pairs.has(key))],
  ];
  for (const [stall, isDone] of steps) {
    const late = ordered.find((node) => !isDone(node));
    if (late !== undefined) return [stall, late.id];
  }
  return undefined;
}

/** `missing` returns what has not happened yet. The reported run ends soon after the last progress. */
function waitFor(trial: Trial, timeouts: number, missing: () => readonly [Stall, NodeId] | undefined): void {
  const { time: begun, number: first } = trial.head;
  const seen = new Set<string>();
  let progressAt = trial.head;
  let stall = missing();
  while (stall !== undefined && trial.failure === undefined) {
    if (!seen.has(stall.join())) progressAt = trial.head;
    seen.add(stall.join());
    const isTooLong = trial.head.number >= first + MOST_WAITING;
    if (isTooLong || trial.head.time > begun + timeouts * trial.timeout || !trial.step()) {
      const shownUntil = progressAt.time + (stall[0] === 'no-leader' ? 2 : 0.5) * trial.timeout;
      const end = Math.max(
        progressAt.number,
        trial.frames.findLastIndex(({ time }) => time <= shownUntil),
      );
      const seconds = Math.round((isTooLong ? trial.head.time - begun : timeouts * trial.timeout) / 1_000_000);
      const failure: Finding = { ...finding(stall[0], end, stall[1]), found: `${seconds}` };
      return trial.fail(failure, end);
    }
    stall = missing();
  }
}

/** Ends every fault. It gives only the commands that change something, so that a reported run stays short. */
export function heal(trial: Trial): void {
  const { latency, jitter, loss, duplicate, reorder } = DEFAULT_SETUP;
  const healthy = { latency, jitter, loss, duplicate, reorder };
  const isHealthy = (link: typeof healthy) =>
    link.latency <= latency && link.jitter <= jitter && link.loss + link.duplicate === 0 && !link.reorder;
  if (trial.head.links.length > 0) trial.act({ type: 'heal-all' });
  for (const { id: from, health, paused, faults } of trial.head.nodes) {
    for (let to = from + 1; to <= trial.head.nodes.length; to++) {
      const changed = trial.head.links.filter((link) => Math.min(link.from, link.to) === from && Math.max(link.from, link.to) === to);
      if (!isHealthy(trial.run.cluster) || changed.some((link) => link.hold || !isHealthy(link))) {
        trial.act({ type: 'link', from, to, both: true, ...healthy, hold: false });
      }
    }
    if (faults.tickPerMille !== TICK_PER_MILLE.asSetUp) trial.act({ type: 'tick-period', node: from, perMille: TICK_PER_MILLE.asSetUp });
    if (paused) trial.act({ type: 'resume', node: from });
    if (health !== 'up') trial.act({ type: 'restart', node: from });
  }
}
