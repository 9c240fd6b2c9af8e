/** Names the commands of a scene in one line, such as "Cut off nodes 3 and 4, write x=8 at node 3". */
import { commandName } from '../../log/cell-text.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import { commandLabel } from '../command-label.ts';
import type { NarratedRun } from '../run.ts';
import type { GivenCommand } from './command-scenes.ts';

/** The commands after the first `most` are counted. */
export function commandsText(run: NarratedRun, commands: readonly GivenCommand[], text: Catalogue, most: number = 4): string {
  const labels = commands.slice(0, most).map((given) => labelOf(run, given, text));
  return text.scenes.command.list(labels, commands.length - labels.length);
}

function labelOf(run: NarratedRun, { command, frame }: GivenCommand, text: Catalogue): string {
  const words = text.scenes.command;
  if (command.type === 'request' && command.op.type === 'put') return words.write(commandName(text, command.op), command.node);
  if (command.type === 'request' && command.op.type === 'get') return words.read(command.op.key, command.node);
  if (command.type === 'heal-all') return words.heal;
  if (command.type === 'add-machine') return words.addMachine;
  if (command.type === 'write-every') return command.micros > 0 ? words.startWrites : words.stopWrites;
  if (command.type === 'transfer-leader') return words.transfer(command.to);
  if (command.type === 'conf-change') return text.summary.label.change(command.changes);
  if (command.type === 'run') return words.run(command.line);
  if (command.type === 'partition' && command.groups.length === 2) {
    const [smaller = [], larger = []] = command.groups.toSorted((a, b) => a.length - b.length);
    const namesAll = smaller.length + larger.length === run.frame(frame).nodes.length;
    if (namesAll && smaller.length > 0) return words.cutOff(smaller.toSorted((a, b) => a - b));
  }
  return commandLabel(text, command, run.frame(frame), run.frame(frame - 1));
}
