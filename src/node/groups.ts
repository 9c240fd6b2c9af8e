/** Creates the node that a configuration describes: a member of one Raft group, or of many. */
import type { Disk } from '#wal';
import type { Program } from './application.ts';
import { MachineOfGroups } from './groups/machine.ts';
import { Node, type WatchRules } from './node.ts';
import type { NodeConfig, NodeInput, NodeOutput } from './protocol.ts';

export interface AnyNode {
  readonly disk: Disk;
  handle(input: NodeInput): NodeOutput;
}

/** @deprecated A node with many groups needs no preparation. */
export function prepareGroups(): Promise<void> {
  return Promise.resolve();
}

/** Throws if `config.etcd` is set and there is no `program`. */
export function nodeOn(disk: Disk, config: NodeConfig, watch?: WatchRules, program?: Program): AnyNode {
  return config.groups === undefined ? new Node(config, disk, watch, undefined, program) : new MachineOfGroups(disk, config, watch);
}
