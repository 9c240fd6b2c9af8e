/** The built-in program with snapshots: its runs, its rules, its narration, and given logs that begin with a snapshot. */

import { expect, test } from 'vitest';
import {
  decodeLink,
  editLogs,
  encodeLink,
  logsOfFrame,
  presetScenario,
  printLogs,
  printScenarioFile,
  readScenarioFile,
  runScenario,
} from '#scenario';
import { LocalRun } from '#sim';
import { parseLogs } from '#testkit/scenario/given/states';
import { narrate } from '#testkit/view/step/clauses';
import { EN } from '#view/text';
import { paperGroundsOf, questionsFor, whyNot } from '#view/why';
import { subjectOf } from '../core/check/check.ts';
import { stageRun } from '../core/check/stages.ts';
import { PAPER_CLUSTER } from '../core/paper/changes.ts';
import { PAPER_PROGRAM as program } from '../core/paper/program.ts';
import { SNAPSHOT_SOURCE } from '../core/paper/source.ts';
import { linesOfRule, rulesRunIn, SNAPSHOT_RULE_GROUPS } from './figure-2.ts';

const scenarioOf = (id) => presetScenario(id, undefined, { program });
const framesOf = (id) => runScenario(scenarioOf(id), 20, { program }).frames;
const textOf = (frames, number) => Object.values(narrate(frames[number], frames[number - 1], EN)).join(' ');
const fileOf = (...lines) => readScenarioFile(['scenario: a', ...lines, 'steps:', '  expect safe'].join('\n'));

test('without a snapshot, both built-in programs make the same runs', () => {
  const hashesOf = (options) => {
    const subject = subjectOf(program, { cluster: { ...PAPER_CLUSTER, electionSpread: 70, ...options } });
    return [4, 5, 7].map((number) => stageRun(subject, 5, 1, number).trial.head.hash);
  };
  expect(hashesOf({ snapshots: true })).toEqual(hashesOf({}));
});

test('Figure 12: a restart loads the state of the figure from the snapshot', () => {
  const frames = framesOf('paper-figure-12');
  const { number, nodes } = frames.find((frame) => frame.nodes[0].incarnation === 2);
  expect([nodes[0].log.snapshot, nodes[0].log.length, Object.fromEntries(nodes[0].pairs)]).toEqual([
    { index: 5, term: 3 },
    2,
    { x: '0', y: '9' },
  ]);
  expect(textOf(frames, number)).toContain('Its state machine and its commit index start at the snapshot’s last entry, 5.');
});

test.each([
  [6, 'send-snapshot', 'to nodes 4 and 5. It has discarded the entries up to 5, and they need some of those.'],
  [9, 'install-discard', 'It has no entry 5 of term 3, so it discards its whole log.'],
  [10, 'install-retain', 'It has entry 5 of term 3, so it retains any entries after that one.'],
  [13, 'install-reply', 'learns that node 4 has everything up to entry 5.'],
])('Figure 13: step %i runs %s', (step, rule, sentence) => {
  const frames = framesOf('paper-figure-13');
  expect([...rulesRunIn(frames[step], []).keys()]).toContain(rule);
  expect(textOf(frames, step)).toContain(sentence);
});

test('every rule has its lines and runs, and is explained without etcd’s terms', () => {
  const subject = subjectOf(program, { cluster: PAPER_CLUSTER });
  const [ran, grounds, texts] = [new Set(), new Set(), new Set()];
  for (const number of [1, 2, 4, 6, 8, 10]) {
    const { frames, run } = stageRun(subject, 6, 1, number).trial;
    for (const frame of frames.slice(1, 200)) {
      const context = { frame, frameAt: (at) => frames[at], setup: run.cluster, text: EN };
      for (const rule of rulesRunIn(frame, []).keys()) ran.add(rule);
      for (const { rule } of paperGroundsOf(frame, frames[frame.number - 1])) grounds.add(rule);
      for (const question of questionsFor(frame, { type: 'node', node: 1 + (frame.number % 3) }))
        texts.add(whyNot(question, context).answer);
      texts.add(textOf(frames, frame.number));
    }
  }
  expect(SNAPSHOT_RULE_GROUPS.snapshots.filter((rule) => !ran.has(rule))).toEqual([]);
  expect(
    Object.values(SNAPSHOT_RULE_GROUPS)
      .flat()
      .filter((rule) => !linesOfRule(SNAPSHOT_SOURCE, rule)?.text),
  ).toEqual([]);
  expect([...grounds]).toEqual(expect.arrayContaining(['snapshotIndex', 'isNewerSnapshot']));
  expect([...texts].filter((text) => /^$|[Pp]robe|\bhint|transport|undefined|NaN/.test(text))).toEqual([]);
});

test('a given snapshot survives a link, a file and "Edit these logs"', async () => {
  const scenario = scenarioOf('paper-figure-13');
  const link = await encodeLink({ scenario, step: 0 }, () => undefined);
  expect(decodeLink(link, () => undefined).value.scenario.cluster).toEqual(scenario.cluster);
  expect(readScenarioFile(printScenarioFile({ scenario })).file.cluster).toEqual(scenario.cluster);
  const { logs } = logsOfFrame(framesOf('paper-figure-13')[10], scenario.cluster.given);
  expect(printLogs(logs)[3]).toBe('4: 1(x=3) 1(y=1) 1(y=9) 2(x=2) 3(x=0); snapshot 5');
});

test('a row with a snapshot selects the program with snapshots, also if its node is down', () => {
  const { cluster } = fileOf(
    'cluster:',
    '  algorithm: paper',
    'logs:',
    '  1: 1(x=1) 1 2; snapshot 2',
    '  2: -',
    '  3: 1 1; snapshot 1; down',
  ).file;
  const run = new LocalRun(cluster, 1, { program });
  run.runTo(30);
  run.act({ type: 'restart', node: 3 });
  run.runTo(80);
  expect([run.head.violations, run.head.nodes.map(({ log, pairs }) => [log.snapshot.index, pairs.get('x')])]).toEqual([
    [],
    [
      [2, '1'],
      [2, '1'],
      [1, '1'],
    ],
  ]);
});

test.each([
  [['logs:', '  1: 1 1; snapshot 1'], 'snapshots-need-paper'],
  [['cluster:', '  snapshots: on'], 'snapshots-need-paper'],
  [['cluster:', '  algorithm: paper', '  snapshotEvery: 2'], 'not-in-paper'],
  [['logs:', '  1: 1 1; snapshot 3'], 'bad-number'],
  [['logs:', '  1: 1 1; snapshot 2; commit 1'], 'expected'],
])('%j is refused', (lines, code) => {
  expect(fileOf(...lines).problems).toMatchObject([{ code }]);
});

test('an edit keeps a snapshot within the committed entries', () => {
  const after = (edit) => printLogs(editLogs(parseLogs('1: 1 1 1; snapshot 2').logs, { node: 1, ...edit }) ?? []).join();
  expect([3, 4, 0].map((snapshot) => after({ type: 'set-state', state: { snapshot } }))).toEqual([
    '1: 1 1 1; snapshot 3',
    '',
    '1: 1 1 1; commit 2',
  ]);
  expect(after({ type: 'truncate', index: 2 })).toBe('1: 1; snapshot 1');
});
