/** The two switches that keep a cluster busy: steady writes and random faults. */
import type { Session } from '#session';
import { type ClusterSetup, type Command, type Frame, LIMITS } from '#sim';
import { playAfterCommand } from '../../state/commands/play-after-command.ts';
import { randomFaults } from '../../state/commands/random-faults.ts';

/** Returns the command that starts the steady client, or stops it if it is running. */
export function steadyWritesCommand({ tick, heartbeatTick }: ClusterSetup, { steady }: Frame): Command {
  const interval = Math.min(LIMITS.micros, Math.max(LIMITS.writeInterval, tick * heartbeatTick));
  return { type: 'write-every', micros: steady?.every ? 0 : interval };
}

export function toggleRandomFaults(session: Session): void {
  const { isOn } = randomFaults.get(session);
  randomFaults.set(session, { isOn: !isOn });
  if (!isOn) playAfterCommand(session, []);
}
