/** Reads the link of a user's lesson, which needs the reader of scenario files. lesson-link.ts describes its form. */
import { isChallenge } from '../file/lesson-checks.ts';
import { readScenarioFile } from '../file/read.ts';
import { inflate } from '../pack/inflate.ts';
import { type Decoded, problem } from '../problem.ts';
import type { Scenario } from '../scenario.ts';
import { LESSON_PATH, type LinkedLesson } from './lesson-link.ts';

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
