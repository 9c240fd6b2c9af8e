/**
 * Counts a line once, however often a member's files hold it. This is for the facts that count lines; `inOrder` removes the copies of the
 * others. It happens before the logs are shared, so a link has the same counts.
 */
import { countOf, type Fact, untilOf } from './facts.ts';
import type { LineKey, LineKeys } from './line-keys.ts';
import { linesByMember } from './members.ts';
import type { ReadLogs } from './reader.ts';

function hasCopies(lineKeys: LineKeys): boolean {
  const all = new Float64Array([...lineKeys.values()].reduce((sum, { length }) => sum + length, 0));
  let length = 0;
  for (const keys of lineKeys.values()) {
    all.set(keys, length);
    length += keys.length;
  }
  return all.sort().some((key, i) => key === all[i - 1]);
}

/**
 * Gives each line to the first fact that has it, and returns how many lines each fact got. `counted` holds the lines that have been given.
 *
 * In an extract, repetitions are folded across the events that it lacks, so the shortest folded facts come first. A group of warnings is
 * judged by its first and last time, so there the longest comes first, and nothing remains of an excerpt from it.
 */
function freshCounts(facts: readonly Fact[], lineKeys: LineKeys, counted: Set<LineKey>): readonly (readonly [Fact, number])[] {
  const rankOf = (fact: Fact): number => (fact.type === 'warning' ? -1 : 1) * (untilOf(fact) - fact.at);
  return facts
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map((fact) => {
      const before = counted.size;
      for (const key of lineKeys.get(fact) ?? []) counted.add(key);
      return [fact, counted.size - before];
    });
}

export function withoutOverlaps(logs: ReadLogs, lineKeys: LineKeys): ReadLogs {
  if (!hasCopies(lineKeys)) return logs;
  const members = linesByMember(logs).map((facts) => facts.filter((fact) => lineKeys.has(fact)));
  const counts = new Map(members.flatMap((facts) => freshCounts(facts, lineKeys, new Set())));
  // An excerpt may name no member. Its lines then count only if no member's log has them.
  const nobodys = [...lineKeys.keys()].filter((fact) => !counts.has(fact));
  if (nobodys.length > 0) {
    const attributed = new Set([...counts.keys()].flatMap((fact) => lineKeys.get(fact) ?? []));
    for (const [fact, count] of freshCounts(nobodys, lineKeys, attributed)) counts.set(fact, count);
  }
  const recounted = (fact: Fact): Fact | readonly Fact[] => {
    const count = counts.get(fact);
    if (count === undefined || count === countOf(fact)) return fact;
    return count === 0 ? [] : { ...fact, count };
  };
  const streams = logs.streams.map((stream) => ({
    ...stream,
    facts: stream.facts.flatMap(recounted),
    warnings: stream.warnings.flatMap(recounted),
  }));
  return { ...logs, streams };
}
