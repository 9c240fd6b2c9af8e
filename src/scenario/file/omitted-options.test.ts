import { describe, expect, test } from 'vitest';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { omissionsOf, readLooseFile, readScenarioFile, runLesson, runScenarioFile, withOmittedOptions } from '../index.ts';

function textOf(options, steps, head = []) {
  const indented = (lines) => lines.map((line) => `  ${line}`);
  return ['scenario: s', ...head, 'cluster:', ...indented(['voters: 3', ...options]), 'steps:', ...indented(steps), ''].join('\n');
}

const runLoose = (source) => runScenarioFile(readLooseFile(source).file, WITH_PROGRAMS);
const hashOf = ({ frames }) => frames.at(-1).hash;
const ETCD = ['etcd: on'];
const MIXED = ['step 1: heal-all', 'after 10ms: crash 1'];

describe.each([
  [
    'an experiment',
    ETCD,
    ['when leader: measure elected = time'],
    '“faithful: on”, “preVote: on” and “checkQuorum: on”',
    '“faithful: off”',
  ],
  ['a lesson', ['raftexample: on'], ['scene "A"', 'you "Crash it."', 'crash 1'], '“faithful: on”', '“faithful: off”'],
  ['one numbered command among others', [], MIXED, '“ticksWaitForDisk: on”', '“ticksWaitForDisk: off”'],
  ['regions', ['regions: a on 1 2 3'], MIXED, '“epochs: on” and “leaderMissing: 60s”', '“epochs: off”'],
])('%s that omits options', (_name, options, steps, real, earlier) => {
  const source = textOf(options, steps);

  test('fails as a loose file with both sets of lines, and has the run of the stored text', () => {
    const [loose, stored] = [runLoose(source), runScenarioFile(readScenarioFile(source).file, WITH_PROGRAMS)];
    expect(loose).toMatchObject({ expectations: [{ ok: false, mistake: 'omitted-options' }], warnings: [], trouble: undefined });
    for (const lines of [real, earlier]) expect(loose.expectations[0].hint.en).toContain(lines);
    expect([hashOf(stored), stored.expectations]).toEqual([hashOf(loose), []]);
  });

  test('passes with either set, and keeps its run with the earlier one', () => {
    const [asReal, asEarlier] = ['real', 'earlier'].map((defaults) => runLoose(withOmittedOptions(source, defaults)));
    expect([asReal.expectations, asEarlier.expectations]).toEqual([[], []]);
    expect(asEarlier.scenario).toEqual(runLoose(source).scenario);
    expect(asReal.scenario.cluster).toEqual(readLooseFile(textOf(options, [])).file.cluster);
  });
});

test.each([
  ['a plain file', textOf(ETCD, ['wait 10ms'])],
  ['a preset', textOf(ETCD, MIXED, ['chapter: etcd 1'])],
  ['an exported run', textOf(ETCD, ['step 3: beat "A"', 'step 5: crash 1'], ['show: 6'])],
  ['an exported run without commands', textOf(ETCD, [], ['show: 3'])],
  ['a cluster that never waits for its disk', textOf(['algorithm: paper'], MIXED)],
])('%s does not fail', (_name, source) => {
  expect(runLoose(source)).toMatchObject({ expectations: [], trouble: undefined });
});

describe('steps that need a follower without PreVote', () => {
  const start = ['when established: let lonely = follower', 'scene "A"', 'isolate lonely'];
  const waiting = textOf(ETCD, [...start, 'when nodes[lonely].term >= 4 within 1500ms: scene "B"']);
  const hint = { en: expect.stringMatching(/only with the defaults from before.*“preVote: off”/) };

  test('fail in a loose file, whose error names the earlier defaults', () => {
    expect(runLoose(waiting).trouble).toMatchObject({ code: 'timed-out', hint });
    expect(runLoose(textOf(ETCD, [...start, 'expect nodes[lonely].term >= 4 within 1500ms'])).expectations).toMatchObject([
      { ok: false, hint },
    ]);
  });

  test('play as a stored lesson', () => {
    expect(runLesson(waiting, 'en', WITH_PROGRAMS)).toMatchObject({ ok: true, run: { file: { cluster: { preVote: false } } } });
  });

  test('keep their own error if neither set of defaults plays', () => {
    const hopeless = textOf(ETCD, [...start, 'when term 99 within 10ms: scene "B"']);
    expect(runLoose(hopeless).trouble.hint).toBeUndefined();
    expect(runLesson(hopeless, 'en', WITH_PROGRAMS)).toMatchObject({ ok: false, run: { file: { cluster: { preVote: true } } } });
  });
});

test('options are written into the variants that need them, before a comment', () => {
  const compare = ['compare:', '  "plain":', '  "etcd": etcd on; preVote off # the server'];
  const stated = withOmittedOptions(textOf([], ['when leader: measure elected = time'], compare), 'real');
  expect(stated).toContain('  "plain":\n  "etcd": etcd on; preVote off; faithful on; checkQuorum on # the server\n');
  expect(omissionsOf(readScenarioFile(stated).file)).toEqual([]);
});

test('a text that omits nothing is not rewritten', () => {
  const source = textOf([], ['step 5: crash 1']).replaceAll('\n', '\r\n');
  expect(withOmittedOptions(source, 'real')).toBe(source);
});
