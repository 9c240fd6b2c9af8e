/** Lines of a trace that belong together: what a node did at once, from what set it off to what came of it. */
import type { MemberId } from '../facts.ts';
import type { TracedLine } from '../read/trace.ts';
import { MILLISECOND } from '../time.ts';

/** The first line is what set it off. */
export type TraceGroup = readonly [TracedLine, ...TracedLine[]];

/** Proposals of one call stand one behind the other, and the first entry of a term behind its new leader. */
const PROPOSED = new Set(['Replicate', 'ChangeConf']);
const BEFORE_PROPOSED = new Set([...PROPOSED, 'BecomeLeader']);

/** In the order in which they began. */
export function groupTraceLines(lines: readonly TracedLine[]): readonly TraceGroup[] {
  const acts: TraceGroup[] = [];
  const open = new Map<MemberId, [TracedLine, ...TracedLine[]]>();
  for (const line of lines) {
    let act = open.get(line.by);
    if (act === undefined || begins(line, act)) {
      act = [line];
      acts.push(act);
      open.set(line.by, act);
    } else act.push(line);
    // What it has done is handed on; what comes now has another cause.
    if (line.name === 'Ready') open.delete(line.by);
  }
  return acts;
}

/** What one call does is written at once. */
const AT_ONCE = 20 * MILLISECOND;

function begins({ name, message, at }: TracedLine, act: TraceGroup): boolean {
  const [head, last] = [act[0], act.at(-1) ?? act[0]];
  if (at > last.at + AT_ONCE && name !== 'Ready') return true;
  if (name.startsWith('Receive') || name === 'InitState' || name === 'BecomeCandidate') return true;
  if (message?.type === 'MsgHeartbeat') return last.message?.type !== 'MsgHeartbeat';
  if (PROPOSED.has(name)) return !BEFORE_PROPOSED.has(last.name);
  if (name === 'ApplyConfChange') return head.name !== 'InitState';
  if (name === 'BecomeFollower') return head.name !== 'InitState' && !head.name.startsWith('Receive');
  return false;
}
