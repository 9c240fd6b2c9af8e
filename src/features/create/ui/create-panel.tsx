/** Create: the draft that the route names, beside the stage. */

import { type ReactNode, useEffect, useMemo } from 'react';
import { useRoute } from '#page/route.ts';
import { useWords } from '#ui/feature-text.ts';
import { Alert } from '#ui/kit/pages.ts';
import { ScreenAside } from '#ui/kit/screens.ts';
import { CREATE_WORDS } from '../text/index.ts';
import styles from './create.module.css';
import { DraftEditor } from './draft-editor.tsx';
import { drafts, startDraft } from './open-draft.ts';

export function CreatePanel(): ReactNode {
  const { create: words } = useWords(CREATE_WORDS);
  const { parameters, data } = useRoute();
  const { draft = '' } = parameters;
  const source = typeof data === 'string' ? data : undefined;
  useEffect(() => {
    if (source !== undefined) startDraft(source);
  }, [source]);
  const hasDraft = useMemo(() => drafts.read(draft) !== undefined, [draft]);
  if (hasDraft) return <DraftEditor key={draft} id={draft} />;
  return (
    <ScreenAside label={words.label} className={styles.panel} isNarrow>
      {source === undefined && <Alert>{words.noDraft}</Alert>}
    </ScreenAside>
  );
}
