/**
 * Waits for a healthy cluster to make progress, and fails the trial if it does not. The bounds are generous multiples of the program's
 * own timeout, because a slow program is not a wrong one.
 */
import type { NodeId } from '#raft';
import { DEFAULT_SETUP, entriesOf, type Frame, lastIdOf, lastIndexOf, leaderOf, type NodeView, TICK_PER_MILLE } from '#sim';
import { finding, type Trial } from './trial.ts';
import { summarizeWait } from './wait-summary.ts';

/** The steps of progress in order, each named by its absence. */
const STALLS = ['no-leader', 'not-followed', 'not-appended', 'not-replicated', 'not-committed', 'not-applied'] as const;
type Stall = (typeof STALLS)[number];

/** How long a cluster may go without progress, in election timeouts. */
export const PATIENCE = 60;
/** The most events of one wait for progress. Only a program that polls very often reaches them. */
const MOST_WAITING = 200_000;
/** The part of an election timeout after which a refused write is repeated. */
const RETRY_AFTER = 1 / 4;

const decoder = new TextDecoder();

function among(frame: Frame, ids: readonly NodeId[]): readonly NodeView[] {
  return frame.nodes.filter(({ id }) => ids.includes(id));
}

/** Returns the leader that all of `nodes` follow. A node that hears the leader follows it, whatever it calls its role. */
export function agreedLeader({ heardIn }: Trial, nodes: readonly NodeView[]): NodeView | undefined {
  const leader = leaderOf({ nodes });
  return nodes.every(({ id, term }) => term === leader?.term && (id === leader.id || heardIn.get(id) === term)) ? leader : undefined;
}

/** Runs until all of `ids` follow one leader, and returns it; 0 after a failure. */
export function awaitLeader(trial: Trial, ids: readonly NodeId[], patience: number = PATIENCE): NodeId {
  waitFor(trial, ids, patience, () => leaderStall(trial, among(trial.head, ids)));
  return trial.failure === undefined ? (leaderOf({ nodes: among(trial.head, ids) })?.id ?? 0) : 0;
}

function leaderStall(trial: Trial, nodes: readonly NodeView[]): readonly [Stall, NodeId] | undefined {
  if (agreedLeader(trial, nodes) !== undefined) return undefined;
  const leader = leaderOf({ nodes });
  return leader === undefined ? ['no-leader', 0] : ['not-followed', leader.id];
}

/**
 * Writes the keys, and runs until all of `ids` have applied them and have the same log. Each new leader gets the writes again: without
 * a no-op entry, it commits the entries of earlier terms only with one of its own. A refused write is repeated.
 */
export function awaitWrites(trial: Trial, ids: readonly NodeId[], keys: readonly string[], patience: number = PATIENCE): void {
  let asked = { term: -1, time: 0, refused: keys };
  const longest = Math.max(...trial.head.nodes.map(({ log }) => lastIndexOf(log)));
  // A program may repair a log by one entry for each heartbeat, first backward and then forward.
  waitFor(trial, ids, patience + Math.ceil((2 * longest * patience) / PATIENCE), () => {
    const leader = agreedLeader(trial, among(trial.head, ids));
    if (leader === undefined) return leaderStall(trial, among(trial.head, ids));
    const { time } = trial.head;
    if (leader.term !== asked.term || time > asked.time + RETRY_AFTER * trial.timeout) {
      const due = leader.term === asked.term ? asked.refused : keys;
      asked = { term: leader.term, time, refused: due.filter((key) => !write(trial, leader.id, key)) };
    }
    return writeStall(among(trial.head, ids), leader.id, keys);
  });
}

/** Returns true if the node accepts the write. */
function write(trial: Trial, node: NodeId, key: string): boolean {
  trial.act({ type: 'request', node, op: { type: 'put', key, value: '1' } });
  return !trial.head.facts.some(({ type }) => type === 'RequestDropped');
}

/** Returns the first step of replication that is missing, and its node. */
function writeStall(nodes: readonly NodeView[], leaderId: NodeId, keys: readonly string[]): readonly [Stall, NodeId] | undefined {
  const leader = nodes.find(({ id }) => id === leaderId) as NodeView;
  const last = lastIndexOf(leader.log);
  const isInLog = (key: string) =>
    entriesOf(leader.log).findLast(({ data }) => data !== undefined && decoder.decode(data).includes(`"${key}"`));
  if (!keys.every((key) => leader.pairs.has(key) || isInLog(key) !== undefined)) return ['not-appended', leaderId];
  const ordered = [leader, ...nodes];
  const lastTerm = lastIdOf(leader.log).term;
  const steps: readonly (readonly [Stall, (node: NodeView) => boolean])[] = [
    ['not-replicated', ({ log }) => lastIndexOf(log) === last && lastIdOf(log).term === lastTerm],
    ['not-committed', ({ commit }) => commit >= last],
    ['not-applied', ({ applied, pairs }) => applied === last && keys.every((key) => pairs.has(key))],
  ];
  for (const [stall, isDone] of steps) {
    const late = ordered.find((node) => !isDone(node));
    if (late !== undefined) return [stall, late.id];
  }
  return undefined;
}

/** `missing` returns what has not happened yet. The reported run ends soon after the last progress. */
function waitFor(trial: Trial, ids: readonly NodeId[], timeouts: number, missing: () => readonly [Stall, NodeId] | undefined): void {
  const { time: begun, number: first } = trial.head;
  const seen = new Set<string>();
  let progressAt = trial.head;
  let reached = 0;
  let stall = missing();
  while (stall !== undefined && trial.failure === undefined) {
    if (!seen.has(stall.join())) progressAt = trial.head;
    seen.add(stall.join());
    reached = Math.max(reached, STALLS.indexOf(stall[0]));
    const isTooLong = trial.head.number >= first + MOST_WAITING;
    if (isTooLong || trial.head.time > begun + timeouts * trial.timeout || !trial.step()) {
      const { wait, endings } = summarizeWait(trial.frames.slice(first), ids, reached);
      // The missing step describes the wait only if one leader, or none, has lasted through most of it.
      const isUnstable = wait.elected > 0 && (stall[0] === 'no-leader' || endings.some(({ time }) => 2 * time > begun + trial.head.time));
      const shownUntil = progressAt.time + (stall[0] === 'no-leader' ? 2 : 0.5) * trial.timeout;
      const end =
        (isUnstable ? endings[0]?.number : undefined) ??
        Math.max(
          progressAt.number,
          trial.frames.findLastIndex(({ time }) => time <= shownUntil),
        );
      const seconds = Math.round((isTooLong ? trial.head.time - begun : timeouts * trial.timeout) / 1_000_000);
      const failure = isUnstable ? finding('no-stable-leader', end) : finding(stall[0], end, stall[1]);
      // How followers commit cannot explain a leader that does not.
      const isLeaderStuck = failure.rule === 'not-committed' && failure.node === leaderOf({ nodes: among(trial.head, ids) })?.id;
      return trial.fail({ ...failure, found: `${seconds}`, wait }, end, isLeaderStuck ? [] : undefined);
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
