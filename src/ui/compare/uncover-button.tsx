import type { ReactNode } from 'react';
import { uncoverScreen, useRoute } from '#page/route.ts';
import type { Session } from '#session';
import { Button } from '../controls/button.tsx';
import { useSession, useText } from '../session-context.tsx';
import { noteClosedWork } from './closed-work.ts';

/** Returns to the screen that a rule covers, if there is one. */
export function UncoverButton(): ReactNode {
  const session = useSession();
  const { top } = useText().screen;
  const below = useRoute().covered;
  if (below === undefined) return null;
  const { slide, chapter, run } = top.backFromRule;
  const labels: Partial<Record<string, string>> = { present: slide, lecture: slide, learn: chapter, lesson: top.backToLesson };
  return (
    <Button kind="strong" data-paper="no" onClick={() => void uncover(session)}>
      {labels[below.screen] ?? run}
    </Button>
  );
}

async function uncover(session: Session): Promise<void> {
  // The rule's address must have its latest command before it is left.
  await session.idle();
  uncoverScreen();
  await noteClosedWork(session);
}
