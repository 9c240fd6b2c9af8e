/** Decides from a run's commands whether its picture is about a partial network. It reads no frame, so every step gets the same answer. */
import { type ClusterSetup, type Command, type FrameNumber, hasScope, networkAfterEach } from '#sim';
import { isPartial, shapingLinks } from './partial.ts';
import { sidesOf } from './partition.ts';

/** `network`: the logs have nothing of their own to show. `both`: the logs matter too. */
export type NetworkSubject = 'network' | 'both';

interface TimedCommand {
  readonly after: FrameNumber;
  readonly command: Command;
}

const LOG_COMMANDS: readonly Command['type'][] = ['request', 'write-every', 'run', 'conf-change', 'snapshot', 'damage', 'load-disk'];

/** Returns undefined unless the commands make the network partial at some time. `machines` counts those at the start. */
export function networkSubject(setup: ClusterSetup, machines: number, acts: readonly TimedCommand[]): NetworkSubject | undefined {
  const commands = acts.map(({ command }) => command);
  // Several changes of links in a row may only be the way to a partition, or back from one.
  const isReplacedAtOnce = ({ after }: TimedCommand, position: number): boolean => {
    const next = acts[position + 1];
    return next?.after === after + 1 && hasScope(next.command, 'links');
  };
  const isReplaced = acts.map(isReplacedAtOnce);
  const networks = new Set(networkAfterEach(setup, machines, commands).filter((_, position) => !isReplaced[position]));
  if (![...networks].some(({ machines: count, links }) => isPartial(sidesOf(count, links), shapingLinks(count, links)))) return undefined;
  return setup.given !== undefined || commands.some(({ type }) => LOG_COMMANDS.includes(type)) ? 'both' : 'network';
}
