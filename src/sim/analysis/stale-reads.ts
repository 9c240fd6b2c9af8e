/**
 * Tells which reads have returned a stale value. The property `fresh-reads` compares only indexes, so a read can violate it and still
 * return the current value, if the writes that it missed were to other keys.
 */
import type { Index } from '#raft';
import type { Frame } from '../frame.ts';

/** The value of a key as of a log index; null if the key did not exist. */
interface Version {
  readonly index: Index;
  readonly value: string | null;
}

/** Returns the calls that the frame's event has served at an outdated index, and whose key has a newer, different value. */
export function staleReadsIn(frame: Frame): readonly number[] {
  const isOutdated = (index: Index): boolean =>
    frame.violations.some((each) => each.frame === frame.number && each.property === 'fresh-reads' && each.index === index);
  return frame.facts.flatMap((fact) => {
    if (fact.type !== 'ReadServed' || !isOutdated(fact.index)) return [];
    const read = frame.calls.find(({ call }) => call === fact.call);
    if (read?.result?.ok !== true) return [];
    const newest = versionsOf(frame, read.op.key).reduce((best, each) => (each.index > best.index ? each : best), read.result);
    return newest.value === read.result.value ? [] : [fact.call];
  });
}

/** Acknowledged writes count too, because every node that has applied one may have crashed. */
function versionsOf({ nodes, calls }: Frame, key: string): readonly Version[] {
  const running = nodes.filter(({ health }) => health === 'up');
  const stored = running.map(({ applied, pairs }) => ({ index: applied, value: pairs.get(key) ?? null }));
  const acknowledged = calls.flatMap(({ op, result }) => {
    if (op.type === 'get' || op.key !== key || !result?.ok) return [];
    return { index: result.index, value: op.type === 'delete' ? null : op.value };
  });
  return [...stored, ...acknowledged];
}
