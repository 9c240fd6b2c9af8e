/** Performs the remedy of an outcome, as one undo step. */
import type { ReactNode } from 'react';
import type { RemedyButton as Remedy } from '#view/step';
import { Button } from '../../../controls/button.tsx';
import { useSession } from '../../../session-context.tsx';
import { giveCommand, useCanGive } from '../../../state/commands/allowed-commands.ts';
import { doAct } from '../acts.ts';

export function RemedyButton({ remedy: { label, commands } }: { readonly remedy: Remedy }): ReactNode {
  const session = useSession();
  const canGive = useCanGive();
  const perform = (): void => {
    if (commands === 'write') return doAct(session, 'write');
    const [first, ...others] = commands;
    if (first !== undefined) void giveCommand(session, first, ...others);
  };
  if (commands !== 'write' && !commands.every(canGive)) return null;
  return (
    <Button kind="strong" data-moves-run="play" data-remedy="" onClick={perform}>
      {label}
    </Button>
  );
}
