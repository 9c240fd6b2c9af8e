/** The commands that divide a diagram. */
import type { MessageType } from '#raft';
import type { Command, CommandType, Frame, FrameNumber } from '#sim';
import { changedSettings } from '../../network/link-change.ts';
import { commandLabel, linkName } from '../../step/command-label.ts';
import { faultsAt } from '../../summary/summary.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import { idRanges } from '../../text/id-ranges.ts';
import type { Context } from './context.ts';
import { atStep, type Divider, type Groups, type Item } from './diagram.ts';

/** The lanes and the arrows show what these commands do. */
const SHOWN_BY_EFFECT: ReadonlySet<CommandType> = new Set([
  ...(['request', 'run', 'conf-change', 'transfer-leader', 'snapshot', 'deliver-all', 'drop-all'] as const),
  ...(['crash', 'restart', 'pause', 'resume', 'campaign', 'timeout'] as const),
]);

export function dividerAt(context: Context, frame: Frame): Divider | undefined {
  const { event, number } = frame;
  if (event.type !== 'command' || event.note !== undefined) return undefined;
  const { command } = event;
  if ('message' in command || SHOWN_BY_EFFECT.has(command.type)) return undefined;
  const { run, text } = context;
  const previous = run.frame(number - 1);
  const groups = groupsAt(context, number);
  const changed = command.type === 'link' ? changedSettings(command, previous, run.setup()) : command;
  const name = shortName(changed, text) ?? commandLabel(text, command, frame, previous, run.setup());
  if (groups.length === 0 || groups.join('|') === groupsAt(context, number - 1).join('|'))
    return { type: 'divider', ...atStep(frame), wordings: [name], groups };
  const sides = (gap: string, bar: string): string => groups.map((group) => idRanges(group, 4).join(gap)).join(bar);
  const wordings = [text.commands.partition(sides(' ', ' | ')), sides(' ', ' | '), ...(frame.nodes.length < 10 ? [sides('', '|')] : [])];
  return { type: 'divider', ...atStep(frame), wordings, groups };
}

export function groupsAt({ run }: Context, step: FrameNumber): Groups {
  if (!run.frame(step).links.some(({ cut }) => cut)) return [];
  return faultsAt(run, step).flatMap((fault) => (fault.type === 'partition' ? fault.groups : []));
}

/** The narration has whole sentences for these commands. */
function shortName(command: Command, text: Catalogue): string | undefined {
  const words = text.spaceTime.command;
  const link = 'from' in command ? linkName(command.from, command.to, command.both) : words.everyLink;
  const namesOf = (types: readonly MessageType[]): string => text.spaceTime.band.list(types.map((type) => text.messageName(type)));
  switch (command.type) {
    case 'manual':
      return text.views.mode[command.on ? 'manual' : 'timed'];
    case 'add-machine':
      return words.newNode;
    case 'flush-latency':
      return words.disk(command.node, command.micros);
    case 'write-every':
      return command.micros > 0 ? words.steadyOn : words.steadyOff;
    case 'link':
      if (command.loss !== undefined) return words.loss(link, command.loss / 10);
      return command.latency === undefined ? words.link(link) : words.latency(link, command.latency);
    case 'filter':
    case 'filter-all':
      if (command.drop.length > 0) return words.drops(link, namesOf(command.drop));
      return command.hold.length > 0 ? words.holds(link, namesOf(command.hold)) : undefined;
    default:
      return undefined;
  }
}

/** Commands that follow each other without an event between them become one divider. */
export function joinDividers({ text }: Context, items: readonly Item[]): readonly Item[] {
  const result: Item[] = [];
  let names: string[] = [];
  for (const item of items) {
    const previous = result.at(-1);
    if (item.type !== 'divider' || previous?.type !== 'divider') names = [];
    if (item.type === 'divider') names.push(item.wordings[0] ?? '');
    if (item.type !== 'divider' || names.length === 1) result.push(item);
    else {
      const wordings = [text.spaceTime.band.list(names), text.spaceTime.command.andMore(item.wordings.at(-1) ?? '', names.length - 1)];
      result[result.length - 1] = { ...item, wordings };
    }
  }
  return result;
}
