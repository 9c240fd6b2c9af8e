import type { ReactNode } from 'react';
import { currentRoute, LAB, levelOf, uncoverScreen, useRoute } from '#page/route.ts';
import { isRuleName } from '#scenario';
import type { Session } from '#session';
import { Button } from '../controls/button.tsx';
import { useSession, useText } from '../session-context.tsx';
import { storyOf } from '../state/comparison.ts';
import { sessionAt } from '../state/levels.ts';

/** Returns to the screen that a rule covers, if there is one. */
export function UncoverButton(): ReactNode {
  const session = useSession();
  const { top } = useText().screen;
  const below = useRoute().covered?.at(-1);
  if (below === undefined) return null;
  const { slide, chapter, run } = top.backFromRule;
  const labels: Partial<Record<string, string>> = { present: slide, lecture: slide, learn: chapter, lesson: top.backToLesson };
  return (
    <Button kind="strong" data-paper="no" onClick={() => void uncover(session)}>
      {labels[below.screen] ?? run}
    </Button>
  );
}

/** Only the browser's history leads back to a changed rule, so the laboratory says so. */
async function uncover(session: Session): Promise<void> {
  // The rule's address must have its latest command before it is left.
  await session.idle();
  const isChanged = isRuleName(session.scenario().name) && session.store.getState().canUndo && storyOf(session) === undefined;
  uncoverScreen();
  if (!isChanged || currentRoute().screen !== LAB.screen) return;
  const below = sessionAt(levelOf(currentRoute()));
  await below.idle();
  below.store.setState(({ notice }) => ({ notice: notice ?? { code: 'rule-closed', detail: '' } }));
}
