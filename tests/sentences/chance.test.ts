/** A comparison states a difference only if the change caused it, and not because another node happened to win an election. */
import { afterAll, describe, expect, test } from 'vitest';
import { ADDRESSABLE_RULES, completed, PRESETS, readScenarioFile, readVersus, runScenarioFile, secondRunInSteps } from '#scenario';
import { sampleSize } from '#testkit/sample';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { compareOutcomes } from '#view/compare';
import { EN } from '#view/text';
import { playComparison } from '../../src/cli/compared-runs.ts';
import { ruleFile } from '../../src/scenario/rules/play.ts';

const play = (source) => runScenarioFile(readScenarioFile(source).file, WITH_PROGRAMS);
const playPreset = (id) => play(PRESETS.find((preset) => preset.id === id).text);

function playFile(seed, options, steps) {
  const cluster = Object.entries(options).map(([name, value]) => `  ${name}: ${value}`);
  return play([`scenario: test\nseed: ${seed}\ncluster:`, ...cluster, 'steps:', ...steps.map((step) => `  ${step}`), ''].join('\n'));
}

async function compare(first, change) {
  const played = await playComparison(first, readVersus(change, first.scenario).versus);
  const { contrast, remark } = compareOutcomes(played, played.frames, EN);
  const redirected = played.transfer.commands.filter(({ redirectedTo }) => redirectedTo !== undefined);
  return { played, remark, redirected, stated: contrast?.sentences.map(({ text }) => text) };
}

describe('against the same file, written with the change', () => {
  /** Both runs have the same first leader, as in a comparison. */
  const FIRST_TIMEOUTS = '150 290 290 290 290 290 290';
  const FIRST_WRITE = 'at 500ms: put x = 1 at leader';
  const STORIES = [
    [FIRST_WRITE, 'at 600ms: crash 1', 'at 1500ms: put x = 2 at leader'],
    [FIRST_WRITE, 'at 600ms: partition 1 | rest', 'at 1500ms: put x = 2 at leader'],
    [FIRST_WRITE, 'at 600ms: partition 1 | rest', 'at 1500ms: put x = 2 at 1', 'at 1600ms: put x = 3 at leader'],
    [FIRST_WRITE, 'at 600ms: crash 1', 'at 1500ms: crash leader', 'at 2400ms: put x = 2 at leader'],
    [FIRST_WRITE, 'at 600ms: crash 1', 'at 1500ms: partition leader | rest', 'at 2400ms: put x = 2 at leader'],
  ];
  const CHANGES = [
    ['paper', 'voters 7'],
    ['paper', 'without 2'],
    ['paper', 'without 1'],
    ['etcd', 'algorithm paper'],
    ['etcd', 'checkQuorum on'],
    ['etcd', 'preVote on'],
    ['etcd', 'without 2'],
  ];

  /** Several changes are compared with the same run. */
  const firstRuns = new Map();
  afterAll(() => firstRuns.clear());

  /** The answer that each client has at the end of the file. */
  function answersOf({ calls }) {
    return calls.map(({ op, result }) => `${op.value} ${result === undefined ? 'waits' : result.ok}`);
  }

  async function outcomesOf(seed, steps, [algorithm, change]) {
    const options = { algorithm, voters: 5, firstTimeouts: FIRST_TIMEOUTS };
    const [name, value] = change.split(' ');
    const whole = [...steps, 'after 400ms: wait'];
    const key = [algorithm, seed, ...steps].join();
    const first = firstRuns.get(key) ?? playFile(seed, options, whole);
    firstRuns.set(key, first);
    const written =
      name === 'without' ? playFile(seed, options, whole.toSpliced(value - 1, 1)) : playFile(seed, { ...options, [name]: value }, whole);
    const compared = await compare(first, change);
    const [ours, theirs, reference] = [first, compared.played.second, written].map(({ frames }) => answersOf(frames.at(-1)));
    const differs = reference.some((answer) => !ours.includes(answer));
    return { ...compared, theirs, reference, differs, isComplete: first.trouble === undefined && written.trouble === undefined };
  }

  test.each(CHANGES)('in runs of the %s algorithm that lose their leader, “%s” has the same effect on the writes', async (...change) => {
    for (let seed = 1; seed <= sampleSize(8, 2); seed += 1) {
      for (const steps of STORIES) {
        const { remark, stated = [], theirs, reference, differs, isComplete } = await outcomesOf(seed, steps, change);
        const context = `seed ${seed}: ${steps.join('; ')}`;
        expect(isComplete, context).toBe(true);
        // Only a second fault can meet another leader.
        if (remark?.type === 'inconclusive' && steps.some((step) => /(crash|partition) leader/.test(step))) continue;
        expect(remark?.type, context).not.toBe('inconclusive');
        expect(theirs, context).toEqual(reference);
        expect(
          stated.some((sentence) => sentence.startsWith('x=')),
          context,
        ).toBe(differs);
        expect(stated.filter((sentence) => /won term/.test(sentence)).length, context).toBeLessThan(2);
      }
    }
  });
});

test.each([
  ['minority-partition', 'algorithm paper'],
  ['leader-crash', 'preVote on'],
])('in %s versus %s, the write follows the leader, and another winner is no difference', async (id, change) => {
  const { redirected, remark } = await compare(playPreset(id), change);
  expect(redirected).toHaveLength(1);
  expect(remark.type).toBe('details');
});

test('PreVote is not said to prevent a stale read', async () => {
  const { stated, remark } = await compare(playPreset('read-too-early'), 'preVote on');
  expect([stated, remark.type]).toEqual([undefined, 'inconclusive']);
});

const FIVE = { voters: 5, firstTimeouts: '150 290 290 290 290' };

test.each(['crash leader', 'partition leader | rest'])('“%s” allows no conclusion where another node leads', async (fault) => {
  const results = [];
  for (const seed of [1, 2, 3, 4]) {
    const { played, remark } = await compare(playFile(seed, FIVE, ['at 500ms: crash 1', `at 1500ms: ${fault}`]), 'algorithm paper');
    const leaders = played.runs.map(
      (run, side) =>
        run.frame(played.second.anchors[1].starts[side] - 1).nodes.find(({ state, health }) => state === 'StateLeader' && health === 'up')
          .id,
    );
    const headline = `No conclusion: node ${leaders[0]} is the leader in only one run.`;
    expect(remark?.text === headline).toBe(leaders[0] !== leaders[1]);
    results.push(remark?.type);
  }
  expect(results).toContain('inconclusive');
});

test('a write to a cut-off leader stays there, and shows the effect of CheckQuorum', async () => {
  const { redirected, stated } = await compare(
    playFile(1, FIVE, ['at 500ms: partition 1 | rest', 'at 1500ms: put x = 1 at 1']),
    'checkQuorum on',
  );
  expect(redirected).toEqual([]);
  expect(stated).toEqual([
    expect.stringMatching(/not committed/),
    'Node 1 stepped down without a quorum. x=1 was refused because node 1 knew no leader.',
  ]);
});

test('a write that finds a leader in only one run is reported', async () => {
  const steps = ['at 500ms: crash 1', 'crash 2', 'at 1500ms: put x = 1 at leader'];
  const { stated } = await compare(playFile(1, FIVE, steps), 'voters 4');
  expect(stated).toEqual(['x=1 is committed.', expect.stringMatching(/^x=1 was refused because node \d (knew no|was not the) leader/)]);
});

test('an election that only one run can hold is reported', async () => {
  const { stated } = await compare(playFile(1, FIVE, ['at 500ms: crash 1', 'crash 2']), 'voters 4');
  expect(stated).toEqual([
    expect.stringMatching(/^The outage lasted .* for the election/),
    expect.stringMatching(/so far .* without a majority/),
  ]);
});

test('no request of a rule’s pair is redirected', () => {
  for (const rule of ADDRESSABLE_RULES) {
    const first = runScenarioFile(ruleFile(rule), WITH_PROGRAMS);
    const { transfer } = completed(secondRunInSteps(first, readVersus(rule.pair.versus, first.scenario).versus, WITH_PROGRAMS));
    const redirected = transfer.commands.filter(({ redirectedTo }) => redirectedTo !== undefined);
    expect(redirected, rule.id).toEqual([]);
  }
});
