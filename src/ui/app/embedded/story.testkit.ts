/** Opens a figure's story in a test session. The test must have called `withoutBrowser`. */
import '#testkit/page-features';
import { openTestSession } from '#testkit/session/session';
import { EN } from '#view/text';
import { comparisonFor } from '../../compare/controller.ts';
import { followStory, story, whenStoryIsKnown } from './story.ts';
import { confineReader } from './story-moves.ts';

export async function openFigure(fragment, chosen = {}) {
  const { session, pass } = await openTestSession({ fragment });
  const outcomes = [];
  followStory(session, chosen, ({ end }) => outcomes.push(end));
  confineReader(session);
  if (session.store.getState().versus !== null) await comparisonFor(session, EN);
  const known = async () => {
    await session.idle();
    await whenStoryIsKnown(session);
    return story.get(session);
  };
  await known();
  return { session, pass, known, outcomes, cursor: () => session.store.getState().cursor };
}
