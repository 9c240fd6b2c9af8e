/** Names the commands of a scene in one line, such as "Cut off nodes 3 and 4, write x=8 at node 3". */

import type { NodeId } from '#raft';
import type { Command, Frame } from '#sim';
import { commandName, onOneLine } from '../../log/cell-text.ts';
import { sidesOf } from '../../network/partition.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import { commandLabel } from '../command-label.ts';
import type { NarratedRun } from '../run.ts';
import type { GivenCommand } from './command-scenes.ts';

/** Consecutive writes at one node share a label. The commands after the first `most` labels are counted. */
export function commandsText(run: NarratedRun, commands: readonly GivenCommand[], text: Catalogue, most: number = 4): string {
  const groups: [GivenCommand, ...GivenCommand[]][] = [];
  for (const given of commands) {
    const group = groups.at(-1);
    const node = writeOf(given, text)?.node;
    if (group !== undefined && node !== undefined && writeOf(group[0], text)?.node === node) group.push(given);
    else groups.push([given]);
  }
  const labels = groups.slice(0, most).map((group) => {
    const writes = group.flatMap((given) => writeOf(given, text) ?? []);
    const names = writes.map(({ name }) => name);
    return writes[0] === undefined ? labelOf(run, group[0], text) : text.scenes.command.write(names, writes[0].node);
  });
  return text.scenes.command.list(labels, groups.slice(most).flat().length);
}

function writeOf({ command }: GivenCommand, text: Catalogue): { readonly node: NodeId; readonly name: string } | undefined {
  return command.type === 'request' && command.op.type === 'put' ? { node: command.node, name: commandName(text, command.op) } : undefined;
}

function labelOf(run: NarratedRun, { command, frame }: GivenCommand, text: Catalogue): string {
  return ownLabel(command, run.frame(frame), text) ?? commandLabel(text, command, run.frame(frame), run.frame(frame - 1));
}

/** Returns undefined if the command's ordinary label reads well in a scene. */
function ownLabel(command: Command, { nodes, links }: Frame, { scenes: { command: words }, summary }: Catalogue): string | undefined {
  switch (command.type) {
    case 'request':
      return command.op.type === 'get' ? words.read(onOneLine(command.op.key), command.node) : undefined;
    case 'heal-all':
      return words.heal;
    case 'add-machine':
      return words.addMachine;
    case 'snapshot':
      return words.snapshot(command.node);
    case 'write-every':
      return command.micros > 0 ? words.startWrites : words.stopWrites;
    case 'transfer-leader':
      return words.transfer(command.to);
    case 'run':
      return words.run(command.line);
    case 'conf-change': {
      const changes = command.changes.map((change) => summary.label.change([change]));
      return changes.length > 0 ? words.list(changes, 0) : undefined;
    }
    case 'partition':
    case 'topology': {
      const sides = sidesOf(nodes.length, links).toSorted((a, b) => a.length - b.length);
      const [smaller = [], larger = []] = sides;
      const cutsOnlyAcross = links.filter(({ cut }) => cut).length === 2 * smaller.length * larger.length;
      return sides.length === 2 && cutsOnlyAcross ? words.cutOff(smaller) : undefined;
    }
    default:
      return undefined;
  }
}
