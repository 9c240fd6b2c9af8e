import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readScenarioFile } from './read.ts';
import { runScenarioFile } from './run.ts';
import { tidyLine } from './tidy.ts';

const FILE = `scenario: week-three
seed: 2
cluster:
  voters: 3
  preVote: on
  latency: 8ms
steps:
  when established: let old = leader
  beat "A leader": Node #1 leads (or not): ask 👩‍🏫.
  put City = "Berlin Mitte" at old
  expect value City = "Berlin Mitte" on all within 5s
  past 20ms: crash old
  when count("pre-candidate") >= 1: beat "No heartbeats": Who wins?
  expect leader not old within 2s
  expect safe
`;

/** Each change leaves notes and values alone. */
const CHANGES = {
  'curly quotes': (text) => text.replace(/"([^"]*)"/g, '“$1”'),
  'single quotes': (text) => text.replace(/"(Berlin Mitte)"/g, '‘$1’'),
  'full-width colons': (text) => text.replace(/^([^:\n]*):/gm, '$1：'),
  'full-width signs': (text) =>
    text
      .replace(/count\((.*)\) >= 1/i, 'count（$1） ＞＝ １')
      .replaceAll(' = ', ' ＝ ')
      .replace(/3$/m, '３'),
  capitals: (text) =>
    text.replace(/\b(scenario|cluster|preVote|on|put|when|expect|within|crash|leader$|count)\b/gm, (word) => word.toUpperCase()),
  'a space before units': (text) => text.replace(/(\d)(ms|s)\b/g, '$1 $2'),
  'an indent': (text) => text.replace(/^/gm, '\t  '),
  'scene for beat': (text) => text.replaceAll('beat "', 'scene "').replaceAll('beat “', 'scene “'),
  'a code fence': (text) => `\`\`\`raft\n---\n${text}\`\`\`\n`,
  'Windows line ends': (text) => text.replaceAll('\n', '\r\n'),
};

function run(text) {
  const read = readScenarioFile(text);
  expect(read.problems).toBeUndefined();
  return runScenarioFile(read.file);
}

const runSteps = (...steps) => run(`scenario: s\ncluster:\n  voters: 3\nsteps:\n${steps.map((step) => `  ${step}\n`).join('')}`);
const outcomes = ({ expectations }) => expectations.map(({ ok }) => ok);

test('a file gives the same run and scenes in any combination of the ways in which people type it', async () => {
  const summary = (played) => [played.frames.at(-1).hash, played.beats, outcomes(played)];
  const plain = run(FILE);
  expect(outcomes(plain)).toEqual([true, true, true]);
  expect(plain.beats[0].note).toBe('Node #1 leads (or not): ask 👩‍🏫.');
  await fc.assert(
    fc.property(fc.shuffledSubarray(Object.keys(CHANGES)), (names) => {
      expect(summary(run(names.reduce((text, name) => CHANGES[name](text), FILE)))).toEqual(summary(plain));
    }),
    { numRuns: 80 },
  );
});

test.each([
  'put 备注 = 时间：三点（下午） at 1',
  'put a＝b = ３ at 1',
  "put Name = O'Brien at 1",
  'cas X from Nothing to On at 1',
  'expect value Put = All on all',
  'partition 1 s | rest',
  'regions: A on 1 2 | Max on 2 3',
  'title: “Raft” Explained：20 ms',
  'choice "Yes" if leaders == 1: It’s ‘Safe’（really）',
  '"A Leader": 领导者：“一个” | Put（写入）',
  'run at 1 "etcdctl put \'A\' “B” # 20 ms"',
])('text is left as written: %s', (line) => {
  expect(tidyLine(line)).toBe(line);
});

test.each([
  ['crash 1 #2 is next', 'crash 1 '],
  ['beat "A": Node #1 leads. # check this', 'beat "A": Node #1 leads. '],
  ['put x = “a # b” at 1 # comment', 'put x = "a # b" at 1 '],
])('a comment is cut off: %s', (line, tidied) => {
  expect(tidyLine(line)).toBe(tidied);
});

test('any mix of words and signs is read or refused, and keeps its columns', async () => {
  const pieces = [...FILE.split(/\b/), ...'“”‘’\'"\\#：＝（）３\n\t\u200d'];
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...pieces), { maxLength: 40, size: 'max' }), (parts) => {
      const text = parts.join('');
      for (const line of text.split('\n')) if (!line.includes('#')) expect(tidyLine(line)).toHaveLength(line.length);
      const read = readScenarioFile(`scenario: s\nsteps:\n  ${text}`);
      expect(read.ok || read.problems.length > 0).toBe(true);
    }),
    { numRuns: 2_000 },
  );
});

test('a first command waits for its node to start', () => {
  expect(outcomes(runSteps('crash 2', 'crash 3', 'after 2s: expect no leader', 'expect node 1 is candidate'))).toEqual([true, true]);
  expect(outcomes(runSteps('campaign 3', 'expect leader 3 within 90ms'))).toEqual([true]);
  expect(runSteps('when leader: add-machine', 'crash 4').warnings).toEqual([]);
});

test('no value is found on nodes that are not running', () => {
  expect(outcomes(runSteps('expect value x = 999 on all'))).toEqual([false]);
  const allDown = runSteps('when established: crash 1', 'crash 2', 'crash 3', 'expect value x = 9 on all', 'expect value x = nothing on 1');
  expect(outcomes(allDown)).toEqual([false, false]);
});

test('a command without effect gets a warning', () => {
  const { warnings, trouble } = runSteps('when established: crash 2', 'put x = 1 at 2', 'restart 3');
  expect(trouble).toBeUndefined();
  expect(warnings).toMatchObject([
    { line: 6, reason: 'node-is-down' },
    { line: 7, reason: 'node-is-up' },
  ]);
});

test('a v1 change that drops a part fails its file, and runs as it always has', () => {
  const change = (words) => runSteps(`when established: conf-change at leader ${words}`, 'after 1s: expect nodes[1].voters == 4');
  for (const words of ['add 4 add 5 v1', 'add 4 joint-explicit v1']) {
    expect(change(words)).toMatchObject({ expectations: [{ line: 5, mistake: 'legacy-change' }, { ok: true }] });
  }
  expect(['add 4 v1', 'add 4 add 5'].map((words) => change(words).expectations.filter(({ mistake }) => mistake))).toEqual([[], []]);
});

test.each([
  'cut 1 <-> 9',
  'partition 1 9 | rest',
  'let far = 9',
  'transfer-leader 1 to 9',
  'conf-change at 1 remove 9',
  'expect leader not 9',
  'expect node 9 is follower',
  'expect true or nodes[9].up',
  'expect inflight(1, 9) == 0',
  'expect leader != 9',
  'when nodes[1].vote == 9: crash 1',
])('a node that does not exist is an error: %s', (step) => {
  expect(runSteps(step).trouble).toMatchObject({ line: 5, code: 'no-machine', found: '9' });
});

test('a member may be added before its machine exists', () => {
  expect(runSteps('when established: conf-change at leader add 4', 'after 1s: conf-change at leader remove 4').trouble).toBeUndefined();
});
