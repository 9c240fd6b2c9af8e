import { describe, expect, test } from 'vitest';
import { LocalRun, roleOf } from '#sim';
import { logsOfFrame } from '../given/of-frame.ts';
import { encodeLink } from '../link/codec.ts';
import { decodeLink } from '../link/decode-link.ts';
import { fromCompact, toCompact } from '../schema.ts';
import { printScenarioFile } from './print.ts';
import { readScenarioFile, type ScenarioFile } from './read.ts';
import { runScenarioFile } from './run.ts';

function fileOf(text: string): ScenarioFile {
  const read = readScenarioFile(`scenario: Given\n${text}`);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.file;
}

const BLOCK = `logs:
  1: 1(x=1) 1(Add) 1 4 4
  2 (B): 1 1 1 4; term 5; vote 3; commit 1  # a comment
  3: 1 1 1 2 2 3; down
`;

describe('the logs block', () => {
  test('has a voter for each row, and defaults to the highest term of the block', () => {
    const { voters, given = [] } = fileOf(BLOCK).cluster;
    expect(voters).toBe(3);
    expect(given.map(({ entries, ...row }) => row)).toEqual([
      { term: 5, vote: 0, commit: 0, down: false },
      { label: 'B', term: 5, statesTerm: true, vote: 3, commit: 1, down: false },
      { term: 5, vote: 0, commit: 0, down: true },
    ]);
    expect(given[0]?.entries.slice(0, 3)).toEqual([{ term: 1, command: 'x=1' }, { term: 1, command: 'Add' }, { term: 1 }]);
  });

  test.each(['1 (a): 1 2(x=1)', '(a): 1, 2:x=1', '1: (a) 1 2[x=1];', '（a）1：１ 2 (x=1)'])('%s is the same row', (row) => {
    expect(fileOf(`logs:\n  ${row}`).cluster.given).toEqual([
      { label: 'a', entries: [{ term: 1 }, { term: 2, command: 'x=1' }], term: 2, vote: 0, commit: 0, down: false },
    ]);
  });

  test.each([
    ['logs:', '2:1 missing-row 1'],
    ['logs:\n  1: 1\n  3: 1', '2:1 missing-row 2'],
    ['cluster:\n  voters: 2\nlogs:\n  1: 1', '4:1 missing-row 2'],
    ['cluster:\n  voters: 1\nlogs:\n  1: 1\n  2: -', '4:1 extra-row 1'],
    ['cluster:\n  etcd: on\nlogs:\n  1: 1', '4:1 logs-option etcd'],
    ['logs:\n  1: 1\n  1: 2', '4:3 twice 1'],
    ['logs:\n  1:', '3:5 expected 1 1 2 / -'],
    ['logs:\n  1 1 2', '3:3 expected 1: 1 1 2'],
    ['logs:\n  1: 1 x', '3:8 bad-entry x'],
    ['logs:\n  1: 1 - 2', '3:8 log-hole -'],
    ['logs:\n  1: 0', '3:6 bad-number 1-9999'],
    ['logs:\n  1: 1; commit 2', '3:9 bad-number 0-1'],
    ['logs:\n  1: 1; vote 2', '3:9 bad-number 1-1'],
    ['logs:\n  1: 1; leading', '3:9 expected term N / vote N / commit N / snapshot N / down / leader'],
    ['logs:\n  10: 1', '3:3 too-many-rows 9'],
    [`logs:\n  1:${' 1'.repeat(65)}`, '3:134 too-many-entries 64'],
  ])('%j is refused: %s', (text, problem) => {
    const read = readScenarioFile(`scenario: Given\n${text}`);
    expect(read.ok ? [] : read.problems.map(({ line, column, code, found }) => `${line}:${column} ${code} ${found}`)).toEqual([problem]);
  });

  test('survives printing and a link', async () => {
    const { scenario } = runScenarioFile(fileOf(`${BLOCK}steps:\n  campaign 1`));
    const printed = readScenarioFile(printScenarioFile({ scenario }));
    expect(printed.ok && runScenarioFile(printed.file).scenario).toEqual(scenario);
    const link = await encodeLink({ scenario, step: 0 }, () => undefined);
    expect(decodeLink(link, () => undefined)).toMatchObject({ value: { scenario } });
  });

  test.each([
    { voters: 4 },
    { learners: 1 },
    { etcd: true },
    { voters: 1, given: [{ entries: [], term: 1, vote: 0, commit: 1, down: false }] },
  ])('a link with %j is refused', (change) => {
    const compact = toCompact(runScenarioFile(fileOf(BLOCK)).scenario);
    expect(fromCompact({ ...compact, c: { ...compact.c, ...change } }).ok).toBe(false);
  });
});

describe('a run from given logs', () => {
  const failures = (text: string): readonly unknown[] => {
    const { expectations, trouble, warnings } = runScenarioFile(fileOf(text));
    return [
      ...expectations.flatMap(({ ok, text, reason }) => (ok ? [] : [reason?.en ?? text])),
      ...warnings,
      ...(trouble ? [trouble] : []),
    ];
  };

  test('shows in frame 0 what the nodes then read from their WALs', () => {
    const { cluster } = fileOf(BLOCK);
    const run = new LocalRun(cluster, 1);
    const origin = logsOfFrame(run.head);
    run.runTo(2);
    expect(run.head.nodes.map(roleOf)).toEqual(['follower', 'follower', 'down']);
    expect(run.head.facts).toContainEqual(expect.objectContaining({ type: 'Recovered', last: { term: 4, index: 4 }, term: 5, vote: 3 }));
    expect(logsOfFrame(run.head)).toEqual(origin);
  });

  test('applies commands, and repairs a node that was down once it restarts', () => {
    const steps = [
      'expect value x = 1 on (b) within 1ms',
      'when established 1: restart 3',
      'put y = 2 at 1',
      'expect value y = 2 on all within 1s',
      'expect value x = 1 on 3',
      'expect safe',
    ];
    expect(failures(`${BLOCK}steps:\n  ${steps.join('\n  ')}`)).toEqual([]);
  });

  test('the monitors know the given commit indexes, also of a node that is down', () => {
    const logs = 'logs:\n  1: 1 1; commit 2; down\n  2: 1\n  3: 1\n';
    expect(failures(`${logs}steps:\n  expect logs impossible\n  expect violation leader-completeness within 2s`)).toEqual([]);
    expect(failures('logs:\n  1: 1 3\n  2: 2 3\nsteps:\n  expect violation log-matching within 1ms')).toEqual([]);
  });

  test('claims check the answers, and a false one gives the true answer', () => {
    const logs = 'logs:\n  (a): 1 2\n  (b): 1\n  (c): -\nsteps:\n';
    const right = ['electable 2 1', 'electable (a) (b)', 'entry 1 on 1 is safe', 'entry 2 on (a) is open', 'logs possible'];
    expect(failures(logs + right.map((claim) => `  expect ${claim}\n`).join(''))).toEqual([]);
    expect(
      failures(`${logs}  expect electable 1\n  expect electable nobody\n  expect entry 3 on 1 is lost\n  expect logs impossible`),
    ).toEqual([
      '(a) and (b) can win the next election.',
      '(a) and (b) can win the next election.',
      'The log has no entry at that index.',
      'These logs can occur: a history with 2 leaders leads to them.',
    ]);
  });

  test('claims follow the run, and fail in a cluster that given logs cannot describe', () => {
    expect(failures('steps:\n  when agreed: expect entry 1 on leader is safe\n  expect electable 1 2 3 4 5')).toEqual([]);
    expect(failures('cluster:\n  learners: 1\nsteps:\n  expect electable 1 2 3 4 5 6')).toEqual([
      expect.stringContaining('every node is a voter'),
    ]);
  });
});
