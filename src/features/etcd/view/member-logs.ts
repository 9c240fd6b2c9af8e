/** The logs of the simulated members, collected from the frames as the run grows, and as files in etcd's JSON format. */
import type { NodeId } from '#raft';
import { type Frame, type FrameNumber, stillTrue } from '#sim';

type LoggedLine = NonNullable<Frame['logged']>[number];

export interface MemberLine extends LoggedLine {
  readonly node: NodeId;
  readonly frame: FrameNumber;
  /** Virtual time, in microseconds. */
  readonly time: number;
}

interface MemberLogs {
  /** The last frame that was looked at. */
  readonly last: Frame;
  readonly lines: readonly MemberLine[];
}

/** Gathers the lines up to the frame `head`. It starts over if the run has since taken another course. */
export function extendMemberLogs(logs: MemberLogs | undefined, frameAt: (number: FrameNumber) => Frame, head: FrameNumber): MemberLogs {
  const last = frameAt(head);
  const known = stillTrue(logs, frameAt, last);
  if (known?.last === last) return known;
  const added: MemberLine[] = [];
  for (let frame = known === undefined ? 0 : known.last.number + 1; frame <= last.number; frame += 1) {
    const { event, time, logged = [] } = frameAt(frame);
    if (event.type !== 'origin') for (const line of logged) added.push({ time, ...line, node: event.node, frame });
  }
  return { last, lines: added.length === 0 && known !== undefined ? known.lines : [...(known?.lines ?? []), ...added] };
}

const two = (value: number): string => `${Math.floor(value)}`.padStart(2, '0');

/** Virtual time as a time of day, to the microsecond. */
export function timeOfDay(time: number): string {
  const seconds = time / 1e6;
  return `${two((seconds / 3_600) % 24)}:${two((seconds / 60) % 60)}:${two(seconds % 60)}.${`${time % 1e6}`.padStart(6, '0')}`;
}

/** A run begins at midnight on this month's first day, which no real etcd has seen. */
const MONTH = '2010-01';
const DAY = 86_400e6;

/** One file for each member that has logged anything up to the frame `until`. */
export function logFiles(lines: readonly MemberLine[], until: FrameNumber): readonly { readonly path: string; readonly text: string }[] {
  const texts = new Map<NodeId, string>();
  for (const { node, frame, time, level, message, fields } of lines) {
    if (frame > until) break;
    const ts = `${MONTH}-${two(1 + time / DAY)}T${timeOfDay(time)}Z`;
    texts.set(node, `${texts.get(node) ?? ''}${JSON.stringify({ level, ts, msg: message, ...fields })}\n`);
  }
  return [...texts].sort(([a], [b]) => a - b).map(([node, text]) => ({ path: `n${node}.log`, text }));
}

/** The member IDs that occur in `shown`, each with the machine that has logged it as its own. */
export function memberKey(all: readonly MemberLine[], shown: readonly MemberLine[]): readonly (readonly [id: string, node: NodeId])[] {
  const owners = new Map<string, NodeId>();
  for (const { message, node } of all) {
    const [, id] = /^newRaft ([0-9a-f]+) /.exec(message) ?? [];
    if (id !== undefined) owners.set(id, node);
  }
  const text = JSON.stringify(shown.map(({ message, fields }) => [message, fields]));
  return [...owners].filter(([id]) => text.includes(id)).sort(([, a], [, b]) => a - b);
}
