/**
 * Up to 20,000 mutated links and scenario files, the same ones each time: whatever comes in, out comes a scenario within the limits or a
 * problem that people can be told.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { deflateRawSync } from 'node:zlib';
import { beforeAll, expect, test } from 'vitest';
import { Random } from '#raft';
import { sampleSize } from '#testkit/sample';
import { processorMillis } from '#testkit/sim/processor-time';
import { readScenarioFile } from '../file/read.ts';
import { PRESETS, presetHead, presetScenario } from '../presets/library.ts';
import { WITH_PROGRAMS } from '../programs.testkit.ts';
import { presetLinkLengths } from '../sample/link-length.testkit.ts';
import { randomScenario } from '../sample/random.testkit.ts';
import type { Scenario } from '../scenario.ts';
import { fromCompact, toCompact } from '../schema.ts';
import { encodeLink } from './codec.ts';
import { decodeLink } from './decode-link.ts';
import { changedSince, mutated, pick, roots, withAnotherValue } from './hostile.testkit.ts';

const EACH = 2_500;
/** For the mutations whose expected endings are common: the number of inputs, and the count that each ending must exceed. */
const SAMPLE = sampleSize(EACH, 500);
const SAMPLE_FLOOR = sampleSize(20, 4);
/** Milliseconds of one input. Only what is slow again and again counts: the machine has other things to do, too. */
const SLOW = 100;
const AGAIN = 5;

/** A preset's own seed is passed as undefined, under which other tests have already played it. */
const anyPreset = (id: string, seed: number | undefined): Scenario | undefined =>
  presetScenario(id, seed === presetHead(id)?.seed ? undefined : seed, WITH_PROGRAMS);

const SCENARIOS: readonly Scenario[] = [
  ...PRESETS.map(({ id }) => presetScenario(id, undefined, WITH_PROGRAMS) as Scenario),
  ...Array.from({ length: 20 }, (_, i) => randomScenario(i + 1)),
];
const CODES = /^(too-long|unknown-preset|unknown-version|unknown-command|not-readable|cut-off|too-large|wrong-shape|bad-parameter)$/;

let links: readonly string[] = [];
beforeAll(async () => {
  links = await Promise.all(
    SCENARIOS.map((scenario, i) =>
      encodeLink(
        {
          scenario,
          step: i,
          breakpoints: [{ breakpoint: { type: 'when', condition: 'nodes[1].term > 4' }, on: true, once: false }],
          bookmarks: [{ frame: 3, name: 'the crash: 50 %' }],
        },
        i % 2 === 0 ? anyPreset : () => undefined,
      ),
    ),
  );
});

/** Throws what the reader throws; and when it is slow every time. */
async function heldToTime<T>(input: string, read: (input: string) => T | Promise<T>): Promise<T> {
  // By the clock on the wall almost all are quick, and that costs nothing to ask.
  const began = performance.now();
  const first = await read(input);
  if (performance.now() - began <= SLOW) return first;
  const times: number[] = [];
  for (;;) {
    let result: Awaited<T> | undefined;
    const millis = await processorMillis(async () => {
      result = await read(input);
    });
    times.push(millis);
    if (Math.min(...times) <= SLOW) return result as T;
    if (times.length > AGAIN) throw new Error(`${Math.round(Math.min(...times))} ms at best for ${JSON.stringify(input.slice(0, 2_000))}`);
    // The processor time includes the garbage collector's threads, and one collection can outlast several immediate attempts.
    await setTimeout(1_000);
  }
}

async function readLink(fragment: string): Promise<'opened' | 'refused'> {
  const decoded = await heldToTime(fragment, (text) => decodeLink(text, anyPreset));
  if (!decoded.ok) {
    expect(decoded.problem.code).toMatch(CODES);
    // Where it is wrong is said in our words: nothing of the link comes through.
    expect(decoded.problem.detail).toMatch(/^[\w.]*$/);
    return 'refused';
  }
  const { scenario } = decoded.value;
  expect(fromCompact(JSON.parse(JSON.stringify(toCompact(scenario))))).toEqual({ ok: true, value: scenario });
  return 'opened';
}

/** How the inputs end; all that may be is that they are opened or refused. */
async function endings(seed: number, make: (random: Random) => string, inputs = EACH): Promise<Record<'opened' | 'refused', number>> {
  const random = new Random(seed);
  const before = roots();
  const counts = { opened: 0, refused: 0 };
  for (let i = 0; i < inputs; i += 1) counts[await readLink(make(random))] += 1;
  expect(changedSince(before)).toEqual([]);
  return counts;
}

const packed = (text: string) => `#v1/${deflateRawSync(text).toString('base64url')}`;

test('links whose letters were changed', async () => {
  const counts = await endings(1, (random) => mutated(pick(links, random), random));
  // Both ends are met, or this would show nothing.
  expect(Math.min(counts.opened, counts.refused)).toBeGreaterThan(20);
});

test('links whose compressed bytes were changed', async () => {
  const make = (random: Random) => {
    const bytes = deflateRawSync(JSON.stringify(toCompact(pick(SCENARIOS, random))));
    return `#v1/${Buffer.from(mutated(bytes.toString('latin1'), random), 'latin1').toString('base64url')}`;
  };
  expect((await endings(2, make, SAMPLE)).refused).toBeGreaterThan(SAMPLE_FLOOR);
});

test('links whose text was changed before it was compressed', async () => {
  const counts = await endings(3, (random) => packed(mutated(JSON.stringify(toCompact(pick(SCENARIOS, random))), random)));
  expect(Math.min(counts.opened, counts.refused)).toBeGreaterThan(20);
});

test('links in which a value is another', async () => {
  const make = (random: Random) => packed(JSON.stringify(withAnotherValue(toCompact(pick(SCENARIOS, random)), random)));
  const counts = await endings(4, make, SAMPLE);
  expect(Math.min(counts.opened, counts.refused)).toBeGreaterThan(SAMPLE_FLOOR);
});

test('scenario files whose letters were changed', async () => {
  const folder = new URL('../file/examples/', import.meta.url);
  const files = readdirSync(folder).map((name) => readFileSync(new URL(name, folder), 'utf8'));
  expect(files.length).toBeGreaterThan(0);
  const random = new Random(5);
  const before = roots();
  const counts = { opened: 0, refused: 0 };
  for (let i = 0; i < 4 * SAMPLE; i += 1) {
    const read = await heldToTime(mutated(pick(files, random), random), readScenarioFile);
    counts[read.ok ? 'opened' : 'refused'] += 1;
    if (!read.ok) for (const problem of read.problems) expect(problem.line).toBeGreaterThan(0);
  }
  expect(changedSince(before)).toEqual([]);
  expect(Math.min(counts.opened, counts.refused)).toBeGreaterThan(SAMPLE_FLOOR);
});

test('links of presets are short, by name and written out', async () => {
  const { named, packed } = await presetLinkLengths(WITH_PROGRAMS);
  expect(named.largest).toBeLessThan(60);
  expect(packed.median).toBeLessThan(2_000);
  expect(packed.largest).toBeLessThan(8_000);
});

test('a change of what all objects share would be seen', () => {
  const before = roots();
  Object.defineProperty(Object.prototype, 'polluted', { value: 1, configurable: true });
  const seen = changedSince(before);
  Reflect.deleteProperty(Object.prototype, 'polluted');
  expect(seen).toContain('Object 1 polluted value');
  expect(changedSince(before)).toEqual([]);
});
