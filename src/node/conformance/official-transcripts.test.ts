/** Replays etcd's own transcripts, which are optional external data. Each file has its own test, so that a failure names it. */
import { describe, expect, test } from 'vitest';
import { EXTERNAL_VARIABLE, externalFolders, transcriptsIn } from '#recordings';
import { parseTranscript } from './file.ts';
import { checkTranscript } from './transcripts.ts';

const OFFICIAL = externalFolders('transcripts').flatMap(transcriptsIn);

describe.skipIf(OFFICIAL.length === 0)(`etcd's own transcripts (${EXTERNAL_VARIABLE})`, () => {
  test('all 41 are there, with 743 directives', () => {
    expect(OFFICIAL).toHaveLength(41);
    expect(OFFICIAL.flatMap(({ text }) => parseTranscript(text).directives)).toHaveLength(743);
  });

  test.each(OFFICIAL)('the core answers $name letter for letter', ({ text }) => {
    expect(checkTranscript(text, { random: () => 0 })).toBeUndefined();
  });
});
