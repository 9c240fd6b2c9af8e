/** Offers a newer version or a reload, or says that the offline copy cannot be completed. */

import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { offlineStore } from '#session';
import { useText } from '../../session-context.tsx';
import { NOT_LOADED_MESSAGE, ReloadButton, useNeedsReload } from '../loading/not-loaded.tsx';
import { NoticeRow } from './notice-bar.tsx';
import { FailureBar, UpdateBar } from './offline-status.tsx';
import { UPDATE_OFFER } from './update-offer.tsx';

export function OfflineNotice() {
  const { status, loadUpdate } = useStore(offlineStore);
  // An interrupted download continues by itself. The other causes need a person.
  const needsAttention = status?.type === 'failed' && status.problem.cause !== 'network';
  const isOfferedElsewhere = UPDATE_OFFER.useIsPresent();
  return (
    <>
      <ReloadNotice />
      {loadUpdate === undefined
        ? needsAttention && <FailureBar status={status} />
        : !isOfferedElsewhere && <UpdateBar onLoad={loadUpdate} />}
    </>
  );
}

/** Offers the reload for a part that has no place of its own on the screen. */
function ReloadNotice(): ReactNode {
  const { notLoaded } = useText().screen;
  const needsReload = useNeedsReload();
  const isOfferedElsewhere = NOT_LOADED_MESSAGE.useIsPresent();
  const [isDismissed, setDismissed] = useState(false);
  if (!needsReload || isOfferedElsewhere || isDismissed) return null;
  return (
    <NoticeRow code="needs-reload" onDismiss={() => setDismissed(true)}>
      <p>{notLoaded.needsReload}</p>
      <ReloadButton />
    </NoticeRow>
  );
}
