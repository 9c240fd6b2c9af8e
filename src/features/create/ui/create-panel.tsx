/** Create: the panel beside the stage in which a lecturer writes a lesson. It shows the start screen or one draft. */

import { useEffect, useMemo, useRef } from 'react';
import { useCreating } from '#ui/state/creating.ts';
import styles from './create.module.css';
import { DraftEditor } from './draft-editor.tsx';
import { drafts, startDraft } from './open-draft.ts';
import { StartScreen } from './start-screen.tsx';
import { useCreateText } from './words.ts';

export function CreatePanel() {
  const draft = useCreating().draft ?? '';
  const { source } = useCreating();
  useEffect(() => void (source !== undefined && startDraft(source)), [source]);
  const { create: words } = useCreateText();
  const hasDraft = useMemo(() => drafts.read(draft) !== undefined, [draft]);
  const panel = useRef<HTMLElement>(null);
  // On a phone the panel is below the stage.
  useEffect(() => void panel.current?.scrollIntoView({ block: 'nearest' }), []);
  return (
    <aside ref={panel} className={styles.panel} aria-label={words.label} data-editing={hasDraft} data-paper="no">
      {hasDraft ? <DraftEditor key={draft} id={draft} /> : <StartScreen />}
    </aside>
  );
}
