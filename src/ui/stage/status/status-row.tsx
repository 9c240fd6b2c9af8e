/** Mounts the count of the steady writes, and the random faults. */

import type { ReactNode } from 'react';
import { useSession, useSessionState } from '../../session-context.tsx';
import { randomFaults } from '../../state/random-faults.ts';
import { FaultInjector, RunStatus } from './run-status.tsx';

interface StatusRowProps {
  /** `corner`: over a slide's picture, which has no logs. */
  readonly place: 'logs' | 'stage' | 'corner';
}

function useHasSteadyClient(): boolean {
  const session = useSession();
  return useSessionState(() => session.scenario().acts.some(({ command }) => command.type === 'write-every'));
}

/** The row belongs to the whole scenario, so that the picture stays in place while the user steps. */
export function useHasStatus(): boolean {
  const { isOn } = randomFaults.useValue();
  return useHasSteadyClient() || isOn;
}

export function StatusRow({ place }: StatusRowProps): ReactNode {
  const hasClient = useHasSteadyClient();
  return useHasStatus() && <RunStatus hasClient={hasClient} place={place} />;
}

export function RandomFaults(): ReactNode {
  return randomFaults.useValue().isOn && <FaultInjector />;
}
