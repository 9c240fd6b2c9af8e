/** The marks that one step puts on the lanes, in small runs that are played by hand. */
import { expect, test } from 'vitest';
import { sentBy } from '#sim';
import { SettlingRun } from '../../narrator/range/outcome.testkit.ts';
import { narratedRun } from '../../step/stories.testkit.ts';
import { EN } from '../../text/en.ts';
import { diagramOf } from './build.ts';

const DELIVER = { type: 'deliver-all' };
const HEAL = { type: 'heal-all' };
const timeout = (node) => ({ type: 'timeout', node });
const isolate = (node) => ({ type: 'partition', groups: [[node], [1, 2, 3].filter((id) => id !== node)] });
const put = (node, value) => ({ type: 'request', node, op: { type: 'put', key: 'x', value } });

const ELECT_1 = [timeout(1), DELIVER];
/** Node 1 leads in term 1. Node 3 is still in term 0, with an empty log. */
const ELECT_1_WITHOUT_3 = [isolate(3), ...ELECT_1, HEAL];

function play(commands, options = {}) {
  return new SettlingRun({ voters: 3, ...options }, 1).give({ type: 'manual', on: true }, ...commands);
}

const eventsIn = (run, to, options = {}) => diagramOf(run, 0, to, EN, options).items.filter(({ type }) => type === 'event');

test.each([
  ['granted', 'waits for the disk', ELECT_1, {}],
  ['votes for 1', 'waits for the disk', [timeout(1), timeout(3), isolate(3), DELIVER], {}],
  ['denied', 'leaves at once', [...ELECT_1_WITHOUT_3, timeout(3), DELIVER], { asyncStorageWrites: false }],
  ['denied', 'waits for the disk', [...ELECT_1_WITHOUT_3, timeout(3), timeout(3), DELIVER], {}],
  ['ignored', 'never leaves', [...ELECT_1, timeout(3), DELIVER], { checkQuorum: true }],
])('node 2 answers “%s” where it decides, and its reply %s', (word, reply, commands, options) => {
  const { run, world } = play(commands, options);
  const asked = world.frames.findLast(({ event }) => event.node === 2 && event.flight?.message.type === 'MsgVote');
  const { marks } = eventsIn(run, world.head.number).find(({ step }) => step === asked.number);
  expect(marks).toMatchObject([{ text: word, tone: word === 'denied' || word === 'ignored' ? 'bad' : 'good' }]);
  expect(sentBy(asked).length > 0).toBe(reply === 'leaves at once');
});

test.each([
  ['an entry is stored', [...ELECT_1, put(1, '7'), DELIVER], 2, 'stores entry 2 of term 1 (x=7)'],
  ['the leader commits', [...ELECT_1, put(1, '7'), DELIVER], 1, 'commits entry 2 of term 1 (x=7)'],
  ['a gap is rejected', [...ELECT_1_WITHOUT_3, isolate(1), timeout(2), DELIVER], 3, 'rejected'],
  ['an entry is overwritten', [...ELECT_1, isolate(1), put(1, '7'), HEAL, timeout(2), DELIVER], 1, 'loses entry 2 of term 1 (x=7)'],
  ['a snapshot is taken', [...ELECT_1, { type: 'snapshot', node: 1 }], 1, 'takes a snapshot up to entry 1'],
])('%s, and only that lane says so', (_name, commands, node, says) => {
  const { world } = play(commands);
  const copies = world.frames.map((frame) => structuredClone(frame));
  for (const frames of [world.frames, copies]) {
    const events = eventsIn(narratedRun(world.setup, frames), world.head.number);
    const saying = events.filter(({ marks }) => marks.some((mark) => mark.says === says));
    const { step } = saying.find((event) => event.node === node);
    expect(saying.filter((event) => event.step === step).map((event) => event.node)).toEqual([node]);
  }
});

test('a steady write is answered once, also if each frame has its own copy of the call', () => {
  const settling = new SettlingRun({ voters: 3 }, 1);
  settling.settle();
  const { world } = settling.give({ type: 'write-every', micros: 50_000 }).wait(200_000);
  const copies = world.frames.map((frame) => structuredClone(frame));
  const events = eventsIn(narratedRun(world.setup, copies), world.head.number, { detail: 'messages' });
  expect(events.filter(({ call }) => call?.type === 'response')).toHaveLength(world.head.steady.acknowledged);
});
