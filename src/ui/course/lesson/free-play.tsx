/** Takes the place of a lesson's text while its run is changed: the narration, and the way back. */
import { type ReactNode, useEffect } from 'react';
import { BackToSlideButton } from '../../playback/free-play/back-button.tsx';
import { ReplacedNotice } from '../../playback/narration/replaced-notice.tsx';
import { Strip } from '../../playback/narration/strip.tsx';
import { useSession } from '../../session-context.tsx';
import { WithRing } from '../../stage/ring/with-ring.tsx';
import { useComparison } from '../../state/comparison/comparison.ts';
import styles from './lesson.module.css';

export function FreePlay(): ReactNode {
  const session = useSession();
  const isCompared = useComparison() !== undefined;
  useEffect(() => session.pause(), [session]);
  return (
    <div className={styles.freePlay}>
      <WithRing>{!isCompared && <Strip isDetailed={false} />}</WithRing>
      <div className={styles.wayBack}>
        <BackToSlideButton />
        <ReplacedNotice />
      </div>
    </div>
  );
}
