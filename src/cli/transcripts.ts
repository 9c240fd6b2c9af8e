/** `flotilla transcripts`: runs conformance transcripts of etcd's Raft library and of etcd. */
import { writeFileSync } from 'node:fs';
import { checkSession, isLeftOut, isSession } from '#features/etcd/core/conformance/session.ts';
import { checkStory, isStory } from '#features/etcd/core/conformance/story.ts';
import type { TranscriptFailure } from '#node/conformance';
import { answerTranscript, checkTranscript } from '#node/conformance';
import { type CommandSpec, JSON_OPTION, messageOf, runCommand, UsageError } from './command.ts';
import type { Subcommand } from './main.ts';
import { findFiles, textOf, type WantedFile } from './text-files.ts';

const TRANSCRIPTS = {
  name: 'transcripts',
  summary: "Runs conformance transcripts and compares the output with etcd's.",
  forms: ['[options] PATH…'],
  options: {
    rewrite: { type: 'boolean', about: "replaces the expected output in the given Raft transcripts with Flotilla's" },
    json: JSON_OPTION,
  },
  details: () => `A folder stands for all .txt files below it. The package contains no transcripts; in a checkout,
the recorded ones are run if no path is given.`,
  exitCodes: { 0: 'every transcript matches', 1: 'a transcript differs or cannot be run' },
} as const satisfies CommandSpec;

const TRANSCRIPT_BYTES = 67_108_864;

/** No transcript depends on the election jitter. */
const options = { random: () => 0 };

interface TranscriptResult {
  readonly path: string;
  readonly status: 'passed' | 'failed' | 'skipped';
  /** Why the transcript failed or was skipped. */
  readonly message?: string;
}

export const COMMAND: Subcommand = {
  spec: TRANSCRIPTS,
  run: (args, terminal, { defaultTranscripts }) =>
    runCommand(TRANSCRIPTS, args, terminal, async ({ values, positionals }) => {
      const paths = positionals.length > 0 || values.rewrite ? positionals : (defaultTranscripts?.() ?? []);
      if (paths.length === 0) throw new UsageError('There is nothing to run. Give the path of a transcript or of a folder of transcripts.');
      const { wanted: files } = await findFiles(paths, { names: /\.txt$/i, noun: 'a transcript' });
      if (files.length === 0) throw new UsageError(`There is no .txt file in ${paths.join(', ')}.`);
      const transcripts: TranscriptResult[] = [];
      for (const file of files) {
        terminal.progress?.(`${transcripts.length + 1} of ${files.length}: ${file.path}`);
        const result = await run(file, values.rewrite);
        if (!values.json && result.message !== undefined) terminal.say(result.message);
        transcripts.push(result);
      }
      const count = (status: TranscriptResult['status']) => transcripts.filter((result) => result.status === status).length;
      const [passed, failed, skipped] = [count('passed'), count('failed'), count('skipped')];
      if (values.json) terminal.say(JSON.stringify({ passed, failed, skipped, transcripts }));
      else terminal.say(`${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`);
      return failed > 0 ? 1 : 0;
    }),
};

async function run(file: WantedFile, rewrite: boolean): Promise<TranscriptResult> {
  const { path } = file;
  const content = await textOf(file, TRANSCRIPT_BYTES);
  if ('error' in content) return { path, status: 'failed', message: content.error };
  const { text } = content;
  try {
    if (isLeftOut(text)) return { path, status: 'skipped', message: `${path}: left out on purpose` };
    if (!/^----\r?$/m.test(text)) throw new Error('not a transcript: no command is followed by a "----" line');
    if (rewrite && 'isCompressed' in file && file.isCompressed) throw new Error('a compressed transcript cannot be rewritten');
    if (rewrite) writeFileSync(path, answerTranscript(text, options));
    const failure = rewrite ? undefined : check(text);
    return failure === undefined ? { path, status: 'passed' } : { path, status: 'failed', message: describeFailure(path, failure) };
  } catch (error) {
    return { path, status: 'failed', message: `${path}: ${messageOf(error)}` };
  }
}

/** Returns the first mismatch of a transcript, if any. Its commands determine its kind. */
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
