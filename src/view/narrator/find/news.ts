/** Finds what is new in a scene of commands. What an earlier scene has told is left out. */
import { decides, type FrameNumber, isRunning, leaderOf, nodeOf } from '#sim';
import type { NarratedRun } from '../../step/run.ts';
import type { Leadership, RequestFate, Summary } from '../../summary/facts.ts';
import { hasSucceeded, hasTakenEffect, isDoomed, keepsCommits, type RequestStatus, statusOf } from '../../summary/request-status.ts';
import { leadersUpTo, summarize } from '../../summary/summary.ts';
import { isGrantedVote } from '../../text/claim-parts.ts';
import { leaderlessOutcome } from '../range/election-states.ts';
import { acknowledgersOf, leaderOutcome, servingOutcome } from '../range/leader-states.ts';
import type { Outcome, SettledState } from '../range/outcome.ts';
import { commitTestAt } from '../range/settled.ts';
import { type Vacancy, vacancyOf } from './causes/vacancy.ts';
import { deposedLeaders } from './leaders.ts';
import { currentLeadership, hasRunningLeader, isSound, type Range, rangeOf } from './range.ts';
import { withoutRepeatedChanges } from './requests.ts';

/** Requests that have fared alike. Only writes share a group. `doomed`: they are open, but can never be committed. */
export interface RequestGroup {
  readonly status: RequestStatus | 'doomed';
  readonly requests: readonly RequestFate[];
  readonly latest: RequestFate;
}

export interface SceneScope extends Range {
  /** The outcome's state, without a stale leader or a joint configuration that an earlier scene has told. */
  readonly state: SettledState | undefined;
  /** The most important first. */
  readonly groups: readonly RequestGroup[];
  /** The present leader, if it has won in this scene. */
  readonly winner: Leadership | undefined;
  /** The last leader that has stepped down in this scene, and does not lead again. */
  readonly deposed: Leadership | undefined;
  /** Set if the run has not settled, and one election after another has failed. */
  readonly vacancy: Vacancy | undefined;
  /**
   * The last write that the winner's predecessor committed, or after a power failure the last write of all. It is undefined if the scene
   * has requests to report.
   */
  readonly survivor: RequestFate | undefined;
}

const IMPORTANCE: readonly RequestGroup['status'][] = [
  ...(['lost', 'missed', 'stale', 'discarded', 'doomed', 'open', 'refused', 'unanswered'] as const),
  ...(['mismatch', 'unconfirmed', 'done'] as const),
];

export function sceneScopeOf(run: NarratedRun, outcome: Outcome): SceneScope {
  const range = rangeOf(run, outcome);
  const { from, summary } = range;
  const current = currentLeadership(range);
  const winner = current !== undefined && current.frame > from ? current : undefined;
  const groups = groupsOf(
    run,
    outcome,
    withoutRepeatedChanges(summary).filter((fate) => isNews(fate, from)),
  );
  const survivor = winner !== undefined && groups.length === 0 ? survivorOf(run, summary, winner) : undefined;
  const state = newsworthyState(run, outcome, winner) ?? lackOfMajority(range);
  return {
    ...range,
    state,
    groups,
    winner,
    deposed: deposedLeaders(range).at(-1),
    vacancy: outcome.state === undefined ? vacancyOf(run, summary) : undefined,
    survivor,
  };
}

/** That no majority can elect a leader holds at once, however soon the next command comes. */
function lackOfMajority(range: Range): SettledState | undefined {
  const { run, frame, scene } = range;
  if (!scene?.isInterrupted || !isSound(range) || hasRunningLeader(range)) return undefined;
  const state = leaderlessOutcome(frame, run.setup());
  const awaitsVote = frame.flights.some(({ status, message }) => status === 'flying' && isGrantedVote(message));
  return (state.type === 'majority-down' || state.type === 'majority-cut') && !awaitsVote ? state : undefined;
}

function newsworthyState(run: NarratedRun, { from, to, state }: Outcome, winner: Leadership | undefined): SettledState | undefined {
  const frame = run.frame(to);
  const setup = run.setup();
  const leader = leaderOf(frame);
  if (state === undefined || winner !== undefined || !isRunning(leader)) return state;
  const isSuccessor = state.type === 'stale-leader' && leader.term > state.leader.term;
  // A stale leader is news again if the network has changed, and it stays although its heartbeats arrive.
  if (isSuccessor && state.isIgnored && frame.links !== run.frame(from).links) return state;
  const own = isSuccessor ? leaderOutcome(frame, setup, [leader], commitTestAt(run, frame), leader.term) : state;
  // Which steady write happens to be stuck says nothing about the command.
  const reached = own.type === 'uncommitted' && frame.steady?.every ? acknowledgersOf(frame, setup, own.leader) : undefined;
  if (reached !== undefined && !decides(reached) && 'leader' in own) return { ...own, type: 'leader-alone', reached };
  const isLeftBehind = isSuccessor && own.type === 'extra-entry';
  const wasJoint = own.type === 'joint' && (nodeOf(run.frame(from).nodes, leader.id)?.conf.votersOutgoing.length ?? 0) > 0;
  return isLeftBehind || wasJoint ? servingOutcome(frame, setup, leader) : own;
}

/** The response to a write whose commit an earlier scene has told is no news, and neither is a client that gives up. */
function isNews(fate: RequestFate, from: number): boolean {
  const { committed, refused, superseded, discarded, completed, answered, forgotten } = fate;
  const facts = [fate, committed, refused, superseded, discarded, completed, forgotten, committed === undefined ? answered : undefined];
  return facts.some((fact) => fact !== undefined && fact.frame > from);
}

function groupsOf(run: NarratedRun, { to, state }: Outcome, requests: readonly RequestFate[]): readonly RequestGroup[] {
  const frame = run.frame(to);
  const groups = new Map<string, RequestGroup>();
  for (const fate of requests) {
    let status: RequestGroup['status'] = statusOf(fate, frame);
    if (status === 'open' && fate.kind.type !== 'read' && isDoomed(fate, frame, run.setup())) status = 'doomed';
    // The response may be about to follow.
    if (status === 'unconfirmed' && state === undefined && fate.isAwaited) status = 'done';
    const key = fate.kind.type === 'write' && status !== 'mismatch' ? status : `${fate.frame}`;
    groups.set(key, { status, requests: [...(groups.get(key)?.requests ?? []), fate], latest: fate });
  }
  return [...groups.values()].sort((a, b) => IMPORTANCE.indexOf(a.status) - IMPORTANCE.indexOf(b.status));
}

function survivorOf(run: NarratedRun, { to, steady }: Summary, winner: Leadership): RequestFate | undefined {
  const frame = run.frame(to);
  const predecessor = predecessorOf(run, to, winner);
  if (predecessor === undefined || steady?.acknowledged || !keepsCommits(frame)) return undefined;
  const followsPowerFailure = hasEveryNodeCrashedSince(run, predecessor.frame, to);
  if (predecessor.node === winner.node && !followsPowerFailure) return undefined;
  const since = followsPowerFailure ? 0 : predecessor.frame;
  const hasSurvived = (fate: RequestFate): boolean =>
    hasTakenEffect(fate) && hasSucceeded(statusOf(fate, frame)) && (fate.committed?.frame ?? 0) > since;
  return summarize(run, since, to).requests.findLast(hasSurvived);
}

/** Returns the last leader of an earlier term, even if an earlier scene has told its end. */
export function predecessorOf(run: NarratedRun, to: FrameNumber, winner: Leadership): Leadership | undefined {
  return leadersUpTo(run, to).findLast(({ term }) => term < winner.term);
}

export function hasEveryNodeCrashedSince(run: NarratedRun, since: FrameNumber, to: FrameNumber): boolean {
  const earlier = run.frame(since).nodes;
  return run
    .frame(to)
    .nodes.every(({ id, health, incarnation }) => health === 'down' || incarnation > (nodeOf(earlier, id)?.incarnation ?? 1));
}

/** True if a leader of a later term than the request's entry has committed it. */
export function isInherited(run: NarratedRun, { entry, committed }: RequestFate): boolean {
  if (entry === undefined || committed === undefined) return false;
  return entry.term < (nodeOf(run.frame(committed.frame).nodes, committed.node)?.term ?? 0);
}
