/** Moving through the scenes of a rule. Past either end lies the slide that the rule covers. */

import { currentRoute, uncoverScreen } from '#page/route.ts';
import type { Session } from '#session';
import { leaveStory } from '#ui/kit/rules.ts';
import { turnStory } from '#ui/kit/run.ts';
import { storyOf } from '#ui/kit/stage.tsx';
import { SCENES, type SceneNavigator } from './show.ts';

export function coversSlide(): boolean {
  return currentRoute().covered?.screen === 'present';
}

async function turn(session: Session, direction: 1 | -1): Promise<void> {
  const story = storyOf(session);
  if ((await turnStory(session, direction)) || !coversSlide()) return;
  if (story?.rule !== undefined) leaveStory(story.rule, direction);
  uncoverScreen();
}

export const STORY: SceneNavigator = {
  ...SCENES,
  next: (session) => turn(session, 1),
  previous: (session) => turn(session, -1),
  first: async (session) => storyOf(session)?.comparison.showStart(),
  last: async (session) => void (await storyOf(session)?.comparison.showOutcome()),
};
