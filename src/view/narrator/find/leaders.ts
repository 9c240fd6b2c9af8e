/** Finds who has won, and that a leader has stayed. */
import { type FrameNumber, ignoresRivals, leaderOf, nodeIn, nodeOf } from '#sim';
import { newcomersOf } from '../../step/configurations/newcomers.ts';
import type { Leadership, LeadershipEnd } from '../../summary/facts.ts';
import { type Candidate, type Claim, found } from '../claims/claim.ts';
import type { Instance } from '../claims/instances.ts';
import { lostVoters, regainedVoters } from './margin.ts';
import { currentLeadership, hasRunningLeader, latestCommand, MANY, type Range, winsAfter } from './range.ts';
import { steadyCount } from './requests.ts';
import { isServingState } from './state.ts';

export function coverOfWins(wins: readonly Pick<Leadership, 'term'>[]): readonly Instance[] {
  return wins.map(({ term }): Instance => `term ${term}`);
}

export function coverOfLeader({ frame }: Range): readonly Instance[] {
  return coverOfWins([{ term: leaderOf(frame)?.term ?? 0 }]);
}

/** Names the leader that has won after the step `since` and still leads, or counts the leaders. */
export function newLeader(range: Range, since: FrameNumber): Candidate {
  const { run, summary, frame } = range;
  const wins = winsAfter(range, since);
  const current = currentLeadership(range);
  const winner = wins.find((win) => win === current);
  if (wins.length >= MANY) {
    const time = frame.time - run.frame(since).time;
    const latest = winner ?? (wins.at(-1) as Leadership);
    const about = { nodes: [latest.node], step: (latest.end ?? latest).frame };
    return { type: 'many-leaders', count: wins.length, time, role: 'many-leaders', about, covers: coverOfWins(wins) };
  }
  if (winner === undefined) return undefined;
  const { node, term } = winner;
  const traits = { role: 'takeover', about: { nodes: [node], step: winner.frame }, covers: coverOfWins([winner]) } as const;
  const earlier = summary.leaders.findLast((each) => each.term < term);
  if (earlier === undefined) return { type: 'elected', node, term, ...traits };
  return { type: earlier.node === node ? 'reelected' : 'took-over', node, ...traits };
}

function isHalt({ cause }: LeadershipEnd): boolean {
  return cause === 'crash' || cause === 'stop';
}

/** Returns the leaders that have stepped down in the range, and do not lead again. */
export function deposedLeaders(range: Range): readonly Leadership[] {
  const current = currentLeadership(range);
  return range.summary.leaders.filter(({ node, end }) => end !== undefined && !isHalt(end) && node !== current?.node);
}

/** A win in the same range implies these, and a scene has a role for them. */
export function stepDowns(range: Range): readonly Claim[] {
  if (range.scene !== undefined || winsAfter(range, range.from).length > 0) return [];
  return deposedLeaders(range).map(({ node, term }) => ({
    type: 'stepped-down',
    node,
    about: { nodes: [node] },
    covers: [`term ${term}`],
  }));
}

/** Finds a voter that would have ignored the winner, had the user not told it to forget its leader. */
export function forgottenLeader(range: Range): Candidate {
  const { run, summary, from } = range;
  const [winner] = winsAfter(range, from);
  const forgot = summary.commands.findLast((step) => run.frame(step).facts.some(({ type }) => type === 'LeaderForgotten'));
  if (winner === undefined || forgot === undefined || !ignoresRivals(run.setup())) return undefined;
  const node = nodeIn(run.frame(forgot));
  for (let step = forgot; step < winner.frame && node !== winner.node; step += 1) {
    const voter = nodeOf(run.frame(step).nodes, node);
    if (voter?.lead !== 0) return undefined;
    if (voter.vote === winner.node && voter.term === winner.term)
      return { type: 'forgot-leader', node, winner: winner.node, covers: [`forgot ${node}`], isPoint: true };
  }
  return undefined;
}

/** A stale leader explains why a request is stuck, however long ago it was replaced. */
export function replacement(range: Range): Candidate {
  const current = currentLeadership(range);
  const hasStaleLeader = range.summary.leaders.some((leader) => leader.end === undefined && leader !== current);
  return current && hasStaleLeader
    ? { type: 'took-over', node: current.node, role: 'replacement', covers: coverOfLeader(range) }
    : undefined;
}

/** Returns what can be said of a leader that has not changed since the latest command. It is empty unless that leader serves. */
export function stayingLeader(range: Range): readonly Claim[] {
  const { run, summary, state, frame } = range;
  const leadership = currentLeadership(range);
  if (leadership === undefined || !hasRunningLeader(range) || !isServingState(state)) return [];
  const { node } = leadership;
  const since = latestCommand(range);
  const covers = coverOfLeader(range);
  const start = summary.commands[0] ?? summary.from;
  const ledThroughout =
    leadership.frame <= start && summary.leaders.every(({ end }) => end === undefined || end.frame <= start || isHalt(end));
  const leader: Claim = { type: ledThroughout ? 'led-throughout' : 'leads', node, role: 'leader', covers };
  const hasNewNode = frame.nodes.length > run.frame(range.scene === undefined ? Math.max(0, since - 1) : summary.from).nodes.length;
  const newcomers = hasNewNode ? newcomersOf(frame) : [];
  // With PreVote, a former leader campaigns without leaving the term that it has won.
  const wins = summary.leaders.filter((each) => each.frame >= since || each.term === nodeOf(frame.nodes, each.node)?.term);
  const winners = wins.map((each) => each.node);
  const lost = summary.campaigns.filter((each) => each.frame >= since && each.node !== node && !winners.includes(each.node));
  const rivals = summary.commands.length === 0 ? [] : lost.map((each) => each.node);
  const wereCandidates = lost.every(({ terms }) => terms.length > 0);
  const writes = summary.steady?.acknowledged ? steadyCount(summary.steady, frame) : undefined;
  const absences = rivals.length === 0 ? lostVoters(range) : [];
  const regained = rivals.length === 0 ? regainedVoters(range) : [];
  return found(
    absences.length > 0 && { type: 'keeps-majority', leader: node, absences, role: 'leader', covers },
    regained.length > 0 && { type: 'regained', leader: node, nodes: regained, role: 'leader', covers },
    leader,
    newcomers.length > 0 && { type: 'not-members', nodes: newcomers, role: 'newcomers' },
    writes && { type: 'leader-with-writes', leader, writes, role: 'leader-with-writes', covers },
    rivals.length > 0 && ledThroughout && { type: 'stayed', node, rivals, wereCandidates, role: 'stayed', covers },
    rivals.length > 0 && { type: 'not-elected', nodes: rivals, role: 'rivals' },
  );
}
