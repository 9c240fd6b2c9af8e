/** Configuration changes taking effect: when they are applied, on every member (thesis 4, etcd). */
import { panic } from '../assert.ts';
import { adoptFromLog, countsUnapplied } from '../in-force.ts';
import { changeConfig } from '../members/confchange.ts';
import type { Raft } from '../raft.ts';
import type { ConfChangeV2, ConfState, Index } from '../types.ts';
import { NONE } from '../types.ts';
import { LEAVE_JOINT_PROPOSAL, propose } from './leader.ts';
import { abortTransfer, broadcastAppend, maybeCommit, sendAppend } from './replicate.ts';

/** Switches to the configuration that an applied change leads to. Panics if the change is impossible here. */
export function applyConfChange(r: Raft, change: ConfChangeV2): ConfState {
  const changed = changeConfig(r.appliedConfig, change, r.rules);
  if (!changed.ok) return panic(changed.error);
  const isMadeFromLog = countsUnapplied(r);
  r.appliedConfig = changed.config;
  if (isMadeFromLog) adoptFromLog(r);
  else r.tracker.adopt(changed.config, changed.created, r.log.lastIndex());
  r.report({ type: 'SwitchedConfig', node: r.id, config: r.tracker.config });
  if (r.state === 'StateLeader') leadUnder(r);
  return changed.config;
}

/** A leader in a new configuration: it may be out, more may be committed, and new members are to be heard of. */
function leadUnder(r: Raft): void {
  if (!r.mayLead()) {
    // Otherwise a removed leader goes on until the others elect a new one; it only does not count itself (thesis 4.2.2).
    if (r.config.stepDownOnRemoval) r.becomeFollower(r.term, NONE);
    return;
  }
  if (maybeCommit(r)) {
    broadcastAppend(r);
  } else {
    for (const peer of r.tracker.peers) {
      if (peer.id !== r.id) sendAppend(r, peer, false);
    }
  }
  if (!r.tracker.voterIds.includes(r.leadTransferee)) abortTransfer(r);
}

/** Entries up to `index` have been applied. A leader that has applied entering a joint configuration now proposes to leave it. */
export function appliedTo(r: Raft, index: Index, size: number): void {
  const applied = Math.max(index, r.log.applied);
  r.log.appliedTo(applied, size);
  const { config } = r.tracker;
  if (r.state !== 'StateLeader' || !r.rules.mayAutoLeave(config.autoLeave, applied, r.pendingConfIndex)) return;
  const proposed = propose(r, LEAVE_JOINT_PROPOSAL);
  r.report({ type: proposed.ok ? 'AutoLeaveProposed' : 'AutoLeaveRefused', config });
}
