/** Tells the monitored properties that protect availability from those that protect safety. */
import type { PropertyName } from '../frame.ts';

const LIVENESS_PROPERTIES: ReadonlySet<PropertyName> = new Set<PropertyName>([
  'pre-vote-binds-nobody',
  'timeouts-vary',
  'quorum-heard',
  'transfer-is-quiet',
  'joint-is-left',
  'answers-are-heeded',
  'campaigns-after-split',
  'sleeps-complete',
  'careful-placement',
]);

/** Returns true if violating the property can stall or delay the cluster, but cannot by itself lose data or give a wrong answer. */
export function isLivenessProperty(property: PropertyName): boolean {
  return LIVENESS_PROPERTIES.has(property);
}
