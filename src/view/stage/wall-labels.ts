/** The labels of the messages that end at a wall. Each names its receivers, and on a full wall several messages share one. */
import { greatest, groups, sum } from 'd3';
import type { NodeId } from '#raft';
import type { Flight, MessageId } from '#sim';
import type { Catalogue } from '../text/catalogue.ts';
import { idRanges } from '../text/id-ranges.ts';
import { bandOf, type StageLayout } from './layout.ts';
import { card, type MessageCards, type MessageContent } from './message-content.ts';
import { HEAL_WIDTH } from './plan/plan.ts';
import { wallBetween } from './walls.ts';

interface StagedMessage {
  readonly flight: Flight;
  readonly content: MessageContent;
  readonly isOwn: boolean;
  readonly isSelected?: boolean;
}

export interface WallLabel {
  /** The message that is drawn for all that share the label. */
  readonly owner: MessageId;
  readonly cards: MessageCards;
  /** The number of messages that share it. */
  readonly count: number;
}

/** Pixels that a label needs for its cross and a gap. */
const CROSS_WIDTH = 20;
/** Labels stand near their senders, and so can fill only this fraction of a wall. */
const FILL = 0.8;

const nameOf = ({ content }: StagedMessage): string => content.label.lines[0] ?? '';
const senderOf = ({ flight }: StagedMessage): NodeId => flight.message.from;
const rankOf = ({ isOwn, isSelected }: StagedMessage): number => (isSelected ? 2 : Number(isOwn));

/** Messages with the same key share a label. A wall takes the first grouping that fits. */
const GROUPINGS: readonly ((message: StagedMessage, layout: StageLayout) => unknown)[] = [
  ({ flight }) => flight.id,
  (message) => `${senderOf(message)} ${nameOf(message)}`,
  senderOf,
  (message, layout) => bandOf(layout, senderOf(message)),
];

/** Returns the label of each message that ends at a wall. */
export function wallLabels(layout: StageLayout, messages: readonly StagedMessage[], text: Catalogue): ReadonlyMap<MessageId, WallLabel> {
  const lost = messages.filter(({ flight }) => flight.status === 'lost');
  const heal = layout.reserved.length > 0 ? HEAL_WIDTH : 0;
  const room = FILL * (Math.min(layout.bounds.right, (layout.walls[0]?.to.x ?? 0) - heal) - layout.bounds.left);
  const widthOf = (group: readonly StagedMessage[]): number => (cardsOf(layout, group, text).addressed?.width ?? 0) + CROSS_WIDTH;
  const byWall = groups(lost, ({ flight: { message } }) => wallBetween(layout, message.from, message.to));
  const sharing = byWall.flatMap(([wall, blocked]) => {
    if (wall === undefined) return [];
    const groupings = GROUPINGS.map((keyOf) => groups(blocked, (each) => keyOf(each, layout)).map(([, group]) => group));
    return groupings.find((grouping) => sum(grouping, widthOf) <= room) ?? [blocked];
  });
  const labels = new Map<MessageId, WallLabel>();
  for (const group of sharing) {
    // Among equals, the newest message stays longest.
    const owner = greatest([...group].reverse(), rankOf)?.flight.id ?? 0;
    const cards = cardsOf(layout, group, text);
    for (const { flight } of group) labels.set(flight.id, { owner, cards, count: group.length });
  }
  return labels;
}

/** A label says only what holds for all of its messages. Rows share their arrows, so there a short label names the sender too. */
function cardsOf(layout: StageLayout, group: readonly StagedMessage[], { ring }: Catalogue): MessageCards {
  const distinct = <Value>(valueIn: (message: StagedMessage) => Value): Value[] => [...new Set(group.map(valueIn))];
  const ids = distinct(({ flight }) => flight.message.to).sort((a, b) => a - b);
  const receivers = idRanges(ids, 0).join(', ');
  const [senders, names] = [distinct(senderOf), distinct(nameOf)];
  const short = card([ring.to('', receivers)]);
  // Without the count, messages in both directions would read as one broadcast.
  if (distinct((each) => bandOf(layout, senderOf(each))).length > 1) return { addressed: card([ring.lostTo(group.length, receivers)]) };
  if (senders.length > 1) return { addressed: short };
  const addressed = card([`${senders[0]}→${receivers}`]);
  const isNamed = names.length === 1 && group.some((each) => rankOf(each) > 0);
  return {
    ...(isNamed && { label: card([ring.to(names[0] ?? '', receivers)]) }),
    short: layout.rows === undefined ? short : addressed,
    addressed,
  };
}
