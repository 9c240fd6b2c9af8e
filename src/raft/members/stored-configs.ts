/** Membership as in section 6 of the paper: a node uses the latest configuration in its log, whether or not it is committed. */
import type { RaftLog } from '../log/log.ts';
import type { Rules } from '../rules.ts';
import type { ConfState, EntryId, NodeId } from '../types.ts';
import { NO_LIMIT } from '../types.ts';
import { votersOf } from './confchange.ts';
import { configAfter } from './config-entry.ts';

interface StoredConfig extends EntryId {
  readonly config: ConfState;
}

export class StoredConfigs {
  readonly #log: RaftLog;
  readonly #rules: Rules;
  /** A committed configuration. */
  #base: StoredConfig;
  /** The configurations after the base, in the order of the log. */
  #later: StoredConfig[] = [];

  /** `config`: the configuration of the node's snapshot, or the founding one. */
  constructor(log: RaftLog, rules: Rules, config: ConfState) {
    this.#log = log;
    this.#rules = rules;
    this.#base = { index: 0, term: 0, config };
  }

  /** Forgets overwritten configurations, reads the new ones, and returns the latest. Must be called after every append. */
  update(): ConfState {
    const log = this.#log;
    this.#later = this.#later.filter(({ index, term }) => index < log.firstIndex() || log.matches(index, term));
    let latest = this.#later.at(-1) ?? this.#base;
    const entries = log.slice(Math.max(latest.index + 1, log.applied + 1, log.firstIndex()), log.lastIndex() + 1, NO_LIMIT);
    for (const entry of entries === 'Compacted' ? [] : entries) {
      const config = configAfter(latest.config, entry, this.#rules);
      if (config === latest.config) continue;
      latest = { index: entry.index, term: entry.term, config };
      this.#later.push(latest);
    }
    this.#advanceBase();
    return latest.config;
  }

  /** True until the node's removal is committed. It may be the only node that can be elected until then (thesis 4.2.2). */
  mayLead(id: NodeId): boolean {
    this.#advanceBase();
    return [this.#base, ...this.#later].some(({ config }) => votersOf(config).includes(id));
  }

  #advanceBase(): void {
    const committed = this.#later.findLastIndex(({ index }) => index <= this.#log.committed) + 1;
    this.#base = this.#later.splice(0, committed).at(-1) ?? this.#base;
  }
}
