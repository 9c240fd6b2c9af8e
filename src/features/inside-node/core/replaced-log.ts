/** The log that a received snapshot has replaced in the core. The storage keeps it until the snapshot's Ready is saved. */
import type { Index } from '#raft';
import type { NodeView } from '#sim';
import type { Substep } from './step.ts';

export interface ReplacedLog {
  /** The node before the snapshot arrived. */
  readonly node: NodeView;
  /** The last entry in its MemoryStorage. */
  readonly written: Index;
}

/** Returns the replaced log that is still stored after an event. `before` is the node's log before that event. */
export function replacedAfter(known: ReplacedLog | undefined, before: ReplacedLog, steps: readonly Substep[]): ReplacedLog | undefined {
  let replaced = known;
  for (const { kind, facts } of steps) {
    if (kind === 'write' || kind === 'stop' || kind === 'start') replaced = undefined;
    else if (facts.some(({ type }) => type === 'LogRestored')) replaced ??= before;
  }
  return replaced;
}
