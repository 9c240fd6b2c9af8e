/** Runs conformance transcripts against our Raft core, whose output must match the expected text exactly. */

import { TranscriptCluster } from './cluster.ts';
import { answerInteraction } from './commands.ts';
import type { Directive, TranscriptFile } from './file.ts';
import { parseTranscript, rewriteTranscript } from './file.ts';
import { answerQuorum, confChangeAnswerer } from './maths.ts';
import { TranscriptOutput } from './output.ts';

/** The first directive of a file whose output differs from the expected one. */
export interface TranscriptFailure {
  /** The directive's index in the file, starting at 0. */
  readonly directive: number;
  /** The line number of its command, starting at 1. */
  readonly line: number;
  readonly command: string;
  readonly expected: string;
  readonly actual: string;
}

export interface TranscriptOptions {
  /** Returns the election jitter, a whole number in [0, n). No transcript depends on it. */
  readonly random: (n: number) => number;
}

const CONF_CHANGE_COMMANDS: readonly string[] = ['simple', 'enter-joint', 'leave-joint'];
const QUORUM_COMMANDS: readonly string[] = ['committed', 'vote'];

/** Runs a transcript and returns its first failure, or undefined if every directive passes. */
export function checkTranscript(text: string, options: TranscriptOptions): TranscriptFailure | undefined {
  const file = parseTranscript(text);
  const answer = answererOf(file, options);
  for (const [i, directive] of file.directives.entries()) {
    const actual = answerOrError(answer, directive);
    if (actual === directive.expected) continue;
    return { directive: i, line: directive.line, command: directive.command, expected: directive.expected, actual };
  }
  return undefined;
}

/** Returns the transcript with our core's output in place of the expected output. */
export function answerTranscript(text: string, options: TranscriptOptions): string {
  const file = parseTranscript(text);
  const answer = answererOf(file, options);
  return rewriteTranscript(
    file,
    file.directives.map((directive) => withFinalNewline(answer(directive))),
  );
}

/** Chooses the interpreter for a transcript from the commands that it uses. */
function answererOf(file: TranscriptFile, options: TranscriptOptions): (directive: Directive) => string {
  const commands = file.directives.map((directive) => directive.command);
  if (commands.some((command) => CONF_CHANGE_COMMANDS.includes(command))) return confChangeAnswerer();
  if (commands.some((command) => QUORUM_COMMANDS.includes(command))) return answerQuorum;
  const cluster = new TranscriptCluster(new TranscriptOutput(), options.random);
  return (directive) => answerInteraction(cluster, directive);
}

/** Runs a directive. If it throws, the error becomes the output, so the check fails at this directive. */
function answerOrError(answer: (directive: Directive) => string, directive: Directive): string {
  try {
    return withFinalNewline(answer(directive));
  } catch (error) {
    return `FATAL ${error instanceof Error ? error.message : String(error)}\n`;
  }
}

function withFinalNewline(text: string): string {
  return text === '' || text.endsWith('\n') ? text : `${text}\n`;
}
