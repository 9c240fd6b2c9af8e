/** Every rule of regions, broken on purpose, is found by what watches a run; the same run with the rule in force raises no alarm. */
import { expect, test } from 'vitest';
import { CountedRun } from '#proof';
import { BREAK_IDS, BREAKS, type BreakId, isOfRegions } from '#raft';
import { framesOfActs, presetScenario, readScenarioFile, runScenario, runScenarioFile, type Scenario } from '#scenario';
import type { PropertyName } from '#sim';
import { EN } from '../text/en.ts';
import { REGION_EXAMPLES } from './rulebook.ts';

const BEGIN = `seed: 1
cluster:
  voters: 3
  preVote: on
  epochs: on
  regions: a on 1 2 3
steps:
  when established: let lead = leader
  let other = follower
  let late = follower(2)
  past 30ms: put k = 1 at lead
  expect agreed within 1s`;

/** A node misses the split, and the leader of the new region sends it a snapshot of that. */
const OVERLAP = `scenario: Overlap
${BEGIN}
  cut lead <-> late
  split g at lead
  region 2
  when node lead is leader: transfer-leader lead to other
  past 400ms: heal-all
`;

/** A node is removed and added again, and has heard of neither. */
const ISOLATED = `scenario: Isolated
${BEGIN}
  partition late | rest
  conf-change at lead remove late
  past 60ms: conf-change at lead learner late
  past 60ms: heal-all
`;

/** A region on one node splits, and its power fails before the split is synced: the first two writes survive. */
const TORN = `scenario: Torn
seed: 1
cluster:
  voters: 3
  epochs: on
  regions: a on 1 | t on 1 2 3
steps:
  when node 1 is leader: put h = 1 at 1
  past 100ms: split g at 1
  when value h = nothing on 1: crash 1 keep 2 torn 0
  restart 1
`;

const FOUND: Readonly<Record<string, readonly [run: string, property: PropertyName]>> = {
  M46: ['', 'one-owner'],
  M47: ['', 'recovered'],
  M48: ['', 'same-table'],
  M49: [OVERLAP, 'one-owner'],
  M50: ['', 'removed-is-gone'],
  M51: [ISOLATED, 'removed-is-gone'],
  M52: [
    `${ISOLATED}  campaign late
`,
    'removed-is-gone',
  ],
  M53: ['', 'removed-is-gone'],
  M54: ['', 'removed-is-gone'],
  M55: [TORN, 'one-owner'],
  M56: ['', 'campaigns-after-split'],
};

function scenarioOf(text: string): Scenario {
  const read = readScenarioFile(text);
  if (!read.ok) return expect.unreachable(JSON.stringify(read.problems));
  const { scenario, trouble } = runScenarioFile(read.file);
  expect(trouble).toBeUndefined();
  return scenario;
}

function foundIn(scenario: Scenario, brokenRules: readonly BreakId[]): PropertyName | undefined {
  const { frames } = runScenario({ ...scenario, cluster: { ...scenario.cluster, brokenRules } }, framesOfActs(scenario) + 300);
  return frames.flatMap(({ regions = [] }) => regions.flatMap(({ violations }) => violations)).map(({ property }) => property)[0];
}

const IDS = BREAK_IDS.filter(isOfRegions);

function runOf(id: BreakId): Scenario {
  const [text = ''] = FOUND[id] ?? [];
  return (text === '' ? presetScenario(REGION_EXAMPLES[id] ?? '', undefined) : scenarioOf(text)) ?? expect.unreachable();
}

test.each(IDS)('%s is found', (id) => {
  const scenario = runOf(id);
  const [, property] = FOUND[id] ?? [];
  expect([foundIn(scenario, [id]), foundIn(scenario, [])]).toEqual([property, undefined]);
});

test('each of these rules is asked where it is broken, and each that can refuse does so there', () => {
  for (const id of IDS) {
    const scenario = runOf(id);
    const run = new CountedRun(scenario);
    run.runTo(scenario, framesOfActs(scenario) + 300, 10_000);
    const { rule } = BREAKS[id];
    const { asked, refused } = run.tally[rule];
    expect([id, asked.frames.length > 0, refused.frames.length > 0]).toEqual([id, true, EN.rulebook.rule[rule].no !== undefined]);
  }
});
