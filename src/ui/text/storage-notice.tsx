/** Says that settings will not be kept. Unlike the session's notices, which playing clears, it stays until it is dismissed. */

import { create } from 'zustand';
import { isEmbedded } from '#page/address.ts';
import { attemptNow } from '#session';
import { noticeText } from '#view/text';
import { MayWait } from '../loading/not-loaded.tsx';
import { useSessionState, useText } from '../session-context.tsx';
import { NoticeRow } from './notice-bar.tsx';

function isWritable(storage: () => Storage): boolean {
  const key = 'flotilla/probe';
  const write = () => {
    storage().setItem(key, 'yes');
    storage().removeItem(key);
    return true;
  };
  return attemptNow(write) === true;
}

/** Returns the code of the notice, or null. An embed stores nothing by design. */
function storageProblem(): string | null {
  if (attemptNow(isEmbedded) !== false || isWritable(() => localStorage)) return null;
  return isWritable(() => sessionStorage) ? 'settings-not-kept' : 'no-storage';
}

const useProblem = create(storageProblem);

export function StorageNotice() {
  const code = useProblem();
  const isShownBySession = useSessionState(({ notice }) => notice?.code === code);
  if (code === null || isShownBySession) return null;
  return (
    <MayWait>
      <Row code={code} />
    </MayWait>
  );
}

function Row({ code }: { readonly code: string }) {
  const { text, wayOn } = noticeText(useText(), code, '');
  return (
    <NoticeRow code={code} onDismiss={() => useProblem.setState(null, true)}>
      <p>
        <strong>{text}</strong> {wayOn}
      </p>
    </NoticeRow>
  );
}
