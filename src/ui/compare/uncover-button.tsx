import type { ReactNode } from 'react';
import { uncoverScreen, useRoute } from '#page/route.ts';
import { Button } from '../controls/button.tsx';
import { useSession, useText } from '../session-context.tsx';

/** Returns to the screen that a rule covers, if there is one. */
export function UncoverButton(): ReactNode {
  const session = useSession();
  const { top } = useText().screen;
  const below = useRoute().covered?.at(-1);
  if (below === undefined) return null;
  const { slide, chapter, run } = top.backFromRule;
  const labels: Partial<Record<string, string>> = { present: slide, lecture: slide, learn: chapter, lesson: top.backToLesson };
  // The rule's address must have its latest command before it is left.
  const close = (): Promise<void> => session.idle().then(uncoverScreen);
  return (
    <Button kind="strong" data-paper="no" onClick={() => void close()}>
      {labels[below.screen] ?? run}
    </Button>
  );
}
