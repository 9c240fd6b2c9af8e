/** The deprecated exports of the layers give the results that they gave when they were released. */
import { expect, test } from 'vitest';
import { describeEntryData } from '#node';
import { breadthFirst, runTwice } from '#proof';
import { diskAt, openingScenario, PRESET_IDS, REAL_BUG_IDS, REAL_BUG_OF } from '#scenario';
import { Session } from '#session';
import { DEFAULT_SETUP, entriesOf, LocalRun, leaderOf } from '#sim';
import { openDesk } from '#testkit/session/session';

test('describeEntryData describes requests and other data', () => {
  const ops = [
    { type: 'put', key: 'x', value: '1' },
    { type: 'cas', key: 'x', expect: null, value: '2' },
    { type: 'delete', key: 'x' },
  ];
  const run = new LocalRun({ ...DEFAULT_SETUP, voters: 1 }, 1);
  while (leaderOf(run.head) === undefined) run.step();
  for (const op of ops) run.act({ type: 'request', node: 1, op });
  const entries = entriesOf(run.head.nodes[0].log).slice(-3);
  const data = [...entries.map((entry) => entry.data), new TextEncoder().encode('other'), undefined];
  expect(data.map(describeEntryData)).toEqual(['x=1', 'x: ∅→2', 'del x', 'other', '']);
});

test('the lists of presets name the presets', () => {
  expect([PRESET_IDS[0], REAL_BUG_OF.M01, REAL_BUG_OF.M42]).toEqual(['calm-election', 'figure-8', 'equal-timeouts']);
  expect(Object.values(REAL_BUG_OF)).toEqual(REAL_BUG_IDS);
});

test('diskAt returns the disk at a frame', () => {
  expect(diskAt(openingScenario(), 0, 1)).toBeUndefined();
  expect(diskAt(openingScenario(), 40, 1).files).not.toEqual(diskAt(openingScenario(), 5, 1).files);
});

test('breadthFirst reports progress and ends with its result', () => {
  const search = breadthFirst({ voters: 3, brokenRules: [], bounds: { depth: 2, campaigns: 1, requests: 0, crashes: 0 }, states: 60 });
  expect([search.next(), search.next()]).toMatchObject([{ done: false }, { done: true, value: { exhausted: true, found: undefined } }]);
});

test('runTwice executes a run twice', () => {
  const { run, report, differs } = runTwice(1, 'swarm');
  expect([report.executed, differs]).toEqual([2 * run.events, false]);
});

test('Session is the class of sessions', async () => {
  expect((await openDesk()).session).toBeInstanceOf(Session);
});

test('marks lists the key frames of a session, and stays the same array until one is added', async () => {
  const { session } = await openDesk({ fragment: '#leader-crash?step=0' });
  const marks = session.marks();
  const types = marks.map(({ type }) => type).filter((type) => type !== 'commit' && type !== 'act');
  expect(types.join(' ')).toBe('election election leader crash election election leader restart');
  const wins = session.moments().filter(({ type }) => type === 'win');
  expect(marks.filter(({ type }) => type === 'leader').map(({ frame }) => frame)).toEqual(wins.map(({ frame }) => frame));
  expect(session.marks()).toBe(marks);
  await session.runTo(session.store.getState().head);
  await session.act({ type: 'crash', node: 1 });
  expect(session.marks().slice(marks.length)).toMatchObject([{ type: 'crash', node: 1 }]);
});
