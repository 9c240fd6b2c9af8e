/** The editor's address names stored work by its id, so it opens nothing in another browser. */
import type { ReactNode } from 'react';
import { navigate, useRoute } from '#page/route.ts';
import { Button } from '../../controls/button.tsx';

interface WorkElsewhereProps {
  readonly isStored: boolean;
  readonly message: string;
  /** The label of the button that starts new work. */
  readonly startLabel: string;
  /** The editor. */
  readonly children: ReactNode;
}

/** Replaces the editor with an explanation if the address came from outside. New work is not stored until its first edit. */
export function WorkElsewhere({ isStored, message, startLabel, children }: WorkElsewhereProps): ReactNode {
  const {
    screen,
    parameters: { id },
    isChosen,
  } = useRoute();
  if (isStored || isChosen || id === undefined) return children;
  return (
    <>
      <p role="alert">{message}</p>
      <p>
        <Button onClick={() => navigate({ screen, parameters: { id } })}>{startLabel}</Button>
      </p>
    </>
  );
}
