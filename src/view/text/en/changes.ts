/** English: the headlines of what is changed on a node's disk, clock or transport, and in the network. At most nine words each. */

import type { Message, MessageType } from '#raft';
import { type CommandWith, type Filter, LIMITS, type CommandOf as Of, TICK_PER_MILLE } from '#sim';
import type { MessageNamer } from '../message-names.ts';
import { ref } from './names.ts';

type Way = Pick<Of<'link'>, 'from' | 'to' | 'both'>;

const ms = (micros: number): string => `${Math.round(micros / 100) / 10} ms`;
/** From node 0: from several. */
const way = ({ from, to, both }: Way): string =>
  from === 0 ? `to ${ref.node(to)}` : both ? `between nodes ${from} and ${to}` : `from ${ref.node(from)} to ${to}`;

const one = (message: Message | undefined, nameOf: MessageNamer): string =>
  message === undefined ? 'A message' : `${nameOf(message.type)} to ${ref.node(message.to)}`;
const many = ([type, ...others]: readonly MessageType[], nameOf: MessageNamer): string =>
  type === undefined || others.length > 0 ? 'some message types' : `every ${nameOf(type)}`;
/** `links`: the subject of the sentence; `s`: its verb's ending. */
const filtered = ({ drop, hold }: Filter, links: string, s: string, nameOf: MessageNamer): string =>
  drop.length > 0
    ? `${links} drop${s} ${many(drop, nameOf)}`
    : hold.length > 0
      ? `${links} hold${s} ${many(hold, nameOf)}`
      : `${links} deliver${s} all messages again`;

export const CHANGES_EN = {
  'flush-latency': ({ node, micros }: Of<'flush-latency'>) => `An fsync on ${ref.node(node)} now takes ${ms(micros)}`,
  'tick-period': ({ node, perMille }: Of<'tick-period'>) =>
    perMille === TICK_PER_MILLE.asSetUp
      ? `${ref.Node(node)}’s clock is correct again`
      : `${ref.Node(node)}’s clock runs ${perMille > TICK_PER_MILLE.asSetUp ? 'slow' : 'fast'}`,
  'fail-flush': ({ node }: Of<'fail-flush'>) => `The next fsync on ${ref.node(node)} will fail`,
  'disk-capacity': ({ node, bytes }: Of<'disk-capacity'>) =>
    `${ref.Node(node)}’s disk ${bytes === 0 ? 'is full' : bytes < LIMITS.diskBytes ? `is limited to ${bytes} bytes` : 'has free space again'}`,
  damage: ({ node }: Of<'damage'>) => `One bit flips on ${ref.node(node)}’s disk`,
  'lying-disk': ({ node, on }: Of<'lying-disk'>) =>
    on ? `Fsync on ${ref.node(node)} no longer writes anything` : `Fsync works again on ${ref.node(node)}`,
  'stale-disk': ({ node }: Of<'stale-disk'>) => `${ref.Node(node)}’s disk is restored from an old backup`,
  'lose-disk': ({ node }: Of<'lose-disk'>) => `${ref.Node(node)}’s disk is lost`,
  'load-disk': ({ node }: Of<'load-disk'>) => `${ref.Node(node)}’s disk is replaced`,
  'mute-feedback': ({ node, on }: Of<'mute-feedback'>) =>
    on ? `${ref.Node(node)} stops receiving snapshot reports` : `${ref.Node(node)} receives snapshot reports again`,
  link: (link: Of<'link'>) => {
    const { hold, loss, latency, duplicate, reorder } = link;
    if (hold !== undefined) return `Messages ${way(link)} ${hold ? 'are held' : 'are released'}`;
    if (loss !== undefined) return loss > 0 ? `Messages ${way(link)} may be lost` : `No messages ${way(link)} are lost`;
    if (latency !== undefined) return `Messages ${way(link)} take ${ms(latency)}`;
    if (duplicate !== undefined) return `Messages ${way(link)} ${duplicate > 0 ? 'may arrive twice' : 'arrive once'}`;
    if (reorder !== undefined) return `Messages ${way(link)} ${reorder ? 'may be reordered' : 'keep their order'}`;
    return `Delays ${way(link)} vary`;
  },
  filter: (link: Of<'filter'>, _: Message | undefined, nameOf: MessageNamer) =>
    link.from === 0
      ? filtered(link, `Links to ${ref.node(link.to)}`, '', nameOf)
      : filtered(link, `Link ${link.from} ${link.both ? '⇄' : '→'} ${link.to}`, 's', nameOf),
  'filter-all': (filter: Of<'filter-all'>, _: Message | undefined, nameOf: MessageNamer) => filtered(filter, 'All links', '', nameOf),
  manual: ({ on }: Of<'manual'>) => (on ? 'Messages and timers now wait for you' : 'Messages and timers continue'),
  'write-every': ({ micros }: Of<'write-every'>) => (micros > 0 ? 'A client starts to write steadily' : 'The steady client stops'),
  'drop-all': () => 'All waiting messages are dropped',
  'hold-all': ({ on }: Of<'hold-all'>) => (on ? 'From now on every message is held' : 'All held messages are released'),
  drop: (_: Of<'drop'>, message: Message | undefined, nameOf: MessageNamer) => `${one(message, nameOf)} is dropped`,
  hold: (_: Of<'hold'>, message: Message | undefined, nameOf: MessageNamer) => `${one(message, nameOf)} is held`,
  release: (_: Of<'release'>, message: Message | undefined, nameOf: MessageNamer) => `${one(message, nameOf)} is released`,
  deliver: (_: Of<'deliver'>, message: Message | undefined, nameOf: MessageNamer) => `${one(message, nameOf)} is delivered at once`,
  delay: (_: Of<'delay'>, message: Message | undefined, nameOf: MessageNamer) => `${one(message, nameOf)} is delayed`,
  duplicate: (_: Of<'duplicate'>, message: Message | undefined, nameOf: MessageNamer) => `${one(message, nameOf)} is duplicated`,
} satisfies Record<CommandWith<{ moment: 'fault' | 'network' }>['type'], unknown>;
