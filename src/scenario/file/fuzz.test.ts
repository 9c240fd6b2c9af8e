/** Seeded fuzzing of scenario files: mutations of every file that the product ships. FUZZ_RUNS and FUZZ_SEED make a longer or another run. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fetchProgram } from '#programs';
import { fileProblemText } from '#view/export';
import { EN } from '#view/text';
import { loadRunOptions, playScenarioFile, readLooseFile, readScenarioFile } from '../index.ts';

const RUNS = Number(process.env.FUZZ_RUNS ?? 600);
const SEED = Number(process.env.FUZZ_SEED ?? process.env.FLOTILLA_SEED ?? 1);
/** Playing a file costs about this many times as much as reading it. */
const PLAY_COST = 15;

const FILES = readdirSync('src/scenario', { recursive: true, encoding: 'utf8' })
  .filter((path) => path.endsWith('.raft'))
  .sort()
  .map((path) => readFileSync(join('src/scenario', path), 'utf8').split(/(\s+)/));
const WORDS = [...new Set(FILES.flat().filter((word) => /^[!-~]+$/.test(word)))];
const SIGNS = [...'"\'“”‘’\\#:：=＝|()[]-<>\t\n\r\0\u200d\u202e\ud800', '\n  ', '', 'constructor', '__proto__'];
const NUMBERS = ['0', '1', '2', '3', '9', '-1', '1.5', '50', '51', '4294967296', '1e9', '0ms', '1us', '99999999999999999999'];

const replacement = fc.oneof(
  fc.constantFrom(...WORDS),
  fc.constantFrom(...SIGNS),
  fc.constantFrom(...NUMBERS),
  fc.string({ unit: 'binary', maxLength: 2 }),
  fc.constantFrom(...SIGNS, 'not ', 'next(').map((sign) => sign.repeat(2_000)),
);
const position = fc.noBias(fc.nat());
const file = fc.noBias(fc.nat(FILES.length - 1)).map((index) => FILES[index] ?? []);

test('any text is read, or refused with a position and a sentence', async () => {
  const edits = fc.array(fc.tuple(position, replacement, fc.boolean()), { minLength: 1, maxLength: 6 });
  const property = fc.property(file, edits, (words, changes) => {
    const text = changes.reduce((all, [at, added, replaces]) => all.toSpliced(at % all.length, Number(replaces), added), words).join('');
    const read = readLooseFile(text);
    const problems = read.ok ? [] : read.problems;
    expect(read.ok || problems.length > 0).toBe(true);
    for (const problem of problems) {
      expect(problem.line >= 1 && problem.line <= text.split(/\r\n|\r|\n/).length && problem.column >= 1).toBe(true);
      expect(fileProblemText(EN, problem)).toMatch(/^(?!.*(?:undefined|NaN|\[object)).+/s);
    }
  });
  await fc.assert(property, { seed: SEED, numRuns: RUNS });
}, 600_000);

test('a file with other numbers is refused or starts to play, without an exception', async () => {
  let played = 0;
  const edits = fc.array(fc.tuple(position, fc.constantFrom(...NUMBERS.slice(0, 5))), { minLength: 1, maxLength: 3 });
  const property = fc.property(file, edits, async (words, changes) => {
    const places = words.flatMap((word, at) => (/^\d/.test(word) ? [at] : []));
    const changed = [...words];
    for (const [at, number] of changes) {
      const place = places[at % places.length] ?? 0;
      changed[place] = words[place]?.replace(/^\d+/, number) ?? '';
    }
    const read = readScenarioFile(changed.join(''));
    if (!read.ok) return;
    played += 1;
    const pieces = playScenarioFile(read.file, await loadRunOptions(read.file, fetchProgram));
    // A step that waits in vain takes 20,000 events, so only the first pieces are played.
    for (let count = 0; count < 2 && !pieces.next().done; count += 1);
  });
  await fc.assert(property, { seed: SEED, numRuns: Math.ceil(RUNS / PLAY_COST) });
  expect(played).toBeGreaterThan(RUNS / PLAY_COST / 2);
}, 600_000);
