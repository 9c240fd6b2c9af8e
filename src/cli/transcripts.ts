/**
 * Runs conformance transcripts: `npm run transcripts -- [--rewrite] [PATH…]`
 *
 * Every .txt file that is given, or found below a given folder, is run; without a path all that are shared: those of Raft and those of etcd.
 * `--rewrite` writes our own answers into the files (those of Raft alone).
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
// The runner of transcripts is for tests only, so it is no part of the floor's public face.
import { checkSession, isLeftOut, isSession } from '#features/etcd/core/conformance/session.ts';
import { checkStory, isStory } from '#features/etcd/core/conformance/story.ts';
import type { TranscriptFailure } from '#node/conformance';
import { answerTranscript, checkTranscript } from '#node/conformance';
import { filesAt } from './files-at.ts';

const args = process.argv.slice(2);
const rewrite = args.includes('--rewrite');
const SHARED = ['../shared/raft/transcripts', '../shared/etcd/transcripts'];
const given = args.filter((arg) => arg !== '--rewrite');
const paths = given.length > 0 ? given : SHARED.filter((path) => existsSync(path));
if (paths.length === 0 || (rewrite && given.length === 0)) {
  console.error(`usage: npm run transcripts -- [--rewrite] [PATH…] (without a path: ${SHARED.join(', ')})`);
  process.exit(2);
}

/** No transcript depends on the election jitter. */
const options = { random: () => 0 };
const files = paths.flatMap((path) => filesAt(path, '.txt'));
if (files.length === 0) {
  console.error('no .txt files there');
  process.exit(2);
}
let failed = 0;
let skipped = 0;
for (const file of files) {
  if (isLeftOut(readFileSync(file, 'utf8'))) {
    console.log(`${file}: left out on purpose`);
    skipped++;
  } else if (!run(file)) failed++;
}
console.log(`${files.length - failed - skipped} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`);
process.exit(failed > 0 ? 1 : 0);

function run(file: string): boolean {
  const text = readFileSync(file, 'utf8');
  try {
    if (rewrite) {
      writeFileSync(file, answerTranscript(text, options));
      return true;
    }
    const failure = check(text);
    if (failure !== undefined) console.log(describeFailure(file, failure));
    return failure === undefined;
  } catch (error) {
    console.log(`${file}: ${error instanceof Error ? error.message : String(error)}`);
    return false;
  }
}

/** What kind of transcript a file is, its commands tell. */
function check(text: string): Pick<TranscriptFailure, 'line' | 'command' | 'expected' | 'actual'> | undefined {
  if (isSession(text)) return checkSession(text);
  return isStory(text) ? checkStory(text) : checkTranscript(text, options);
}

/** The first line that differs, with a little of what stands around it. */
function describeFailure(file: string, failure: NonNullable<ReturnType<typeof check>>): string {
  const expected = failure.expected.split('\n');
  const actual = failure.actual.split('\n');
  let same = 0;
  while (expected[same] === actual[same]) same++;
  const before = expected.slice(Math.max(0, same - 3), same).map((line) => `    ${line}`);
  const wanted = expected.slice(same, same + 4).map((line) => `  - ${line}`);
  const got = actual.slice(same, same + 4).map((line) => `  + ${line}`);
  return [`${file}:${failure.line}: ${failure.command} (- expected, + ours)`, ...before, ...wanted, ...got].join('\n');
}
