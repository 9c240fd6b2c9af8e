/** Gives random faults during playback, while the user has them switched on. */
import { useEffect } from 'react';
import { startRandomFaults } from '#session';
import { useSession } from '../../session-context.tsx';
import { randomFaults } from '../../state/commands/random-faults.ts';
import { useChallengeRule } from '../../state/stage-scene.ts';

export function useHasRandomFaults(): boolean {
  const isRestricted = useChallengeRule() !== null;
  return randomFaults.useValue().isOn && !isRestricted;
}

export function RandomFaults(): null {
  const session = useSession();
  const hasFaults = useHasRandomFaults();
  useEffect(() => {
    const switchOff = (): void => randomFaults.set(session, { isOn: false });
    return hasFaults ? startRandomFaults(session, () => performance.now(), switchOff) : undefined;
  }, [session, hasFaults]);
  return null;
}
