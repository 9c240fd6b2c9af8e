import { expect, test } from 'vitest';
import { BREAK_IDS, BREAKS, isOfRegions, RULES, type RuleName } from '#raft';
import { presetScenario, runScenario, type Scenario } from '#scenario';
import { DEFAULT_SETUP } from '#sim';
import { sampleOf } from '#testkit/sample';
import { randomScenario } from '#testkit/scenario/sample/random';
import { chaosRun } from './chaos.ts';
import { CountedRun, REFUSING } from './tally.ts';

function counted(scenario: Scenario, head: number): CountedRun {
  const run = new CountedRun(scenario);
  while (!run.runTo(scenario, head, 50));
  return run;
}

const preset = (id: string) => presetScenario(id, undefined) ?? expect.unreachable();

test.each([1, 2, 3, 4, 5, 6])('counting changes no frame of random scenario %i', (seed) => {
  const scenario = randomScenario(seed);
  const plain = runScenario(scenario, 600).last;
  const run = counted(scenario, 600);
  expect([run.head, run.hash]).toEqual([plain.number, plain.hash]);
});

/** The region rules are tested in view/rulebook/regions.test.ts. */
const OF_ONE_CLUSTER = BREAK_IDS.filter((id) => !isOfRegions(id));

test.each(sampleOf(OF_ONE_CLUSTER, 3))('counting changes no frame where %s is broken, and only that rule can decide otherwise', (id) => {
  const scenario = randomScenario(7);
  const broken = { ...scenario, cluster: { ...scenario.cluster, brokenRules: [id] } };
  const plain = runScenario(broken, 400).last;
  const run = counted(broken, 400);
  expect([run.head, run.hash]).toEqual([plain.number, plain.hash]);
  const differing = Object.entries(run.tally).filter(([, { differed }]) => differed.frames.length > 0);
  expect(differing.map(([name]) => name).filter((name) => name !== BREAKS[id].rule)).toEqual([]);
});

test('votes are counted where they are asked for, and a refusal where it is', () => {
  const scenario = preset('split-vote');
  const { frames } = runScenario(scenario, 200);
  const asked = frames.filter(({ event }) => event.type === 'deliver' && event.flight.message.type === 'MsgVote');
  const refused = frames.filter(({ facts }) => facts.some((fact) => fact.type === 'VoteRejected'));
  const { mayVote, isUpToDate } = counted(scenario, 200).tally;
  const votes = asked.map(({ number }) => number);
  expect(votes.length).toBeGreaterThan(3);
  expect(votes).toEqual(expect.arrayContaining([...mayVote.asked.frames]));
  const no = [...mayVote.refused.frames, ...isUpToDate.refused.frames].sort((a, b) => a - b);
  expect(new Set(no)).toEqual(new Set(refused.map(({ number }) => number)));
});

test('a broken rule is said to differ where the sound one would have refused', () => {
  const cluster = { ...DEFAULT_SETUP, voters: 3, firstTimeouts: [160, 160, 299], brokenRules: ['M06' as const] };
  const scenario: Scenario = { version: 1, name: 'two', seed: 1, cluster, acts: [] };
  const { mayVote } = counted(scenario, 40).tally;
  const { frames } = runScenario(scenario, 40);
  const first = frames[mayVote.differed.frames[0] ?? 0];
  if (first?.event.type !== 'deliver') return expect.unreachable();
  const voter = frames[first.number - 1]?.nodes[first.event.node - 1];
  expect(first.event.flight.message.type).toBe('MsgVote');
  expect(voter?.vote).toBeGreaterThan(0);
  expect(voter?.vote).not.toBe(first.event.flight.message.from);
});

test('a run that goes on is taken further; one that went another way is not', () => {
  const scenario = preset('leader-crash');
  const run = new CountedRun(scenario);
  expect(run.runTo(scenario, 100, 10)).toBe(false);
  expect(run.runTo(scenario, 100, 1_000)).toBe(true);
  const next = { after: 100, command: { type: 'heal-all' } } as const;
  const longer = { ...scenario, acts: [...scenario.acts.filter(({ after }) => after < 100), next] };
  expect(run.continues(longer)).toBe(true);
  run.runTo(longer, 300, 1_000);
  expect(run.hash).toBe(runScenario(longer, 300).last.hash);
  expect(run.tally).toEqual(counted(longer, 300).tally);
  expect(run.continues(scenario)).toBe(false);
  expect(run.continues({ ...longer, seed: 3 })).toBe(false);
});

test('every rule is asked in some run, and every one that can refuse does so in some run', () => {
  const runs = ['leader-crash', 'disruptive-returner', 'disruptive-returner-prevote', 'follower-far-behind', 'lost-disk', 'async-writes'];
  const names = Object.keys(RULES) as RuleName[];
  // The core refuses to begin.
  const lease: Scenario = { version: 1, name: 'lease', seed: 1, cluster: { ...DEFAULT_SETUP, leaseReads: true }, acts: [] };
  const tallies = [
    counted(lease, 20).tally,
    ...runs.map((id) => counted(preset(id), 1_200).tally),
    ...[
      ...Array.from({ length: 24 }, (_, seed) => chaosRun(seed, { events: 1_500, liveness: false })),
      // A machine crashes with a snapshot on its disk, and nothing there that says that it is committed.
      chaosRun(2136, { strategy: 'delays', liveness: false }),
    ].map(({ scenario, events }) => counted(scenario, events).tally),
  ];
  const asked = names.filter((name) => tallies.some((tally) => tally[name].asked.frames.length > 0));
  expect(names.filter((name) => !asked.includes(name))).toEqual([]);
  const refused = names.filter((name) => tallies.some((tally) => tally[name].refused.frames.length > 0));
  // A report that is not believed needs a rare race of asynchronous storage; the core's own tests have it.
  expect(names.filter((name) => REFUSING.has(name) && !refused.includes(name) && name !== 'isStableReport')).toEqual([]);
});
