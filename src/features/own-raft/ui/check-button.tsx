/** The button that checks the program in the editor. Only a check judges whether a mistake is fixed. */
import type { ComponentProps, MouseEvent, ReactNode } from 'react';
import type { GivenLogs } from '#sim';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { useSession, useSetup } from '#ui/session-context.tsx';
import { OWN_WORDS } from '../text/index.ts';
import { cancel, check, isPaperVariant, useWorkbench } from './workbench.ts';

/** Returns the logs from which Run and Check start a changed rule, if the user has chosen those on the stage. */
export function useStartLogs(): GivenLogs | undefined {
  const { given } = useSetup();
  return useWorkbench(({ selected, startsFromGiven }) => startsFromGiven && isPaperVariant(selected)) ? given : undefined;
}

/** After a click on Check, the student can go on typing at the cursor. */
function keepFocus(event: MouseEvent): void {
  if (document.activeElement?.matches('[data-code-editor]')) event.preventDefault();
}

/** While Run or Check is at work, a click cancels it. */
export function CheckButton(props: ComponentProps<typeof Button>): ReactNode {
  const session = useSession();
  const text = useWords(OWN_WORDS);
  const isBusy = useWorkbench(({ attempt }) => attempt?.isBusy);
  const start = useStartLogs();
  return <Button {...props} onMouseDown={keepFocus} onClick={() => (isBusy ? cancel() : void check(session, text, start))} />;
}
