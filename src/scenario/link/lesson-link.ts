/**
 * The link of a user's own lesson or challenge. It carries the source text, so the reader's page plays it like a built-in one.
 *
 *   #lesson/v1/<payload>                         payload = base64url(deflate-raw(source text))
 *   #lesson/v1/<payload>?run=<payload>&step=90   with a run, such as a solution, packed as in `#v1/<payload>`
 */
import { isChallenge } from '../file/lesson-checks.ts';
import { readScenarioFile } from '../file/read.ts';
import { deflate, inflate } from '../pack/deflate.ts';
import { type Decoded, problem } from '../problem.ts';
import type { Scenario } from '../scenario.ts';

export const LESSON_PATH = 'lesson/';

export interface LinkedLesson {
  readonly source: string;
  readonly isChallenge: boolean;
}

/** Returns the fragment, including `#`, that opens a lesson or a challenge at its beginning. */
export async function encodeLessonLink(source: string): Promise<string> {
  return `#${LESSON_PATH}v1/${await deflate(source)}`;
}

/** Reads the part of a fragment between `#` and `?`. `scenario` is the lesson's cluster without commands. */
export function decodeLessonPath(path: string, maxBytes: number): Decoded<{ readonly lesson: LinkedLesson; readonly scenario: Scenario }> {
  const [, version, payload = ''] = /^v(\d{1,4})\/(.*)$/s.exec(path.slice(LESSON_PATH.length)) ?? [];
  if (version !== undefined && version !== '1') return problem('unknown-version');
  if (payload === '') return problem('cut-off');
  const source = inflate(payload, maxBytes);
  if (!source.ok) return source;
  const read = readScenarioFile(source.value);
  if (!read.ok) return problem('wrong-shape', `lesson:${read.problems[0]?.line}`);
  const { title, seed, cluster } = read.file;
  const lesson = { source: source.value, isChallenge: isChallenge(read.file) };
  return { ok: true, value: { lesson, scenario: { version: 1, name: title, seed, cluster, acts: [] } } };
}
