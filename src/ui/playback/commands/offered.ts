/** Decides which controls the command bar has. This depends on the cluster and the challenge, but never on the step. */

import type { NodeId } from '#raft';
import type { Command } from '#sim';
import { useSetup } from '../../session-context.tsx';
import { isAllowed } from '../../state/commands/allowed-commands.ts';
import { useChallengeRule } from '../../state/stage-scene.ts';

/** An example of each kind of command. */
const EXAMPLES = {
  write: (node) => ({ type: 'request', node, op: { type: 'put', key: 'x', value: '' } }),
  read: (node) => ({ type: 'request', node, op: { type: 'get', key: 'x' } }),
  steady: () => ({ type: 'write-every', micros: 0 }),
  crash: (node) => ({ type: 'crash', node }),
  restart: (node) => ({ type: 'restart', node }),
  pause: (node) => ({ type: 'pause', node }),
  partition: () => ({ type: 'partition', groups: [] }),
  heal: () => ({ type: 'heal-all' }),
  link: () => ({ type: 'link', from: 1, to: 2, both: true }),
  disk: (node) => ({ type: 'flush-latency', node, micros: 0 }),
  clock: (node) => ({ type: 'tick-period', node, perMille: 1_000 }),
} satisfies Record<string, (node: NodeId) => Command>;

/** A challenge spares at most one node, so two nodes stand for all. */
const NODES = [1, 2];

type OfferedCommands = Readonly<Record<keyof typeof EXAMPLES | 'client' | 'faults', boolean>>;

export function useOfferedCommands(): OfferedCommands {
  const setup = useSetup();
  const rule = useChallengeRule();
  const entries = Object.entries(EXAMPLES).map(([name, example]) => [name, NODES.some((node) => isAllowed(example(node), setup, rule))]);
  const offered = Object.fromEntries(entries) as Record<keyof typeof EXAMPLES, boolean>;
  const { write, read, steady, crash, pause, partition, link, disk, clock } = offered;
  return { ...offered, client: write || read || steady, faults: crash || pause || partition || link || disk || clock };
}
