/** Marks the cause of a step: a delivered message, a timeout, a finished disk write or a command. */

import type { NodeId } from '#raft';
import type { Command, EventKind, Flight } from '#sim';
import { messageKind, namedType } from '../frame/index.ts';
import { commandText, shorten } from '../log/cell-text.ts';
import type { Catalogue } from '../text/catalogue.ts';
import type { RunEvent } from './context.ts';
import type { Mark } from './mark.ts';
import { heldBackFollowers } from './replication/progress.ts';
import { pointsAt, type Scene } from './run.ts';
import type { MarkContext } from './topic.ts';

/** The events that decide something. A scene that stops on any other delivery describes a state, which that message only completes. */
const DECISIVE: readonly EventKind[] = [
  'candidate',
  'vote',
  'refusal',
  'split-vote',
  'win',
  'step-down',
  'mismatch',
  'repair',
  'commit',
  'configuration',
  'installed',
  'read',
  'violation',
];

function isSubjectOf(scene: Scene, { id, message, frame }: RunEvent, kind: EventKind | undefined): boolean {
  const points = scene.points ?? [];
  const pointsAtOtherNodes = points.some((point) => typeof point === 'number') && !points.includes(id);
  if (pointsAtOtherNodes || pointsAt(scene, 'values') || pointsAt(scene, 'client')) return false;
  const pointsAtEntry = points.some((point) => typeof point === 'object' && 'entry' in point);
  if (frame.event.type === 'command' && !pointsAtEntry) return true;
  const isOfElection = message === undefined ? kind === 'candidate' : messageKind(message.type) === 'vote';
  if (pointsAtEntry && isOfElection) return false;
  if (kind === 'learn-commit') return pointsAt(scene, 'messages');
  return kind === 'append' ? pointsAt(scene, 'progress') : DECISIVE.some((each) => each === kind);
}

/** `kind` is that of the step's key event. */
export function causeMarks(context: MarkContext, kind: EventKind | undefined): readonly Mark[] {
  const { event, scene, setup } = context;
  // Such a scene is about the full window, not about the write that finds it full.
  if (pointsAt(scene, 'progress') && heldBackFollowers(context).length > 0) return [];
  if (event === undefined || (scene !== undefined && !isSubjectOf(scene, event, kind))) return [];
  const cause = event.frame.event;
  if (cause.type === 'deliver') return [deliveryMark(cause.flight)];
  // Server logs record neither timers, disk writes nor commands.
  if (setup.logs !== undefined) return [];
  if (cause.type === 'command') return commandMarks(cause.command);
  const trigger = triggerOf(event);
  return trigger === undefined ? [] : [triggerMark(event.id, trigger)];
}

function deliveryMark(flight: Flight): Mark {
  const { message } = flight;
  return {
    shape: 'cause',
    node: message.to,
    flight,
    describe: ({ ring, messageName }) => ring.cause(messageName(namedType(message)), message.from, message.to),
    legend: ({ ring }) => [ring.legend.cause, ring.legend.causeMeans],
    isTransient: true,
    revealsAnswer: true,
  };
}

type Trigger = keyof Catalogue['ring']['triggers'];

/** A node has other timers too, so an election timeout is recognised by the election that it starts. */
function triggerOf({ frame: { event, facts }, before, after }: RunEvent): Trigger | undefined {
  if (event.type === 'stored') return event.thread === 'append' ? 'diskWrite' : undefined;
  if (event.type !== 'timer' || before === undefined || after === undefined) return undefined;
  const startsElection = after.term > before.term || facts.some(({ type }) => type === 'BecamePreCandidate');
  return startsElection ? 'electionTimeout' : 'timer';
}

function triggerMark(node: NodeId, trigger: Trigger): Mark {
  return {
    shape: 'trigger',
    node,
    wordings: ({ ring }) => [ring.triggers[trigger].long, ring.triggers[trigger].short],
    describe: ({ marks, ring }) => marks.at(node, ring.triggers[trigger].long),
    legend: ({ ring }) => [ring.legend.trigger, ring.legend.triggerMeans],
    concepts: trigger === 'diskWrite' ? ['logs'] : ['timers'],
    isTransient: true,
    revealsAnswer: true,
  };
}

/** The letters of a key or an entry that a command's note has room for. */
const COMMAND_LETTERS = 12;

type CommandAtNode = Extract<Command, { readonly node: NodeId } | { readonly type: 'cut' | 'heal' }>;

/** A command for the whole network has no node, and shows as a wall or a link's sign. */
function commandMarks(command: Command): readonly Mark[] {
  if (command.type !== 'cut' && command.type !== 'heal' && !('node' in command)) return [];
  const node = 'node' in command ? command.node : command.from;
  return [
    {
      shape: 'trigger',
      node,
      wordings: (text) => commandWordings(command, text),
      describe: (text) => text.marks.at(node, commandWordings(command, text)[0] ?? ''),
      legend: ({ ring }) => [ring.legend.trigger, ring.legend.triggerMeans],
      isTransient: true,
      revealsAnswer: true,
    },
  ];
}

/** Returns the wordings from long to short. */
function commandWordings(command: CommandAtNode, text: Catalogue): readonly string[] {
  const words = text.ring.commands;
  switch (command.type) {
    case 'request': {
      const { op } = command;
      if ('value' in op)
        return [words.write(commandText(text, op.type === 'cas' ? { ...op, type: 'put' } : op, COMMAND_LETTERS)), words.request];
      return [words[op.type === 'get' ? 'read' : 'delete'](shorten(op.key, COMMAND_LETTERS)), words.request];
    }
    case 'cut':
    case 'heal':
      return [words[command.type](command.to), words.other];
    case 'transfer-leader':
      return [words.transfer(command.to), words.other];
    case 'conf-change':
    case 'report-snapshot':
      return [words.byType[command.type], words.brief[command.type]];
    default:
      // A command without a label in the catalogue fails the type check here. `other` is only for places that are too narrow.
      return [words.byType[command.type], words.other];
  }
}
