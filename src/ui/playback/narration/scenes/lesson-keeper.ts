import type { Destination } from '#page/route.ts';
import type { Session } from '#session';
import { partOf } from '../../../controls/loading/lazy.ts';
import type * as Keeper from './keep-lesson.ts';

const KEEPER = partOf(() => import('./keep-lesson.ts'));

/** Pauses the run, and calls `keep` with the code that stores lessons. A notice says if that code cannot be fetched. */
export async function withLessonKeeper(
  session: Session,
  keep: (keeper: typeof Keeper) => Promise<Destination | undefined>,
): Promise<Destination | undefined> {
  session.pause();
  try {
    return await keep(await KEEPER.fetchOrFail());
  } catch {
    session.store.setState({ notice: { code: 'not-fetched', detail: '' } });
    return undefined;
  }
}
