/** Buttons that are disabled under the same conditions as menus, the palette and shortcuts. */
import type { ComponentProps, ReactNode } from 'react';
import type { NodeId } from '#raft';
import type { Command } from '#sim';
import { Button } from '../controls/button.tsx';
import { useSession } from '../session-context.tsx';
import { useCanGive } from '../state/allowed-commands.ts';
import { type Action, isEnabled, runAction } from './action.ts';
import { useActionContext } from './context.ts';
import { perform } from './perform.ts';

type ButtonProps = Omit<ComponentProps<typeof Button>, 'onClick' | 'command'>;

/** `node` replaces the selected node. */
export function ActionButton({ action, node, ...button }: ButtonProps & { readonly action: Action; readonly node?: NodeId }): ReactNode {
  const context = useActionContext(node);
  return <Button {...button} disabled={!isEnabled(action, context)} onClick={() => runAction(action, context)} />;
}

/** Gives a command that is in no list of actions. Without a command, the button is disabled. */
export function CommandButton({ command, disabled, ...button }: ButtonProps & { readonly command: Command | undefined }): ReactNode {
  const session = useSession();
  const canGive = useCanGive();
  return <Button {...button} disabled={disabled || !canGive(command)} onClick={() => command && void perform(session, command)} />;
}
