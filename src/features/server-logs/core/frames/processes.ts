/** Starts and ends of a member's processes. */
import type { NodeId } from '#raft';
import type { FrameEvent } from '#sim';
import { placeOf } from '../facts.ts';
import { isExit, isStart, type Life } from '../lives.ts';
import type { Member } from '../members.ts';
import type { ObservedRun } from '../run.ts';
import type { Change, Said, Step } from './step.ts';

/** Of a member without a log only its ends are known. */
export function processesOf(run: ObservedRun, member: Member, node: NodeId): readonly Step[] {
  const lives = run.lives[run.members.all.indexOf(member)] ?? [];
  const begin = run.members.all.reduce((least, { moments }) => Math.min(least, moments[0] ?? least), Number.POSITIVE_INFINITY);
  const [first] = run.reigns;
  // Some processes, and their leader, are older than the logs.
  const led = first?.from === Number.NEGATIVE_INFINITY && first.leader === member;
  return lives.flatMap((life, i) => {
    const isOld = life.from === Number.NEGATIVE_INFINITY;
    const start = startOf(member, node, isOld ? { ...life, from: begin } : life, i);
    return [...start.map((step) => (isOld && led ? leading(step) : step)), ...endOf(member, node, life)];
  });
}

function leading(step: Step): Step {
  return { ...step, change: (view) => ({ ...step.change?.(view), state: 'StateLeader' }) };
}

function startOf({ label, files }: Member, node: NodeId, { from, facts, how }: Life, place: number): readonly Step[] {
  const says = (what: Said['what']): Said => ({ what, who: label, other: '', term: 0 });
  // The others are connected to it again; what it does they do not say.
  if (files.length === 0) {
    return place === 0
      ? []
      : [{ at: from, node, line: undefined, says: says('started'), change: () => ({ health: 'down', incarnation: 0 }) }];
  }
  const [first] = facts;
  const start = facts.find((fact) => fact.type === 'raft-start');
  const change: Change = ({ incarnation, term }) => ({
    health: how === 'refused' ? 'down' : 'up',
    incarnation: incarnation + 1,
    state: 'StateFollower',
    term: start?.term ?? term,
    lead: 0,
    votes: [],
  });
  const event: FrameEvent =
    place === 0 ? { type: 'boot', node } : { type: 'command', node, command: { type: 'restart', node }, note: undefined };
  return [{ at: from, node, line: first && placeOf(first), says: says(isStart(facts) ? 'started' : 'begin'), event, change }];
}

function endOf({ label }: Member, node: NodeId, { to, how, facts, proof: [line] }: Life): readonly Step[] {
  if (to === undefined || how === undefined) return [];
  const health = how === 'crashed' || how === 'refused' ? 'stopped' : 'down';
  const event: FrameEvent = { type: 'command', node, command: { type: 'crash', node }, note: undefined };
  const change: Change = ({ incarnation }) => ({ health, incarnation: Math.max(1, incarnation), lead: 0, votes: [] });
  // After a signal it still hands over what it leads.
  const at = how === 'stopped' ? Math.max(to, facts.findLast((fact) => !isExit(fact))?.at ?? to) : to;
  const what = line !== undefined && isExit(line) ? 'exited' : how;
  return [{ at, node, line: line && placeOf(line), says: { what, who: label, other: '', term: 0 }, event, change }];
}
