/**
 * The link of a user's own lesson or challenge. It carries the source text, so the reader's page plays it like a built-in one.
 *
 *   #lesson/v1/<payload>                         payload = base64url(deflate-raw(source text))
 *   #lesson/v1/<payload>?run=<payload>&step=90   with a run, such as a solution, packed as in `#v1/<payload>`
 */
import { deflate } from '../pack/deflate.ts';

export const LESSON_PATH = 'lesson/';

export interface LinkedLesson {
  readonly source: string;
  readonly isChallenge: boolean;
}

/** Returns the fragment, including `#`, that opens a lesson or a challenge at its beginning. */
export async function encodeLessonLink(source: string): Promise<string> {
  return `#${LESSON_PATH}v1/${await deflate(source)}`;
}
