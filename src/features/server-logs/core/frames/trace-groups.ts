/** Groups the lines of a trace into steps. A group holds one trigger, such as a message, and the node's reaction to it. */
import type { MemberId } from '../facts.ts';
import type { TracedLine } from '../read/trace.ts';
import { MILLISECOND } from '../time.ts';

/** The lines of one step of one node. The first line is the trigger. */
export type TraceGroup = readonly [TracedLine, ...TracedLine[]];

/** The events that append an entry. They continue a group after another proposal, or after the node has become leader. */
const PROPOSED = new Set(['Replicate', 'ChangeConf']);
const BEFORE_PROPOSED = new Set([...PROPOSED, 'BecomeLeader']);

/** Returns the groups, ordered by their first lines. */
export function groupTraceLines(lines: readonly TracedLine[]): readonly TraceGroup[] {
  const groups: TraceGroup[] = [];
  const open = new Map<MemberId, [TracedLine, ...TracedLine[]]>();
  for (const line of lines) {
    let group = open.get(line.by);
    if (group === undefined || startsGroup(line, group)) {
      group = [line];
      groups.push(group);
      open.set(line.by, group);
    } else group.push(line);
    // A Ready hands over the step's results, so the node's next line has a new trigger.
    if (line.name === 'Ready') open.delete(line.by);
  }
  return groups;
}

/** The longest gap between two lines of one call into Raft. */
const AT_ONCE = 20 * MILLISECOND;

function startsGroup({ name, message, at }: TracedLine, group: TraceGroup): boolean {
  const [head, last] = [group[0], group.at(-1) ?? group[0]];
  if (at > last.at + AT_ONCE && name !== 'Ready') return true;
  if (name.startsWith('Receive') || name === 'InitState' || name === 'BecomeCandidate') return true;
  if (message?.type === 'MsgHeartbeat') return last.message?.type !== 'MsgHeartbeat';
  if (PROPOSED.has(name)) return !BEFORE_PROPOSED.has(last.name);
  if (name === 'ApplyConfChange') return head.name !== 'InitState';
  if (name === 'BecomeFollower') return head.name !== 'InitState' && !head.name.startsWith('Receive');
  return false;
}
