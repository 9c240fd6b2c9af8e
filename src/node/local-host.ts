/** Runs a node of any configuration in this process: for tests, for replays and for the command line. */
import { Disk } from '#wal';
import type { Program } from './application.ts';
import { nodeOn } from './groups.ts';
import { MemoryHost } from './memory-host.ts';
import type { WatchRules } from './node.ts';
import type { NodeConfig } from './protocol.ts';

export class LocalHost extends MemoryHost {
  /** Throws if `config.etcd` is set and there is no `program`. */
  constructor(config: NodeConfig, watch?: WatchRules, program?: Program) {
    super(nodeOn(new Disk(), config, watch, program));
  }
}
