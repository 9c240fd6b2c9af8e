/** Buttons that are disabled under the same conditions as menus, the palette and shortcuts. */

import type { ComponentProps, ReactNode } from 'react';
import type { NodeId } from '#raft';
import type { Command } from '#sim';
import { Button } from '../controls/button.tsx';
import { useSession, useText } from '../session-context.tsx';
import { useCanGive, useIsForbidden } from '../state/commands/allowed-commands.ts';
import { useChallengeRule } from '../state/stage-scene.ts';
import { type Action, isEnabled, obstacleTo, runAction } from './action.ts';
import { useActionContext } from './context.ts';
import { perform } from './perform.ts';

type ButtonProps = Omit<ComponentProps<typeof Button>, 'onClick' | 'command'>;

/** `node` replaces the selected node. In a challenge, a node offers only what can be done to it. */
export function ActionButton({ action, node, ...button }: ButtonProps & { readonly action: Action; readonly node?: NodeId }): ReactNode {
  const context = useActionContext(node);
  const isInChallenge = useChallengeRule() !== null;
  const { whyNot } = useText().network.menu;
  const obstacle = obstacleTo(action, context);
  if (isInChallenge && node !== undefined && !isEnabled(action, context)) return null;
  return (
    <Button
      title={obstacle && whyNot[obstacle]}
      {...button}
      disabled={!isEnabled(action, context)}
      onClick={() => runAction(action, context)}
    />
  );
}

/** Gives a command that is in no list of actions. Without a command, the button is disabled. */
export function CommandButton({ command, disabled, ...button }: ButtonProps & { readonly command: Command | undefined }): ReactNode {
  const session = useSession();
  const canGive = useCanGive();
  if (useIsForbidden()(command)) return null;
  return <Button {...button} disabled={disabled || !canGive(command)} onClick={() => command && void perform(session, command)} />;
}
