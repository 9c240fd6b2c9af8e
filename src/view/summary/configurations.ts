/** Records the committed membership changes, each with the configuration before and after it. */
import type { ConfChangeSingle, ConfState, Index } from '#raft';
import { changesIn, entryAt } from '#sim';
import type { AtStep } from './facts.ts';
import type { NodeChange } from './node-change.ts';

/** `frame` is the step at which the first node applied it. */
export interface Reconfiguration extends AtStep {
  readonly index: Index;
  /** Empty for the entry that leaves joint consensus, and for one that is compacted at once. */
  readonly changes: readonly ConfChangeSingle[];
  readonly before: ConfState;
  readonly after: ConfState;
}

export class Configurations {
  /** Ascending by frame and by index. */
  readonly all: Reconfiguration[] = [];
  #latest: ConfState | undefined;
  #index = 0;

  /** `hasBegun`: the user has given a command. Earlier entries only state the configuration with which the cluster was set up. */
  add({ frame, after }: NodeChange, hasBegun: boolean): void {
    if (this.#latest === undefined && after.conf.voters.length > 0) this.#latest = after.conf;
    for (const fact of frame.facts) {
      if (fact.type !== 'ConfApplied' || fact.index <= this.#index) continue;
      const { index, conf } = fact;
      const entry = entryAt(after.log, index);
      const changes = (entry && changesIn(entry)) ?? [];
      if (hasBegun && frame.time > 0) this.all.push({ frame: frame.number, index, changes, before: this.#latest ?? conf, after: conf });
      this.#latest = conf;
      this.#index = index;
    }
  }
}
