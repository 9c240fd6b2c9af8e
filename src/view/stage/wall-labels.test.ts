import { expect, test } from 'vitest';
import { EN } from '../text/index.ts';
import { card } from './message-content.ts';
import { dividedRing } from './ring.ts';
import { range } from './stages.testkit.ts';
import { wallLabels } from './wall-labels.ts';

const sent = (name, from, receivers) => receivers.map((to) => ({ name, from, to }));

/** Returns the owner and the largest wording of each label on the wall between nodes 1 to 3 and the rest. */
function labelsOf(messages, width, selected = 0) {
  const staged = messages.map(({ name, ...message }, i) => ({
    flight: { id: i + 1, status: 'lost', message },
    content: { label: card([name]) },
    isOwn: true,
    isSelected: i + 1 === selected,
  }));
  const labels = [...wallLabels(dividedRing([range(1, 3), range(4, 10)], width, 400), staged, EN).values()];
  return Object.fromEntries(labels.map(({ owner, cards }) => [owner, (cards.label ?? cards.short ?? cards.addressed).lines[0]]));
}

const BROADCAST = sent('AppendEntries', 1, [4, 5, 6, 9]);

test('on a wall with room, each message has its own label', () => {
  expect(Object.values(labelsOf(BROADCAST, 900))).toEqual([4, 5, 6, 9].map((to) => `AppendEntries to ${to}`));
});

test('on a full wall, a broadcast shares one label, which belongs to the selected message or else the newest', () => {
  expect(labelsOf(BROADCAST, 254)).toEqual({ 4: 'AppendEntries to 4–6, 9' });
  expect(labelsOf(BROADCAST, 254, 2)).toEqual({ 2: 'AppendEntries to 4–6, 9' });
});

test('a label for different kinds of message names none of them', () => {
  expect(labelsOf([...BROADCAST, ...sent('Heartbeat', 1, [7, 10])], 176)).toEqual({ 6: 'to 4–7, 9, 10' });
});

test('many senders share one label for each direction', () => {
  const replies = range(4, 10).flatMap((from) => sent('success', from, [1]));
  expect(Object.values(labelsOf([...BROADCAST, ...replies], 254))).toEqual(['AppendEntries to 4–6, 9', 'to 1']);
});

test('a label for both directions counts its messages', () => {
  expect(labelsOf([...BROADCAST, ...sent('RequestVote', 8, [1, 2, 3])], 176)).toEqual({ 7: '7 lost, to 1–6, 9' });
});

test('a message that is lost within its side has no label on the wall', () => {
  expect(labelsOf(sent('Heartbeat', 1, [2]), 254)).toEqual({});
});
