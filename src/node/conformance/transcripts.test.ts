/** The core answers the transcripts recorded from etcd's library on random schedules, and etcd's own if present, exactly. */
import { describe, expect, test } from 'vitest';
import { Random } from '#raft';
import { EXTERNAL_VARIABLE, externalFolders, recordingFolder, type Transcript, transcriptsIn } from '#recordings';
import { sampleOf } from '#testkit/sample';
import { parseTranscript } from './file.ts';
import type { TranscriptOptions } from './transcripts.ts';
import { answerTranscript, checkTranscript } from './transcripts.ts';

const GENERATED = transcriptsIn(recordingFolder('raft-generated'));
const EXTENDED = transcriptsIn(recordingFolder('raft-extended'));
const OFFICIAL = externalFolders('transcripts').flatMap(transcriptsIn);

function seeded(seed: number): TranscriptOptions {
  const random = new Random(seed);
  return { random: (n) => random.below(n) };
}

const SHORTEST: TranscriptOptions = { random: () => 0 };

test('all 400 recorded transcripts are there', () => {
  expect([GENERATED.length, EXTENDED.length]).toEqual([300, 100]);
});

describe('recorded transcripts', () => defineConformanceTests([...GENERATED, ...EXTENDED]));
describe.skipIf(OFFICIAL.length === 0)(`etcd's own transcripts (${EXTERNAL_VARIABLE})`, () => defineConformanceTests(OFFICIAL));

function defineConformanceTests(all: readonly Transcript[]): void {
  test.each<[string, TranscriptOptions]>([
    ['the longest', { random: (n: number) => n - 1 }],
    ...sampleOf([1, 2, 3], 3).map((seed): [string, TranscriptOptions] => [`random (seed ${seed})`, seeded(seed)]),
  ])('every transcript is answered letter for letter with %s election timeouts', (_, options) => {
    const failures = all.map(({ name, text }) => ({ name, failure: checkTranscript(text, options) }));
    expect(failures.filter(({ failure }) => failure !== undefined)).toEqual([]);
  });

  test('one flipped byte of expected output is found, at exactly its directive', () => {
    // Between 40 and 80 files, evenly spread.
    const sample = all.filter((_, i) => i % Math.floor(all.length / 40) === 0);
    for (const [i, { name, text }] of sample.entries()) {
      const { directives } = parseTranscript(text);
      // A different place in each file, among the directives that answer anything.
      const place = (i * 7) % directives.length;
      const flipped = flipByte(text, place);
      expect({ name, at: checkTranscript(flipped, SHORTEST)?.directive }).toEqual({ name, at: place });
    }
  });

  test('rewriting an unchanged transcript, with the shortest election timeouts, reproduces it byte for byte', () => {
    for (const { name, text } of all) expect({ name, text: answerTranscript(text, SHORTEST) }).toEqual({ name, text });
  });
}

/** Changes the first character of what directive `place` is expected to answer. */
function flipByte(text: string, place: number): string {
  const { directives } = parseTranscript(text);
  const lines = text.split('\n');
  const line = directives[place]?.line ?? 0;
  const rule = lines.indexOf('----', line - 1);
  const flipped = lines.with(rule + 1, String.fromCharCode((lines[rule + 1] ?? '').charCodeAt(0) ^ 1) + (lines[rule + 1] ?? '').slice(1));
  return flipped.join('\n');
}
