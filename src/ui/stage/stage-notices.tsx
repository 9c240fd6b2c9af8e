/** The notices of the stage. Each takes a row above the picture. */

import { useState } from 'react';
import { isViewAvailable, VIEW_NAMES } from '#scenario';
import { NoticeBar, NoticeRow } from '../controls/notices/notice-bar.tsx';
import { OfflineNotice } from '../controls/notices/offline-notice.tsx';
import { ParameterNotice } from '../controls/notices/parameter-notice.tsx';
import { RunNotKeptNotice, StorageNotice } from '../controls/notices/storage-notice.tsx';
import { useSetup, useText } from '../session-context.tsx';
import { useChallengeRule } from '../state/stage-scene.ts';
import { useRejectedView } from './follow-scenes.ts';
import { SkipNotice } from './skip/skip-notice.tsx';
import { RandomFaults } from './status/random-faults.tsx';

/** Notices about the browser are not for an audience. */
export function StageNotices({ isPresented }: { readonly isPresented: boolean }) {
  const isInChallenge = useChallengeRule() !== null;
  return (
    <>
      <NoticeBar isInChallenge={isInChallenge} />
      <RunNotKeptNotice />
      <RejectedView />
      {!isPresented && <ParameterNotice />}
      {!isPresented && <StorageNotice isBesideRun />}
      {!isPresented && <OfflineNotice />}
      <RandomFaults />
      <SkipNotice isPresented={isPresented} />
    </>
  );
}

function RejectedView() {
  const { views } = useText();
  const setup = useSetup();
  const names = VIEW_NAMES.filter((name) => isViewAvailable(name, setup));
  const rejected = useRejectedView();
  const [isDismissed, setDismissed] = useState(false);
  if (rejected === undefined || isDismissed) return null;
  return (
    <NoticeRow code="unknown-view" onDismiss={() => setDismissed(true)}>
      <p>{views.unknown(rejected.slice(0, 40), names.join(', '))}</p>
    </NoticeRow>
  );
}
