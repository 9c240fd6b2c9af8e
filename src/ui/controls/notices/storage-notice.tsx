/** Warnings that settings or work will not be kept. Playing clears the session's notices, but not these. */

import { type ReactNode, useState } from 'react';
import { isEmbedded } from '#page/address.ts';
import { isWritable } from '#page/storage.ts';
import { noticeText } from '#view/text';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { NoticeRow } from './notice-bar.tsx';

/** Returns the code of the notice, or null. An embed stores nothing by design. */
function storageProblem(): string | null {
  if (isEmbedded() || isWritable('local')) return null;
  return isWritable('tab') ? 'settings-not-kept' : 'no-storage';
}

/** Set once the user dismisses the notice. It cannot be stored, and must outlive the component. */
let isDismissed = false;

/** `isBesideRun`: the session's notices are shown too, and one of them may say the same. */
export function StorageNotice({ isBesideRun = false }: { readonly isBesideRun?: boolean }): ReactNode {
  const [code, setCode] = useState(() => (isDismissed ? null : storageProblem()));
  const dismiss = () => {
    isDismissed = true;
    setCode(null);
  };
  const isShownBySession = useSessionState(({ notice }) => isBesideRun && notice?.code === code);
  if (code === null || isShownBySession) return null;
  return <Row code={code} onDismiss={dismiss} />;
}

/** Says that a reload would restore an earlier state of the run. */
export function RunNotKeptNotice(): ReactNode {
  const { store } = useSession();
  const isShown = useSessionState(({ warnsNotKept }) => warnsNotKept);
  return isShown && <Row code="run-not-kept" onDismiss={() => store.setState({ warnsNotKept: false })} />;
}

function Row({ code, onDismiss }: { readonly code: string; readonly onDismiss: () => void }) {
  const { text, wayOn } = noticeText(useText(), code, '');
  return (
    <NoticeRow code={code} onDismiss={onDismiss}>
      <p>
        <strong>{text}</strong> {wayOn}
      </p>
    </NoticeRow>
  );
}
