/** The menu items that switch steady writes and random faults. */
import type { ReactNode } from 'react';
import { allowsRandomFaults } from '#session';
import { LIMITS } from '#sim';
import { Icon } from '../controls/icon.tsx';
import { MenuItem } from '../controls/menu.tsx';
import { useFrame, useSession, useSessionState, useSetup, useText } from '../session-context.tsx';
import { useCanGive } from '../state/allowed-commands.ts';
import { useChallengeRule } from '../state/open-lesson.ts';
import { randomFaults } from '../state/random-faults.ts';

export function RunSwitches(): ReactNode {
  const session = useSession();
  const { steady: words } = useText();
  const { tick, heartbeatTick } = useSetup();
  const { steady, manual } = useFrame();
  const { isOn: hasFaults } = randomFaults.useValue();
  const canGive = useCanGive();
  const isRestricted = useChallengeRule() !== null;
  const isOffered = useSessionState(({ access }) => access === 'write' && allowsRandomFaults(session.scenario()));
  if (!isOffered) return null;
  const isWriting = Boolean(steady?.every);
  const interval = Math.min(LIMITS.micros, Math.max(LIMITS.writeInterval, tick * heartbeatTick));
  const command = { type: 'write-every', micros: isWriting ? 0 : interval } as const;
  const toggleFaults = (): void => {
    randomFaults.set(session, { isOn: !hasFaults });
    if (!hasFaults && manual === undefined) session.play();
  };
  return (
    <>
      {canGive(command) && (
        <Switch title={words.writes} about={words.writesMean} isOn={isWriting} onClick={() => void session.act(command)} />
      )}
      {!isRestricted && <Switch title={words.faults} about={words.faultsMean} isOn={hasFaults} onClick={toggleFaults} />}
    </>
  );
}

interface SwitchProps {
  readonly title: string;
  readonly about: string;
  readonly isOn: boolean;
  readonly onClick: () => void;
}

function Switch({ isOn, ...item }: SwitchProps): ReactNode {
  return <MenuItem {...item} icon={<Icon name={isOn ? 'checked' : 'unchecked'} size={20} />} aria-pressed={isOn} />;
}
