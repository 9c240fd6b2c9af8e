/** Classifies facts by the part of the node that reports them. */
import type { AnyFact } from '#node';

/** The facts that a node's terminal reports. */
export const TERMINAL: readonly AnyFact['type'][] = ['JobStarted', 'Printed', 'JobWaits', 'JobInput', 'JobEnded', 'EndpointTried'];

/** Facts that directly follow the `FlushStarted` of a snapshot. No Ready waits for that fsync. */
export const SNAPSHOT_FACTS: readonly (AnyFact['type'] | undefined)[] = ['SnapshotTaken', 'SplitOff'];

/** The facts that report an applied entry. */
const APPLYING: readonly AnyFact['type'][] = ['Applied', 'RequestRepeated', 'RequestTooOld', 'ConfApplied', 'ConfCancelled'];
/** The facts that the code around the core reports. Each of them ends a sequence of the core's facts. */
export const NON_CORE_FACTS: readonly AnyFact['type'][] = [
  ...APPLYING,
  'FlushStarted',
  'Flushed',
  'SnapshotInstalled',
  'SnapshotTaken',
  'SplitOff',
  'ReadServed',
  'LocalReadServed',
  'RequestDropped',
  'ProposalHeld',
  'ProposalsReleased',
  'Recovered',
  'Crashed',
  'Stopped',
  ...TERMINAL,
];

/**
 * Returns the facts of the next applied entry, starting at position `from`. They include the core's facts before it, which applying a
 * configuration change causes. The list is empty if the next fact from outside the core reports something else.
 */
export function appliedFacts(facts: readonly AnyFact[], from: number): readonly AnyFact[] {
  const at = facts.findIndex(({ type }, i) => i >= from && NON_CORE_FACTS.includes(type));
  const end = facts[at];
  return end === undefined || !APPLYING.includes(end.type) ? [] : facts.slice(from, at + 1);
}

/** Returns true if raftexample has applied its own removal, after which it no longer calls Advance. */
export function isOwnRemoval(fact: AnyFact): boolean {
  return fact.type === 'ConfApplied' && fact.isLast === true;
}

/** Returns true if a removed raftexample node exits. It does so at its next input, without handling that input. */
export function isExitOfRaftexample(fact: AnyFact): boolean {
  return fact.type === 'Stopped' && fact.failure.code === 'member-removed' && fact.failure.isRaftexample === true;
}

/** Returns true if the node starts with an empty disk, so that it has nothing to load. */
export function isFirstStart(fact: AnyFact): boolean {
  return fact.type === 'Recovered' && fact.records === 0 && fact.snapshot.index === 0;
}

/** Returns true if the core's configuration switch at `position` comes from an applied entry, and not from a snapshot. */
export function isPartOfApplying(facts: readonly AnyFact[], position: number): boolean {
  return facts.find(({ type }, i) => i > position && (type === 'LogRestored' || NON_CORE_FACTS.includes(type)))?.type === 'ConfApplied';
}
