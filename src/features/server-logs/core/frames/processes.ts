/** Builds the steps in which a member's processes start and end. */
import type { NodeId } from '#raft';
import type { FrameEvent } from '#sim';
import { placeOf } from '../facts.ts';
import type { ProcessLifetime } from '../lifetimes.ts';
import type { Member } from '../members.ts';
import type { ObservedRun } from '../run.ts';
import { isExit, isStart } from '../starts.ts';
import type { LogStep, StepDescription, ViewChange } from './step.ts';

/** Returns the steps in order. A member without a log has steps only for its ends and its returns. */
export function processStepsOf(run: ObservedRun, member: Member, node: NodeId): readonly LogStep[] {
  const lifetimes = run.lifetimes[run.members.all.indexOf(member)] ?? [];
  const begin = run.members.all.reduce((least, { moments }) => Math.min(least, moments[0] ?? least), Number.POSITIVE_INFINITY);
  const [first] = run.leaderPeriods;
  // A member that already led when the logs begin starts as the leader.
  const led = first?.from === Number.NEGATIVE_INFINITY && first.leader === member;
  return lifetimes.flatMap((lifetime, i) => {
    const predatesLogs = lifetime.from === Number.NEGATIVE_INFINITY;
    const start = startOf(member, node, predatesLogs ? { ...lifetime, from: begin } : lifetime, i);
    return [...start.map((step) => (predatesLogs && led ? leading(step) : step)), ...endOf(member, node, lifetime)];
  });
}

function leading(step: LogStep): LogStep {
  return { ...step, change: (view) => ({ ...step.change?.(view), state: 'StateLeader' }) };
}

function startOf({ label, files }: Member, node: NodeId, { from, facts, how }: ProcessLifetime, index: number): readonly LogStep[] {
  const says = (what: StepDescription['what']): StepDescription => ({ what, who: label, other: '', term: 0 });
  // The peers have reconnected to the member, but its state is unknown, so it is shown as a node that never started.
  if (files.length === 0) {
    return index === 0
      ? []
      : [{ at: from, node, line: undefined, says: says('started'), change: () => ({ health: 'down', incarnation: 0 }) }];
  }
  const [first] = facts;
  const start = facts.find((fact) => fact.type === 'raft-start');
  const change: ViewChange = ({ incarnation, term }) => ({
    health: how === 'refused' ? 'down' : 'up',
    incarnation: incarnation + 1,
    state: 'StateFollower',
    term: start?.term ?? term,
    lead: 0,
    votes: [],
  });
  const event: FrameEvent =
    index === 0 ? { type: 'boot', node } : { type: 'command', node, command: { type: 'restart', node }, note: undefined };
  return [{ at: from, node, line: first && placeOf(first), says: says(isStart(facts) ? 'started' : 'begin'), event, change }];
}

function endOf({ label }: Member, node: NodeId, { to, how, facts, proof: [line] }: ProcessLifetime): readonly LogStep[] {
  if (to === undefined || how === undefined) return [];
  const health = how === 'crashed' || how === 'refused' ? 'stopped' : 'down';
  const event: FrameEvent = { type: 'command', node, command: { type: 'crash', node }, note: undefined };
  const change: ViewChange = ({ incarnation }) => ({ health, incarnation: Math.max(1, incarnation), lead: 0, votes: [] });
  // After a signal, the process keeps logging while it transfers its leadership, so it ends at its last fact.
  const at = how === 'stopped' ? Math.max(to, facts.findLast((fact) => !isExit(fact))?.at ?? to) : to;
  const what = line !== undefined && isExit(line) ? 'exited' : how;
  return [{ at, node, line: line && placeOf(line), says: { what, who: label, other: '', term: 0 }, event, change }];
}
