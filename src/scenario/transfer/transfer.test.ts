import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { leaderOf } from '#sim';
import { sampleSize } from '#testkit/sample';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { readScenarioFile } from '../file/read.ts';
import { runScenarioFile } from '../file/run.ts';
import { PRESETS } from '../presets/library.ts';
import { runScenario } from '../run.ts';
import { fromCompact, toCompact } from '../schema.ts';
import { randomRun } from './random-run.testkit.ts';
import { transferCommands } from './transfer.ts';

function play(text) {
  const read = readScenarioFile(text);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return runScenarioFile(read.file, WITH_PROGRAMS);
}

const steps = (lines, seed = 1) => play(`scenario: test\nseed: ${seed}\nsteps:\n  ${lines.join('\n  ')}\n`);
const transfer = (run, change, options = {}) =>
  transferCommands(run, { ...run.scenario.cluster, ...change }, { ...WITH_PROGRAMS, ...options });
const hashes = (frames) => frames.map(({ hash }) => hash);
const routeOf = (frame, id) => {
  const { type, from, to } = frame.flights.find((flight) => flight.id === id).message;
  return [type, from, to];
};

const CHANGES = [
  { preVote: true },
  { checkQuorum: true },
  { brokenRules: ['M04'] },
  { brokenRules: ['M42'] },
  { algorithm: 'paper' },
  { voters: 4 },
  { latency: 20_000 },
];

test('an unchanged cluster gives the same scenario and the same hashes', async () => {
  await fc.assert(
    fc.property(fc.nat(), fc.constantFrom({}, { algorithm: 'paper' }, { preVote: true }), (seed, options) => {
      const run = randomRun(seed, options);
      const result = transfer(run, {});
      expect(result.scenario).toEqual(run.scenario);
      expect(hashes(result.frames)).toEqual(hashes(run.frames));
      expect(result.commands.filter(({ notRepeated, otherRole }) => notRepeated !== undefined || otherRole !== undefined)).toEqual([]);
      expect(result.counterpartOf(run.frames.length - 1)).toBe(run.frames.length - 1);
    }),
    { numRuns: sampleSize(60, 15) },
  );
});

test('on a changed cluster, each command is repeated on the same kind of message and link, or listed', async () => {
  const seen = { repeated: 0, listed: 0 };
  await fc.assert(
    fc.property(fc.nat(), fc.constantFrom(...CHANGES), (seed, change) => {
      const run = randomRun(seed);
      const result = transfer(run, change);
      expect(result.commands.map(({ command }) => command)).toEqual(run.scenario.acts.map(({ command }) => command));
      for (const { command, sourceFrame, frame, notRepeated } of result.commands) {
        seen[notRepeated === undefined ? 'repeated' : 'listed'] += 'message' in command ? 1 : 0;
        if (notRepeated !== undefined) continue;
        const { event } = result.frames[frame];
        expect({ ...event.command, message: 0 }).toEqual({ ...command, message: 0 });
        if (run.frames[sourceFrame].event.note !== undefined) continue;
        expect(event.note).toBeUndefined();
        if ('message' in command)
          expect(routeOf(result.frames[frame - 1], event.command.message)).toEqual(routeOf(run.frames[sourceFrame - 1], command.message));
      }
    }),
    { numRuns: sampleSize(120, 30) },
  );
  expect(Math.min(seen.repeated, seen.listed)).toBeGreaterThan(10);
});

test('the result is an ordinary scenario: its link replays to the same frames', async () => {
  await fc.assert(
    fc.property(fc.nat(), fc.constantFrom(...CHANGES), (seed, change) => {
      const { scenario, frames } = transfer(randomRun(seed), change);
      const linked = fromCompact(JSON.parse(JSON.stringify(toCompact(scenario))));
      expect(hashes(runScenario(linked.value, frames.length - 1, WITH_PROGRAMS).frames)).toEqual(hashes(frames));
    }),
    { numRuns: sampleSize(40, 10) },
  );
});

test('corresponding frames exist and never go backwards', async () => {
  await fc.assert(
    fc.property(fc.nat(), fc.constantFrom(...CHANGES), (seed, change) => {
      const run = randomRun(seed);
      const result = transfer(run, change);
      const counterparts = run.frames.map(({ number }) => result.counterpartOf(number));
      expect(counterparts).toEqual(counterparts.toSorted((a, b) => a - b));
      expect(counterparts.at(-1)).toBeLessThan(result.frames.length);
    }),
    { numRuns: sampleSize(60, 15) },
  );
});

const WITH_BROKEN_RULE = PRESETS.filter(({ text }) => /^\s+brokenRules:/m.test(text) && !/^\s+regions:|^logs:/m.test(text));

test.each(WITH_BROKEN_RULE.map(({ id, text }) => [id, text]))(
  '%s keeps its commands and loses its violation when the rule is restored',
  (_id, text) => {
    const run = play(text);
    const result = transfer(run, { brokenRules: [], leaseReads: run.scenario.cluster.leaseReads && run.scenario.cluster.checkQuorum });
    expect(result.scenario.acts).toHaveLength(run.scenario.acts.length);
    expect(result.frames.at(-1).violations).toEqual([]);
  },
);

test('a timed command keeps its time', () => {
  const run = steps(['when established: wait', 'after 200ms: crash leader', 'after 700ms: put x = 1 at leader']);
  const { commands, frames } = transfer(run, { preVote: true });
  expect(commands.map(({ frame }) => frames[frame].time)).toEqual(commands.map(({ sourceFrame }) => run.frames[sourceFrame].time));
  expect(commands.map(({ frame }) => frame)).not.toEqual(commands.map(({ sourceFrame }) => sourceFrame));
});

test('the same node wins the first election with the other algorithm', () => {
  const results = [1, 2, 3, 4, 5, 6].map((seed) =>
    transfer(steps(['when established: wait', 'after 300ms: crash leader'], seed), { algorithm: 'paper' }),
  );
  for (const { commands, frames } of results) expect(leaderOf(frames[commands[0].frame - 1]).id).toBe(commands[0].command.node);
  expect(results.some(({ keptLeader }) => keptLeader !== undefined)).toBe(true);
});

test('a changed rule never stages the first election, so switching it back gives the original run', () => {
  const run = play(readFileSync('src/scenario/presets/leader-crash.raft', 'utf8'));
  const broken = transfer(run, { brokenRules: ['M06'] });
  expect(broken.keptLeader).toBeUndefined();
  expect(transfer(broken, { brokenRules: [] }).scenario.cluster).toEqual(run.scenario.cluster);
});

test('a change of timing never stages the first election, and a command that meets a follower says so', () => {
  const results = [1, 2, 3, 4, 5, 6].map((seed) =>
    transfer(steps(['when established: wait', 'after 300ms: crash leader'], seed), { brokenRules: ['M42'] }),
  );
  expect(results.map(({ keptLeader, scenario }) => [keptLeader, scenario.cluster.firstTimeouts])).toEqual(
    results.map(() => [undefined, []]),
  );
  expect(results.some(({ commands }) => commands[0].otherRole?.isLeaderHere === false)).toBe(true);
});

test('a run with regions keeps its hashes', () => {
  const run = play(readFileSync('src/scenario/presets/region-split.raft', 'utf8'));
  expect(hashes(transfer(run, {}).frames)).toEqual(hashes(run.frames));
});
