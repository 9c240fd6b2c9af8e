/** Shows how far a long replay has got, and lets the user keep the steps so far. If a download has failed, it says that instead. */
import { type ReactNode, useEffect, useState } from 'react';
import { holdBackgroundWork, type Opening } from '#session';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { Button } from '../button.tsx';
import { Icon } from '../icon.tsx';
import { ReloadButton, useNeedsReload } from '../loading/not-loaded.tsx';
import styles from './notice-bar.module.css';

/** On a slow device, drawing the picture can make a short replay report once or twice. The bar would only flash then. */
const REPORTS_BEFORE_SHOWN = 3;

/** It lies over the lowest row of controls, which cannot act until the run is there, so that the picture neither moves nor is covered. */
export function OpeningBar(): ReactNode {
  const opening = useSessionState((state) => state.opening);
  const awaitsDownload = useSessionState((state) => state.awaitsDownload);
  if (awaitsDownload) return <FailedDownload />;
  return opening !== null && <Progress {...opening} />;
}

function FailedDownload(): ReactNode {
  const { notLoaded } = useText().screen;
  const needsReload = useNeedsReload();
  return (
    <div className={`${styles.bar} ${styles.opening}`} role="alert" data-code="not-fetched">
      <Icon name="alert" />
      <div className={styles.words}>
        <p>
          <strong>{notLoaded.run}</strong> {needsReload ? notLoaded.runNeedsReload : notLoaded.runWillOpen}
        </p>
        <ReloadButton />
      </div>
    </div>
  );
}

function Progress({ name, made, of }: Opening): ReactNode {
  // Prefetching would take turns with the run's computation.
  useEffect(holdBackgroundWork, []);
  const session = useSession();
  const { screen } = useText();
  const [reports, setReports] = useState(0);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each report has another step.
  useEffect(() => setReports((count) => Math.min(count + 1, REPORTS_BEFORE_SHOWN)), [made]);
  if (reports < REPORTS_BEFORE_SHOWN) return null;
  return (
    <div className={`${styles.bar} ${styles.opening}`} data-code="opening">
      <div className={styles.words}>
        <p role="status">{screen.openingSoFar(name, made, of)}</p>
        <progress value={made} max={of} aria-label={screen.busy} />
      </div>
      <Button onClick={() => session.stopOpening()}>{screen.stopHere}</Button>
    </div>
  );
}
