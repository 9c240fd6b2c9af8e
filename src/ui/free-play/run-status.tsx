/** The row above the picture that counts the steady client's writes. While it is mounted, it also runs the random faults. */
import { type ReactNode, useEffect } from 'react';
import { startRandomFaults } from '#session';
import { useSession, useSessionState, useText } from '../session-context.tsx';
import { useChallengeRule } from '../state/open-lesson.ts';
import { randomFaults } from '../state/random-faults.ts';
import styles from './run-status.module.css';

export function RunStatus({ hasClient, isPresented }: { readonly hasClient: boolean; readonly isPresented: boolean }): ReactNode {
  const session = useSession();
  const words = useText().steady;
  const steady = useSessionState(({ cursor }) => session.frame(cursor).steady);
  const isRestricted = useChallengeRule() !== null;
  const hasFaults = randomFaults.useValue().isOn && !isRestricted;
  useEffect(() => {
    const switchOff = (): void => randomFaults.set(session, { isOn: false });
    return hasFaults ? startRandomFaults(session, () => performance.now(), switchOff) : undefined;
  }, [session, hasFaults]);
  const notes = [steady?.stalledSince !== undefined && words.stalled, hasFaults && words.faultsOn];
  return (
    <p className={styles.status} data-part="run-status" data-presented={isPresented}>
      {hasClient && <b>{words.count(steady?.acknowledged ?? 0, steady?.lost ?? 0)}</b>}
      <span>{notes.filter(Boolean).join(' · ')}</span>
    </p>
  );
}
