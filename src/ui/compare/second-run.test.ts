/** For every change that Compare offers, the second run equals a scenario file that has the change and the same commands. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { completed, type PlayedRun, readScenarioFile, readVersus, runScenarioFile, secondRunInSteps } from '#scenario';
import { leaderOf } from '#sim';
import { sampleSize } from '#testkit/sample';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { EN } from '#view/text';
import { choicesFor } from './choices.ts';

type Options = Readonly<Record<string, string>>;

interface Step {
  readonly millis: number;
  readonly kind: 'crash' | 'restart' | 'partition' | 'heal' | 'write';
  readonly node: number;
}

/** Every run has all kinds of step, in any order. They name only nodes 1 to 3, which every offered size of a five-node cluster has. */
const STEPS: fc.Arbitrary<readonly Step[]> = fc
  .tuple(
    fc.shuffledSubarray<Step['kind']>(['crash', 'restart', 'partition', 'heal', 'write', 'write'], { minLength: 6 }),
    fc.array(fc.integer({ min: 0, max: 12 }), { minLength: 6, maxLength: 6 }),
    fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 6, maxLength: 6 }),
  )
  .map(([kinds, pauses, nodes]) => {
    let millis = 220;
    return kinds.map((kind, position) => {
      millis += 10 * pauses[position];
      return { millis, kind, node: nodes[position] };
    });
  });

const idsOf = ({ voters }: Options): readonly number[] => Array.from({ length: Number(voters) }, (_, position) => position + 1);

function play(seed: number, options: Options, steps: readonly Step[]): PlayedRun {
  const lineOf = ({ millis, kind, node }: Step): string => {
    const others = idsOf(options).filter((id) => id !== node);
    const commands = {
      crash: `crash ${node}`,
      restart: `restart ${node}`,
      partition: `partition ${node} | ${others.join(' ')}`,
      heal: 'heal-all',
      write: `put x = ${millis} at ${node}`,
    };
    return `  at ${millis}ms: ${commands[kind]}`;
  };
  const cluster = Object.entries(options).flatMap(([name, value]) => (value === '' ? [] : `  ${name}: ${value}`));
  const read = readScenarioFile(['scenario: test', `seed: ${seed}`, 'cluster:', ...cluster, 'steps:', ...steps.map(lineOf)].join('\n'));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const run = runScenarioFile(read.file, WITH_PROGRAMS);
  expect(run.trouble).toBeUndefined();
  return run;
}

const firstLeaderOf = ({ scenario, frames }: PlayedRun): number | undefined => leaderOf(frames[scenario.acts[0].after])?.id;

/** Returns the leader that reaches a majority just before a command. These runs have only crashes and two-way cuts. */
function reachingLeader({ scenario, frames }: PlayedRun, position: number): number | undefined {
  const frame = frames[scenario.acts[position].after];
  const leader = leaderOf(frame);
  if (leader === undefined) return undefined;
  const isCut = (id: number): boolean => frame.links.some(({ from, to, cut }) => cut && from === leader.id && to === id);
  const reached = frame.nodes.filter(({ id, health, term }) => health === 'up' && term <= leader.term && !isCut(id));
  return 2 * reached.length > frame.nodes.length ? leader.id : undefined;
}

/** Plays the steps, but a write to the first run's leader goes to this run's leader. `leftOut` is the position of a step to omit. */
function playWithLeaders(first: PlayedRun, options: Options, steps: readonly Step[], leftOut?: number): PlayedRun {
  const kept = steps
    .map((step, position) => ({ ...step, isForLeader: step.kind === 'write' && step.node === reachingLeader(first, position) }))
    .filter((_, position) => position !== leftOut);
  let run = play(first.scenario.seed, options, kept);
  for (const [position, step] of kept.entries()) {
    const leader = step.isForLeader ? reachingLeader(run, position) : undefined;
    if (leader === undefined || leader === step.node) continue;
    step.node = leader;
    run = play(first.scenario.seed, options, kept);
  }
  return run;
}

/** Writes out the run that the user means. It reads nothing from the second run. */
function reference(first: PlayedRun, options: Options, steps: readonly Step[], versus: string): PlayedRun {
  if (versus.startsWith('without ')) return playWithLeaders(first, options, steps, Number(versus.split(' ')[1]) - 1);
  const changes = versus.split('; ').map((change) => /^(\w+) ?(.*)$/.exec(change).slice(1));
  const changed = { ...options, ...Object.fromEntries(changes) };
  const plain = playWithLeaders(first, changed, steps);
  const [wanted, elected] = [first, plain].map(firstLeaderOf);
  const isRuleOrTiming = /^(brokenRules|change|electionSpread|heartbeatTick|loss|flushLatency)\b/.test(versus);
  if (isRuleOrTiming || wanted === undefined || elected === undefined || elected === wanted) return plain;
  const firstTimeouts = idsOf(changed).map((id) => (id === wanted ? 150 : 299));
  const staged = playWithLeaders(first, { ...changed, firstTimeouts: firstTimeouts.join(' ') }, steps);
  return firstLeaderOf(staged) === wanted ? staged : plain;
}

// With a slow disk, a change adds events where the first run has none. Without jitter, events fall on the very time of a command.
test.each<[string, Options, readonly string[]]>([
  ['etcd’s algorithm', { voters: '5' }, []],
  ['the paper’s algorithm without jitter', { voters: '5', algorithm: 'paper', jitter: '0ms' }, []],
  ['a broken rule and CheckQuorum', { voters: '5', brokenRules: 'M04', checkQuorum: 'on' }, []],
  ['a slow disk', { voters: '5', flushLatency: '150ms', firstTimeouts: '155 295 295 295 295' }, ['flushLatency 1ms']],
])(
  'with %s, every second run equals its file',
  async (_name, options, typedChanges) => {
    const property = fc.property(fc.nat(100_000), fc.noBias(STEPS), (seed, steps) => {
      const first = play(seed, options, steps);
      const offered = choicesFor(EN, { scenario: () => first.scenario, frame: (number) => first.frames[number] });
      expect(offered.length).toBeGreaterThan(25);
      for (const versus of [...offered.map((choice) => choice.versus), ...typedChanges]) {
        const second = completed(secondRunInSteps(first, readVersus(versus, first.scenario).versus, WITH_PROGRAMS));
        const expected = reference(first, options, steps, versus);
        expect(second.scenario, versus).toEqual(expected.scenario);
        expect(second.frames[expected.frames.length - 1].hash, versus).toBe(expected.frames.at(-1).hash);
      }
    });
    await fc.assert(property, { numRuns: sampleSize(25, 2), endOnFailure: true });
  },
  600_000,
);
