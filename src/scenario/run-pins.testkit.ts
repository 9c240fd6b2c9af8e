/** Addresses and stored progress name a built-in run by its id, so golden/runs.txt pins the run of each id. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import type { Frame } from '#sim';
import type { FileRun } from './file/run.ts';
import { toCompact } from './schema.ts';

const LINES = readFileSync(new URL('golden/runs.txt', import.meta.url), 'utf8').matchAll(/^([^#\s]\S*) (.*)$/gm);

/** By kind and id, such as `lessons/02-election`. */
export const PINS: ReadonlyMap<string, string> = new Map([...LINES].map(([, id, pin]) => [id, pin]));

export const HOW_TO_PIN = 'Pin a new id with `npm run test:unit -- src/scenario/run-pins -u`';

type PlayedFile = Pick<FileRun, 'scenario' | 'steps' | 'start'>;

/** Sorts the keys of an object for `JSON.stringify`. */
export function withSortedKeys(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Describes a run without its texts. `setup` is a digest of the seed, the cluster and the commands, as a link holds them. */
export function pinOf({ scenario, steps, start }: PlayedFile, last: Frame): string {
  const setup = createHash('sha256').update(JSON.stringify(toCompact(scenario), withSortedKeys));
  return [
    `setup=${setup.digest('hex').slice(0, 12)}`,
    `last=${last.number}`,
    `hash=${last.hash.toString(16)}`,
    ...(start === undefined ? [] : [`start=${start}`]),
    `steps=${steps.map(({ frame }) => frame)}`,
  ].join(' ');
}

export function expectPinned(id: string, run: PlayedFile, last: Frame): void {
  expect(PINS.has(id), `${id} has no pin. ${HOW_TO_PIN}`).toBe(true);
  const advice = `The run of ${id} has changed. A changed run needs a new id, because addresses and stored progress name the old one`;
  expect(pinOf(run, last), advice).toBe(PINS.get(id));
}
