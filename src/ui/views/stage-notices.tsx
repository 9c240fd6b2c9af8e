/** The notices of the stage. Each takes a row above the picture. */

import { type ReactNode, Suspense, useState } from 'react';
import { isViewAvailable, VIEW_NAMES } from '#scenario';
import { lazy } from '../loading/lazy.ts';
import { useFirstPageText, useSession, useSessionState, useSetup } from '../session-context.tsx';
import { randomFaults } from '../state/random-faults.ts';
import { NoticeBar, NoticeRow } from '../text/notice-bar.tsx';
import { OfflineNotice } from '../text/offline-notice.tsx';
import { StorageNotice } from '../text/storage-notice.tsx';
import { useRejectedViewParameter } from './follow-scenes.ts';

const RunStatus = lazy(async () => (await import('../free-play/run-status.tsx')).RunStatus);

/** Notices about the browser are not for an audience. */
export function StageNotices({ isPresented }: { readonly isPresented: boolean }) {
  return (
    <>
      <NoticeBar />
      <RejectedView />
      {!isPresented && <StorageNotice />}
      {!isPresented && <OfflineNotice />}
      <StatusRow isPresented={isPresented} />
    </>
  );
}

/** The row belongs to the whole scenario, so that the picture stays in place while the user steps. */
function StatusRow({ isPresented }: { readonly isPresented: boolean }): ReactNode {
  const session = useSession();
  const hasClient = useSessionState(() => session.scenario().acts.some(({ command }) => command.type === 'write-every'));
  const { isOn } = randomFaults.useValue();
  return <Suspense>{(hasClient || isOn) && <RunStatus hasClient={hasClient} isPresented={isPresented} />}</Suspense>;
}

function RejectedView() {
  const { views } = useFirstPageText();
  const setup = useSetup();
  const names = VIEW_NAMES.filter((name) => isViewAvailable(name, setup));
  const rejected = useRejectedViewParameter();
  const [isDismissed, setDismissed] = useState(false);
  if (rejected === undefined || isDismissed) return null;
  return (
    <NoticeRow code="unknown-view" onDismiss={() => setDismissed(true)}>
      <p>{views.unknown(rejected.slice(0, 40), names.join(', '))}</p>
    </NoticeRow>
  );
}
