/** The ticks above the timeline, and their labels: commands, wins, violations, bookmarks and breakpoints. */

import type { Frame, FrameNumber, Happening, Moment } from '#sim';
import { textWidth } from '../drawing/text-width.ts';
import { sidesOf } from '../network/partition.ts';
import type { Catalogue } from '../text/catalogue.ts';

/** The types of mark, in the order in which they get room. `message` is a command on messages in flight. */
export const MARK_TYPES = [
  'violation',
  'bookmark',
  'breakpoint',
  'partition',
  'crash',
  'heal',
  'restart',
  'act',
  'stop',
  'message',
  'leader',
] as const;
export type MarkType = (typeof MARK_TYPES)[number];

export interface TimelineMark {
  readonly type: MarkType;
  readonly frame: FrameNumber;
  /** A word or two. It is also shown ahead of the current step, so it names no winner. */
  readonly label: string;
  /** It belongs to a built-in scenario, and comes before the user's first command. */
  readonly isPrepared?: boolean;
}

export const LABEL_SIZE = 12;
/** A longer write is labelled without its key and value. */
const MAX_WRITE_WIDTH = 80;

/** Returns undefined for a moment that has no mark. `state` is the moment's frame. */
export function markOf(moment: Moment, state: Frame, text: Catalogue): TimelineMark | undefined {
  return markOfType(moment, state, text) ?? markOfChoice(moment, text);
}

/** In Manual, a delivery or a timeout is marked at the step that it has caused. */
function markOfChoice({ frame, parts }: Moment, { timeline: { marks } }: Catalogue): TimelineMark | undefined {
  const chosenBy = parts[0]?.chosenBy;
  if (chosenBy === undefined) return undefined;
  return chosenBy === 'timeout' ? { type: 'act', frame, label: marks.timeout } : { type: 'message', frame, label: marks.deliver };
}

function markOfType({ type, frame, parts }: Moment, state: Frame, text: Catalogue): TimelineMark | undefined {
  const words = text.timeline.marks;
  const first = parts[0] as Happening;
  const isOneNode = parts.every(({ node }) => node === first.node);
  const isCommanded = state.event.type === 'command';
  switch (type) {
    case 'win':
      return { type: 'leader', frame, label: words.win };
    case 'crash':
    case 'stop':
      return { type, frame, label: words[type](isOneNode ? first.node : undefined) };
    case 'violation':
    case 'restart':
    case 'heal':
      return { type, frame, label: words[type] };
    case 'partition':
      return { type, frame, label: sidesOf(state.nodes.length, state.links).length > 1 ? words.partition : words.cut };
    case 'write':
      return { type: 'act', frame, label: writeLabel(first, text) };
    case 'network':
      return { type: first.command && 'message' in first.command ? 'message' : 'act', frame, label: networkLabel(first, text) };
    case 'typed':
      return { type: 'act', frame, label: typedLabel(first) ?? words.typed };
    case 'candidate':
    case 'pre-candidate':
      // In Manual mode, a timer fires only on the user's command.
      return isCommanded || (state.manual && state.event.type === 'timer') ? { type: 'act', frame, label: words.timeout } : undefined;
    case 'compaction':
      return isCommanded ? { type: 'act', frame, label: words.snapshot } : undefined;
    case 'read':
    case 'read-request':
      return isCommanded ? { type: 'act', frame, label: words.read } : undefined;
    case 'writes':
      // A series of commands in etcd's terminal may only read.
      return { type: 'act', frame, label: first.type === 'printed' || first.type === 'typed' ? words.typed : words.writes };
    case 'fault':
      return {
        type: 'act',
        frame,
        label: first.command?.type === 'flush-latency' ? words.disk(first.node, first.command.micros) : words.fault,
      };
    case 'refused':
    case 'split':
    case 'pause':
    case 'resume':
    case 'machine':
    case 'change-proposed':
    case 'transfer':
      return { type: 'act', frame, label: words[type] };
    default:
      return undefined;
  }
}

function writeLabel({ op }: Happening, { timeline }: Catalogue): string {
  const assignment = op?.type === 'put' || op?.type === 'append' ? `${op.key}${op.type === 'put' ? '=' : '+='}${op.value}` : undefined;
  return assignment !== undefined && textWidth(assignment, LABEL_SIZE) <= MAX_WRITE_WIDTH ? assignment : timeline.marks.write;
}

/** Returns the program of a command line, or etcdctl's subcommand, such as "put". */
function typedLabel({ command }: Happening): string | undefined {
  return command?.type === 'run' ? /^(?:etcdctl (?:--\S+=\S+ )*)?([a-z][a-z-]{1,13})(?: |$)/.exec(command.line)?.[1] : undefined;
}

/** The moments of the network include changes of the mode, the steady client, and commands on single messages. */
function networkLabel({ command }: Happening, { timeline: { marks }, views: { mode } }: Catalogue): string {
  switch (command?.type) {
    case 'manual':
      return command.on ? mode.manual : mode.timed;
    case 'write-every':
      return marks.writes;
    case 'deliver':
      return marks.deliver;
    case 'drop':
    case 'drop-all':
      return marks.drop;
    default:
      return marks.network;
  }
}
