import { expect, test } from 'vitest';
import { allowsCommand } from './course/challenge-rules.ts';
import { fromCompact, toCompact } from './schema.ts';

const read = (...commands) => fromCompact({ n: '', s: 1, c: {}, a: commands.map((command) => [5, command]) });
const request = (op) => ({ type: 'request', node: 1, op });
const CRASH = { type: 'crash', node: 1 };
const LOCAL_READ = request({ type: 'get', key: 'x', local: true });

test('a local read is stored under a type of its own', () => {
  const stored = request({ type: 'get-locally', key: 'x' });
  const { value } = read(stored);
  expect(value.acts[0].command).toEqual(LOCAL_READ);
  expect(toCompact(value).a).toEqual([[5, stored]]);
});

test.each([
  { type: 'teleport', node: 1 },
  request({ type: 'increment', key: 'x' }),
  { ...CRASH, forever: true },
  { ...CRASH, survive: { keep: 1, tornBytes: 0, shuffled: true } },
  request({ type: 'put', key: 'x', value: '1', ttl: 5 }),
  request({ type: 'get-locally', key: 'x', atMost: 5 }),
  {
    type: 'conf-change',
    node: 1,
    changes: [{ type: 'ConfChangeAddNode', nodeId: 4, weight: 2 }],
    transition: 'ConfChangeTransitionAuto',
    v1: false,
  },
])('a run with the command %j is refused as one of a later version', (command) => {
  expect(read(CRASH, command)).toEqual({ ok: false, problem: { code: 'unknown-command', detail: '2' } });
});

test.each([{ type: 'crash' }, { type: 7 }, { type: 'crash', node: 0 }, null])('the command %j is merely invalid', (command) => {
  expect(read(command).problem.code).toBe('wrong-shape');
});

test('the fields that a run adds to its commands are accepted, and so is a region', () => {
  const { value } = read({ ...request({ type: 'get', key: 'x' }), version: 2, region: 2 }, { type: 'split', node: 1, key: 'm', into: 3 });
  expect(value.acts.map(({ command }) => Object.keys(command).length)).toEqual([4, 3]);
});

test('a challenge allows appends and local reads only by name', () => {
  const allowed = (may) => [request({ type: 'append', key: 'x', value: 'a' }), LOCAL_READ].map((each) => allowsCommand({ may }, each));
  expect([undefined, ['put', 'get'], ['append'], ['get-locally']].map(allowed)).toEqual([
    [false, false],
    [false, false],
    [true, false],
    [false, true],
  ]);
});
