/** A range of steps, with what every finder reads about it. */
import type { NodeId } from '#raft';
import { type CommandType, type Frame, type FrameNumber, followsRaft, isRunning, leaderOf } from '#sim';
import type { NarratedRun } from '../../step/run.ts';
import type { Leadership, Summary } from '../../summary/facts.ts';
import { keepsCommits } from '../../summary/request-status.ts';
import { conditionsOf, summarize } from '../../summary/summary.ts';
import type { Outcome } from '../range/outcome.ts';
import { withNamesakesApart } from './namesakes.ts';

/** From this many on, leaders and failed elections are counted. */
export const MANY = 3;

/** These only move a run on, so their consequences count as those of the command before them. */
const CONTINUATIONS: ReadonlySet<CommandType> = new Set(['deliver', 'deliver-all', 'release', 'drop', 'drop-all', 'manual'] as const);

export interface Range extends Outcome {
  readonly run: NarratedRun;
  /** The frame of the step `to`. */
  readonly frame: Frame;
  readonly summary: Summary;
  /** The leader of the highest term, if there is one. */
  readonly leaders: readonly NodeId[];
}

export function rangeOf(run: NarratedRun, outcome: Outcome): Range {
  const frame = run.frame(outcome.to);
  const summary = withNamesakesApart(summarize(run, outcome.from, outcome.to));
  return { ...outcome, run, frame, summary, leaders: [leaderOf(frame)?.id ?? []].flat() };
}

/** Returns the step of the latest command; the start of the range if that has none. */
export function latestCommand({ run, summary: { commands, from } }: Range): FrameNumber {
  const isContinuation = (number: FrameNumber): boolean => {
    const { event } = run.frame(number);
    return event.type === 'command' && CONTINUATIONS.has(event.command.type);
  };
  return commands.findLast((number) => !isContinuation(number)) ?? from;
}

export function currentLeadership({ summary, frame }: Pick<Range, 'summary' | 'frame'>): Leadership | undefined {
  const leader = leaderOf(frame);
  return summary.leaders.findLast(({ node, term }) => node === leader?.id && term === leader.term);
}

export function winsAfter({ summary }: Range, step: FrameNumber): readonly Leadership[] {
  return summary.leaders.filter(({ frame }) => frame > step);
}

export function hasRunningLeader({ frame }: Range): boolean {
  return frame.nodes.some((node) => isRunning(node) && node.state === 'StateLeader');
}

export function isServing({ run, to }: Pick<Range, 'run' | 'to'>): boolean {
  return conditionsOf(run, to).periodAt(to).service === 'serving';
}

/** True if a claim may rely on Raft's rules. */
export function isSound({ run, frame }: Range): boolean {
  return followsRaft(run.setup()) && keepsCommits(frame);
}

/** True if the user has done nothing in the range, and the cluster has at most elected its leader or failed to, once. */
export function isBrief({ state, summary: { commands, requests, leaders, failedTerms, steady } }: Range): boolean {
  const isUneventful = commands.length + requests.length === 0 && leaders.length <= 1 && failedTerms.length < MANY && steady === undefined;
  return state !== undefined && (state.isInterim === true || isUneventful);
}
