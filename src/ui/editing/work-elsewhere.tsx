/** The editor's address names stored work by its id, so it opens nothing in another browser. */
import type { ReactNode } from 'react';
import { navigate, useRoute } from '#page/route.ts';
import { Button } from '../controls/button.tsx';

interface WorkElsewhereProps {
  readonly isStored: boolean;
  readonly words: { readonly message: string; readonly startNew: string };
  /** The editor. */
  readonly children: ReactNode;
}

/** Replaces the editor with an explanation if the address came from outside. New work is not stored until its first edit. */
export function WorkElsewhere({ isStored, words, children }: WorkElsewhereProps): ReactNode {
  const {
    screen,
    parameters: { id },
    isChosen,
  } = useRoute();
  if (isStored || isChosen || id === undefined) return children;
  return (
    <>
      <p role="alert">{words.message}</p>
      <p>
        <Button onClick={() => navigate({ screen, parameters: { id } })}>{words.startNew}</Button>
      </p>
    </>
  );
}
