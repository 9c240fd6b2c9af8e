/** The one way from a run to a lesson. The code that does the work includes Compare, so it is fetched when it is first needed. */
import type { Catalogue } from '#view/text';
import { partOf } from '../../../controls/loading/lazy.ts';

export interface MadeLesson {
  readonly source: string;
  /** The run has more scenes than a lesson can hold, so the lesson ends early. */
  readonly isCut: boolean;
}

export interface NoLesson {
  readonly problem: 'no-run' | 'challenge' | 'lesson-error' | 'too-large' | 'not-played' | 'not-fetched';
}

const WRITER = partOf(() => import('./lesson-writer.ts'));

/** Returns the text of a lesson that shows what the link opens, or the reason why there is none. The user's run stays as it is. */
export async function lessonOfLink(link: string, text: Catalogue): Promise<MadeLesson | NoLesson> {
  const writer = await WRITER.fetchOrFail().catch(() => undefined);
  if (writer === undefined) return { problem: 'not-fetched' };
  return writer.writeLesson(link, text).catch(() => ({ problem: navigator.onLine === false ? 'not-fetched' : 'not-played' }));
}
