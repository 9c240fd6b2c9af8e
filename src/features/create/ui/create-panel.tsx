/** Create: the draft that the route names, beside the stage. */
import { type ReactNode, useEffect, useMemo } from 'react';
import { useRoute } from '#page/route.ts';
import { SidePanel } from '#ui/screens/side-panel.tsx';
import styles from './create.module.css';
import { DraftEditor } from './draft-editor.tsx';
import { drafts, startDraft } from './open-draft.ts';
import { useCreateText } from './words.ts';

export function CreatePanel(): ReactNode {
  const { create: words } = useCreateText();
  const { parameters, data } = useRoute();
  const { draft = '' } = parameters;
  const source = typeof data === 'string' ? data : undefined;
  useEffect(() => {
    if (source !== undefined) startDraft(source);
  }, [source]);
  const hasDraft = useMemo(() => drafts.read(draft) !== undefined, [draft]);
  return (
    <SidePanel label={words.label} className={styles.panel}>
      {hasDraft ? <DraftEditor key={draft} id={draft} /> : source === undefined && <p role="alert">{words.noDraft}</p>}
    </SidePanel>
  );
}
