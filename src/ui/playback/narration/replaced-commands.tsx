/** Names or counts the later commands that the latest command has replaced, and offers Undo. */
import type { ReactNode } from 'react';
import { commandLabel } from '#view/step';
import { runAction } from '../../actions/action.ts';
import { actionContext } from '../../actions/context.ts';
import { TIME_ACTIONS } from '../../actions/time-actions.ts';
import { TextButton } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import styles from './replaced-commands.module.css';

/** A command without a short name is described by a whole sentence, for which the notice has no room. */
const MAX_NAME_LENGTH = 36;

export function ReplacedCommands({ className = '' }: { readonly className?: string | undefined }): ReactNode {
  const session = useSession();
  const text = useText();
  const { notices, screen, commands } = text;
  const count = useSessionState(({ replacedCommands }) => replacedCommands);
  const only = useSessionState(({ firstReplaced }) => (count === 1 ? firstReplaced : undefined));
  const name = only && commandLabel(text, only.command, only.frame, only.previous, session.setup());
  const dismiss = (): void => session.store.setState({ replacedCommands: 0 });
  return (
    <div className={`${styles.notice} ${className}`} role="alert" data-part="replaced-commands" data-paper="no">
      <span>
        {name === undefined || name.length > MAX_NAME_LENGTH ? notices['commands-replaced'].text(`${count}`) : commands.replaced(name)}{' '}
        <TextButton data-low="" onClick={() => runAction(TIME_ACTIONS.undo, actionContext(session))}>
          {notices['commands-replaced'].wayOn}
        </TextButton>
      </span>
      <TextButton data-low="" aria-label={screen.dismiss} title={screen.dismiss} onClick={dismiss}>
        <Icon name="close" size={14} />
      </TextButton>
    </div>
  );
}
