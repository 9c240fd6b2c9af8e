import { describe, expect, test } from 'vitest';
import { EN } from '../../text/en.ts';
import { SettlingRun } from '../range/outcome.testkit.ts';
import { crash, lastStep, led, linesAtOutcome, partition, remove } from '../range/staging.testkit.ts';

const request = (node, op) => ({ type: 'request', node, op });
const put = (node, key, value) => request(node, { type: 'put', key, value });
const clientMarks = (run) => lastStep(run).marks.filter(({ shape }) => shape === 'request');

describe('a failed transfer gives its reason', () => {
  const transfer = (to) => ({ type: 'transfer-leader', node: 1, to });
  const isolate = partition([1, 2, 3, 4]);

  test.each([
    ['it timed out while the target was not running', [crash(5), transfer(5)]],
    ['the target did not take over within an election timeout', [isolate, transfer(5)]],
    ['the target did not catch up within an election timeout', [isolate, put(1, 'x', '7'), transfer(5)]],
    ['a later transfer replaced it', [isolate, transfer(5), transfer(2)]],
    ['the target was not a voter', [isolate, remove(5), transfer(5)]],
  ])('%s', (reason, commands) => {
    expect(linesAtOutcome(led().give(...commands))).toContain(`Transfer to 5: Failed: ${reason}.`);
  });

  test('the target had been removed before', () => {
    const run = led().give(remove(5)).wait(200_000).give(transfer(5));
    expect(linesAtOutcome(run)).toContain('Transfer to 5: Failed: the target was not a voter.');
  });
});

describe('a read at a replaced leader', () => {
  function readAfter(op, ...commands) {
    const run = led({ brokenRules: ['M24'] })
      .write('7')
      .wait(100_000)
      .give(partition([1, 2], [3, 4, 5]))
      .wait(800_000);
    run
      .give(request(3, op))
      .wait(100_000)
      .give(...commands, request(1, { type: 'get', key: 'x' }))
      .wait(100_000);
    const lines = linesAtOutcome(run);
    return [lines[0], lines.find((line) => line.startsWith('get x')), clientMarks(run)[0].state];
  }

  test.each([
    ['another key was written', { type: 'put', key: 'y', value: '8' }],
    ['the same value was written again', { type: 'put', key: 'x', value: '7' }],
  ])('is not stale if %s', (_, op) => {
    expect(readAfter(op)).toEqual([
      'Node 1 served a read at the outdated index 2.',
      'get x: Sent to node 1, and returned 7. The response came after 26 ms.',
      'done',
    ]);
  });

  test.each([
    ['its key has a newer value', { type: 'put', key: 'x', value: '8' }, []],
    ['its key was deleted', { type: 'delete', key: 'x' }, []],
    ['the nodes with the newer value have crashed', { type: 'put', key: 'x', value: '8' }, [3, 4, 5].map(crash)],
  ])('is stale if %s', (_, op, commands) => {
    expect(readAfter(op, ...commands)).toEqual([
      'A read returned a stale value at node 1.',
      'get x: Sent to node 1, and returned the stale value 7. The response came after 26 ms.',
      'stale',
    ]);
  });
});

test('writes that differ only in the last letter of a long key or value have different names', () => {
  const [key, value] = ['k'.repeat(63), 'v'.repeat(63)];
  const pairs = [
    [`${key}1`, `${value}1`],
    [`${key}2`, `${value}1`],
    [`${key}2`, `${value}2`],
  ];
  const run = led().give(...pairs.map((pair) => put(1, ...pair)));
  const names = pairs.map((pair) => pair.join('='));
  const lines = linesAtOutcome(run);
  expect(lines[0]).toBe(`Node 1 led throughout, and ${names[2]} is committed.`);
  expect(lines).toEqual(
    expect.arrayContaining(names.map((name) => expect.stringContaining(`put ${name}: Committed by node 1, and acknowledged.`))),
  );
  expect(clientMarks(run)[0].describe(EN)).toContain(names[2]);
});

test('the client’s label shortens a long value before its key', () => {
  const [mark] = clientMarks(led().give(put(1, 'region12', 'closed for the winter')));
  expect(mark.wordings(EN)[0][0]).toBe('put region12=clos…:');
});

test('a client that will retry a refused write is waiting', () => {
  const [mark] = clientMarks(new SettlingRun({ clientRetries: 2 }, 1).write('7'));
  expect(mark.describe(EN)).toBe('Client, at node 1: put x=7: waiting');
});
