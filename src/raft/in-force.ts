/** Decides which configuration is active: the applied one as in etcd, or the latest in the log with `membership: paper` or rule M19. */
import { membersOf } from './members/confchange.ts';
import { configAfter } from './members/config-entry.ts';
import type { Raft } from './raft.ts';
import type { ConfState, Index } from './types.ts';
import { NO_LIMIT } from './types.ts';

/** After the log has changed: where changes that are not applied count, the active configuration is made from the log. */
export function followLog(r: Raft): void {
  if (countsUnapplied(r)) adoptFromLog(r);
}

/** Do changes count that are not applied, or did they until now? */
export function countsUnapplied(r: Raft): boolean {
  if (r.storedConfigs !== undefined) return true;
  const { applied } = r.log;
  return r.rules.inForceTo(applied, r.log.lastIndex()) > applied || r.tracker.config !== r.appliedConfig;
}

export function adoptFromLog(r: Raft): void {
  const config = r.storedConfigs?.update() ?? configAt(r, r.rules.inForceTo(r.log.applied, r.log.lastIndex()));
  const created = membersOf(config).filter((id) => r.tracker.get(id) === undefined);
  r.tracker.adopt(config, created, r.log.lastIndex());
}

/** What is applied, changed by all that the log holds behind it. */
function configAt(r: Raft, to: Index): ConfState {
  const entries = r.log.slice(r.log.applied + 1, to + 1, NO_LIMIT);
  return entries === 'Compacted'
    ? r.appliedConfig
    : entries.reduce((config, entry) => configAfter(config, entry, r.rules), r.appliedConfig);
}
