import { describe, expect, test } from 'vitest';
import { NEW_CLUSTER } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { addCard } from '../authoring/edits.ts';
import { outlineOf } from '../authoring/outline.ts';
import { writeOutline } from '../authoring/write-outline.ts';
import { COURSE, PRESETS } from '../index.ts';
import { printScenarioFile } from './print.ts';
import { readScenarioFile } from './read.ts';
import { runScenarioFile } from './run.ts';

function textOf(options, steps, head = []) {
  const indented = (lines) => lines.map((line) => `  ${line}`);
  return ['scenario: s', ...head, 'cluster:', ...indented(['voters: 3', ...options]), 'steps:', ...indented(steps), ''].join('\n');
}

function fileOf(source) {
  const read = readScenarioFile(source);
  return read.ok ? read.file : expect.unreachable(JSON.stringify(read.problems));
}

const switchesOf = ({ faithful = false, preVote, checkQuorum }) => [faithful, preVote, checkQuorum];
const ETCD = ['etcd: on'];

test.each([
  [
    'a stopped leader hands over',
    [...ETCD, 'electionTick: 1000', 'heartbeatTick: 100'],
    ['when established: let old = leader', 'after 1s: run at old "pkill etcd"', 'expect leader not old within 200ms'],
  ],
  [
    'a member refuses other certificate names',
    ETCD,
    [
      'when established: let odd = follower',
      'run at odd "etcd --peer-cert-allowed-cn n9"',
      'after 2s: run at leader "etcdctl put a 1"',
      'wait 1s',
      'expect value a = nothing on odd',
    ],
  ],
  [
    'an isolated leader steps down',
    ETCD,
    ['when established: let old = leader', 'isolate old', 'wait 2s', 'expect nodes[old].role != "leader"'],
  ],
  [
    'a returning follower leaves the term alone',
    ETCD,
    ['when established: let t = term', 'isolate follower', 'after 2s: heal', 'wait 1s', 'expect term == t'],
  ],
  ['raftexample holds a proposal', ['raftexample: on'], ['at 10ms: put x = 1 at 1', 'expect value x = 1 on all within 2s']],
])('by default, %s', (_name, options, steps) => {
  const { expectations, warnings } = runScenarioFile(fileOf(textOf(options, steps)), WITH_PROGRAMS);
  expect({ expectations, warnings }).toMatchObject({ expectations: [{ ok: true }], warnings: [] });
});

test.each([
  [ETCD, [true, true, true]],
  [
    [...ETCD, 'preVote: off'],
    [true, false, true],
  ],
  [
    [...ETCD, 'faithful: off', 'checkQuorum: off'],
    [false, true, false],
  ],
  [['raftexample: on'], [true, false, false]],
  [
    ['raftexample: on', 'asyncStorageWrites: on'],
    [false, false, false],
  ],
  [[], [false, false, false]],
])('the options %j have faithful, preVote and checkQuorum %j', (options, switches) => {
  expect(switchesOf(fileOf(textOf(options, ['wait 1ms'])).cluster)).toEqual(switches);
});

describe.each([
  ['a numbered command', ['step 5: crash 1'], []],
  ['a numbered scene', ['step 5: scene "A"'], []],
  ['show', ['wait 10ms'], ['show: 3']],
  ['a goal', ['scene "A"'], ['goal: Learn it.']],
  ['an instruction', ['scene "A"', 'you "Crash node 1."', 'crash 1'], []],
  ['a measure', ['when leader: measure elected = time'], []],
  ['a measure with a parameter', ['after $heartbeat: measure waited = time'], []],
])('an etcd file with %s', (_name, steps, head) => {
  const warningsOf = (options) => runScenarioFile(fileOf(textOf(options, steps, head)), WITH_PROGRAMS).warnings;

  test('keeps its run, and names the lines to add', () => {
    expect(switchesOf(fileOf(textOf(ETCD, steps, head)).cluster)).toEqual([false, false, false]);
    const hint = { en: expect.stringContaining('“faithful: on”, “preVote: on” and “checkQuorum: on”') };
    expect(warningsOf(ETCD)).toMatchObject([{ line: 4 + head.length, reason: 'unstated-options', hint }]);
  });

  test('has no warning once it states the options', () => {
    expect(warningsOf([...ETCD, 'faithful: off', 'preVote: on', 'checkQuorum: off'])).toEqual([]);
  });
});

test.each([
  { etcd: true },
  { etcd: true, faithful: true, checkQuorum: true },
  { raftexample: true },
  { raftexample: true, faithful: true },
  { raftexample: true, asyncStorageWrites: true },
])('the printed file of %j has the same cluster', (options) => {
  const cluster = { ...NEW_CLUSTER, ...options };
  for (const show of [undefined, 3]) {
    const printed = printScenarioFile({ scenario: { version: 1, name: 's', seed: 1, cluster, acts: [] }, show });
    expect(fileOf(printed).cluster).toEqual(cluster);
  }
});

test.each([
  ['a new file', ['wait 10ms'], [true, true, true]],
  ['a stored lesson', ['wait 10ms', 'step 2: scene "A"'], [false, false, false]],
])('a card that the editor adds to %s keeps the run, and the text states the options', (_name, steps, switches) => {
  const source = textOf(ETCD, steps);
  const file = fileOf(source);
  const outline = outlineOf(source, file, runScenarioFile(file, WITH_PROGRAMS));
  const edited = fileOf(
    writeOutline(addCard(outline, { frame: 3, view: outline.openingView, region: 1 }, { name: 'B', note: '' }).outline),
  );
  expect({ switches: switchesOf(edited.cluster), unstated: edited.unstated }).toEqual({ switches });
});

test('every built-in file states the options, and only the replaced raftexample preset has one off', () => {
  const files = [...PRESETS, ...COURSE].map(({ text }) => fileOf(text)).filter(({ cluster }) => cluster.etcd || cluster.raftexample);
  expect(files.filter(({ unstated }) => unstated).map(({ name }) => name)).toEqual([]);
  const isReal = ({ etcd, faithful, preVote, checkQuorum }) => faithful && (!etcd || (preVote && checkQuorum));
  expect(files.filter(({ cluster }) => !isReal(cluster)).map(({ name }) => name)).toEqual(['raftexample']);
});
