/** The editor's address names stored work by its id, so it opens nothing in another browser. */
import type { ReactNode } from 'react';
import { navigate, useRoute } from '#page/route.ts';
import { Button } from '../../controls/button.tsx';
import { Alert } from '../../controls/screens/section.tsx';

/** True if the address came from outside and names no stored work. New work is not stored until its first edit. */
export function useIsElsewhere(isStored: boolean): boolean {
  const { parameters, isChosen } = useRoute();
  return !isStored && !isChosen && parameters.id !== undefined;
}

/** Takes the place of the editor. `startNew` is the label of the button that starts new work. */
export function WorkElsewhere({ message, startNew }: Readonly<Record<'message' | 'startNew', string>>): ReactNode {
  const { screen, parameters } = useRoute();
  const { id = '' } = parameters;
  return (
    <div>
      <Alert>{message}</Alert>
      <Button onClick={() => navigate({ screen, parameters: { id } })}>{startNew}</Button>
    </div>
  );
}
