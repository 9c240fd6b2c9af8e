/** Names a command in a few words, as a button would: "Crash node 1". */
import type { NodeId } from '#raft';
import { type ClusterSetup, type Command, type Frame, nodeOf, regionFrame } from '#sim';
import { namedType } from '../frame/looks.ts';
import { opText } from '../log/request-text.ts';
import type { Catalogue } from '../text/catalogue.ts';
import { idRanges } from '../text/id-ranges.ts';
import { commandText } from './commands.ts';
import { contextOf } from './context.ts';

/** `frame` is the command's own frame. A command without a short name gets the sentence of its step. */
export function commandLabel(text: Catalogue, command: Command, frame: Frame, previous: Frame, setup: ClusterSetup): string {
  const [after, before] = [frame, previous].map((each) => regionFrame(each, command.region ?? 1)) as [Frame, Frame];
  return shortLabel(text, command, before) ?? commandText(contextOf(after, before, text, setup), command).replace(/[.。]$/, '');
}

function shortLabel(text: Catalogue, command: Command, before: Frame): string | undefined {
  const words = text.commands;
  if ('message' in command) {
    const message = before.flights.find(({ id }) => id === command.message)?.message;
    return message && words.onMessage[command.type](`${text.messageName(namedType(message))} ${linkName(message.from, message.to)}`);
  }
  switch (command.type) {
    case 'timeout':
      return nodeOf(before.nodes, command.node)?.state === 'StateLeader'
        ? words.heartbeat(command.node)
        : words.atNode.timeout(command.node);
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'campaign':
      return words.atNode[command.type](command.node);
    case 'heal-all':
    case 'deliver-all':
    case 'drop-all':
      return words.plain[command.type];
    case 'request':
      return words.request(opText(text, command.op), command.node);
    case 'partition':
      return words.partition(command.groups.map((group) => idRanges(group).join(', ')).join(' | '));
    case 'cut':
    case 'heal':
      return words[command.type](linkName(command.from, command.to, command.both));
    default:
      return undefined;
  }
}

export function linkName(from: NodeId, to: NodeId, isBothWays: boolean = false): string {
  return `${from} ${isBothWays ? '⇄' : '→'} ${to}`;
}
