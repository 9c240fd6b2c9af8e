/** Performs the remedy of an outcome, as one undo step. */
import type { ReactNode } from 'react';
import type { RemedyButton as Remedy } from '#view/step';
import { Button } from '../../../controls/button.tsx';
import { useSession } from '../../../session-context.tsx';
import { giveCommand, useCanGive } from '../../../state/allowed-commands.ts';
import { isPresenting } from '../../../state/presenting.ts';
import { doAct } from '../acts.ts';

/** Playback continues to show the effect, unless the user steps by hand or presents. */
export function RemedyButton({ remedy: { label, commands } }: { readonly remedy: Remedy }): ReactNode {
  const session = useSession();
  const canGive = useCanGive();
  const perform = async (): Promise<void> => {
    if (commands === 'write') return doAct(session, 'write', !isPresenting());
    const [first, ...others] = commands;
    const isGiven = first !== undefined && (await giveCommand(session, first, ...others));
    if (isGiven && !session.store.getState().isStepping && !isPresenting()) session.play();
  };
  if (commands !== 'write' && !commands.every(canGive)) return null;
  return (
    <Button kind="strong" data-moves-run="play" data-remedy="" onClick={() => void perform()}>
      {label}
    </Button>
  );
}
