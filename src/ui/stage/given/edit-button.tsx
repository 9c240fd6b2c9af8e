/** The way from a run to the editor: "Edit these logs", and after "Show me" the way back. */

import { type ReactNode, useState } from 'react';
import { Explainer, logsOfFrame, type NoLogsReason } from '#scenario';
import { Button, TextButton } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useWords } from '../../feature-text.ts';
import { useSession, useSetup } from '../../session-context.tsx';
import styles from './editor.module.css';
import { lastDemonstration, openEditor, scenarioWithLogs } from './open-logs.ts';
import { LOGS_EDITOR_WORDS } from './text/index.ts';

/** Paths in a square of 20. */
const ICONS = { back: 'M16 10H4M9 5l-5 5 5 5', edit: 'm4 16 .8-3.6L13.5 3.7l2.8 2.8L7.6 15.2zM11.5 5.7l2.8 2.8' };

export function EditLogsButton({ hasLabel }: { readonly hasLabel: boolean }): ReactNode {
  const session = useSession();
  const setup = useSetup();
  const words = useWords(LOGS_EDITOR_WORDS).logsEditor;
  const [refusal, setRefusal] = useState<NoLogsReason>();
  const edit = (): void => {
    session.pause();
    const state = logsOfFrame(session.frame(session.store.getState().cursor), setup.given);
    const reason = state.ok ? (setup.learners > 0 ? 'members' : undefined) : state.reason;
    setRefusal(reason);
    if (state.ok && reason === undefined) void openEditor(session, scenarioWithLogs(session.scenario(), state.logs, words));
  };
  return (
    <span className={styles.opener} data-paper="no" data-edits>
      <TextButton data-low="" aria-label={words.edit} title={words.edit} onClick={edit} onBlur={() => setRefusal(undefined)}>
        <Icon path={ICONS.edit} size={16} />
        {hasLabel && words.edit}
      </TextButton>
      {refusal !== undefined && <span role="alert">{new Explainer([], words.language).noLogs(refusal)}</span>}
    </span>
  );
}

/** Renders nothing unless the editor has started this run as a demonstration. */
export function BackToEditorButton(): ReactNode {
  const session = useSession();
  const words = useWords(LOGS_EDITOR_WORDS).logsEditor;
  const { cluster, from } = lastDemonstration.useValue();
  if (cluster !== useSetup() || from === undefined) return null;
  return (
    <span className={styles.entry} data-paper="no" data-edits>
      <Button label={words.back} onClick={() => void openEditor(session, from)}>
        <Icon path={ICONS.back} size={16} />
        <span>{words.back}</span>
      </Button>
    </span>
  );
}
