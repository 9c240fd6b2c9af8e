/** The marks of the deprecated `Session.marks`. They are computed on request, because the page uses moments instead. */
import type { NodeId } from '#raft';
import type { Command, Frame, FrameNumber, NodeView, VirtualTime } from '#sim';
import type { Frames } from './frames.ts';

/** @deprecated Use the `type` of a `Moment`. */
export type MarkType = 'election' | 'leader' | 'commit' | 'crash' | 'restart' | 'partition' | 'heal' | 'act' | 'violation';

/** @deprecated Use `Moment` from `#sim`. */
export interface Mark {
  readonly type: MarkType;
  readonly frame: FrameNumber;
  readonly time: VirtualTime;
  /** The node of the frame's event, or 0. */
  readonly node: NodeId;
}

const COMMAND_MARKS: Partial<Record<Command['type'], MarkType>> = {
  crash: 'crash',
  restart: 'restart',
  cut: 'partition',
  partition: 'partition',
  topology: 'partition',
  heal: 'heal',
  'heal-all': 'heal',
};

/** The marks up to a frame. Only the newest frame of each call is a key. */
const cache = new WeakMap<Frame, readonly Mark[]>();

/** Returns the marks of all frames in order. The array stays the same until a mark is added. */
export function marksOf(frames: Frames): readonly Mark[] {
  let number = frames.head();
  while (number > 0 && !cache.has(frames.at(number))) number -= 1;
  const known = cache.get(frames.at(number)) ?? [];
  const added: Mark[] = [];
  for (; number < frames.head(); number += 1) added.push(...frameMarks(frames.at(number), frames.at(number + 1)));
  const marks = added.length === 0 ? known : [...known, ...added];
  cache.set(frames.last(), marks);
  return marks;
}

function frameMarks(previous: Frame, frame: Frame): readonly Mark[] {
  const { event } = frame;
  const node = event.type === 'origin' ? 0 : event.node;
  const before = previous.nodes[node - 1];
  const after = frame.nodes[node - 1];
  const types: MarkType[] = [];
  if (event.type === 'command' && event.note === undefined) types.push(COMMAND_MARKS[event.command.type] ?? 'act');
  if (after !== undefined && after !== before) {
    if (isCandidate(after) && !(isCandidate(before) && before?.term === after.term)) types.push('election');
    if (after.state === 'StateLeader' && before?.state !== 'StateLeader') types.push('leader');
    if (after.health === 'stopped' && before?.health !== 'stopped') types.push('crash');
    if (after.commit > 0 && previous.nodes.every(({ commit }) => commit < after.commit)) types.push('commit');
  }
  if (frame.violations.length > previous.violations.length) types.push('violation');
  return types.map((type) => ({ type, frame: frame.number, time: frame.time, node }));
}

function isCandidate(node: NodeView | undefined): boolean {
  return node?.health === 'up' && (node.state === 'StateCandidate' || node.state === 'StatePreCandidate');
}
