import { expect, test } from 'vitest';
import { MESSAGE_TYPES, message } from '#raft';
import { DEFAULT_SETUP, LocalRun } from '#sim';
import { settledRun } from '#testkit/sim/run';
import { EN } from '../text/index.ts';
import { messageKind, messageShape, roleOf, roleWord, TERM_SLOTS, termLook } from './looks.ts';
import { messageLabel } from './message-label.ts';

test('neighbouring terms never look alike, nor do terms a cycle apart', () => {
  for (let term = 1; term <= 40; term++) {
    expect(termLook(term).slot).not.toBe(termLook(term + 1).slot);
    expect(termLook(term)).not.toEqual(termLook(term + TERM_SLOTS));
  }
  expect(termLook(0)).toEqual({ slot: 0, striped: false });
});

test('a node that is down is shown as down, whatever it was', () => {
  const { world, leader } = settledRun();
  const role = () => roleOf(world.head.nodes[leader - 1] ?? (world.head.nodes[0] as never));
  expect(role()).toBe('leader');
  world.act({ type: 'crash', node: leader });
  expect(role()).toBe('down');
});

test('every message type has a kind, a shape and a label', () => {
  for (const type of MESSAGE_TYPES) {
    expect(messageKind(type)).toMatch(/^\w+$/);
    expect(messageShape(type)).toMatch(/^(request|reply|box)$/);
    expect(messageLabel(message(type, {}), EN).length).toBeGreaterThan(0);
  }
});

test('a node without a replica of the region is not a member, whereas one that has yet to boot is not started', () => {
  const { head } = new LocalRun(DEFAULT_SETUP, 1);
  const region = { ...DEFAULT_SETUP, regions: [{ from: '', on: [2, 3, 4] }] };
  expect(head.nodes.slice(0, 2).map((node) => roleWord(EN, region, node, 'off'))).toEqual(['not a member', 'not started']);
});
