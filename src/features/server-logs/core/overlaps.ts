/**
 * Counts a line once if it is in several files of one member. This is for the facts that count lines; `inOrder` removes the copies of the
 * others. It happens before the logs are shared, so a link has the same counts.
 */
import type { Fact } from './facts.ts';
import type { LineKey, LineKeys } from './line-keys.ts';
import { identifyMembers } from './members.ts';
import type { ReadLogs, Stream } from './reader.ts';
import { SECOND } from './time.ts';

/** A stream's moments may lack its last line by this much. */
const MARGIN = SECOND;

/** Returns true if two files cover a common time, or have no times at all. */
function mayOverlap(streams: readonly Stream[]): boolean {
  const periods = streams.map(({ file, moments }) => ({ file, from: moments[0] ?? 0, to: moments.at(-1) ?? 0 }));
  return periods.some((a) => periods.some((b) => a.file < b.file && a.from <= b.to + MARGIN && b.from <= a.to + MARGIN));
}

/** Returns a function that names the member who wrote a fact. The name is empty if the logs do not tell. */
function writerFinder(logs: ReadLogs): (fact: Fact) => string {
  const members = identifyMembers(logs);
  const ofFile = Map.groupBy(
    members.all.flatMap(({ label, files }) => files.map((file) => ({ label, file }))),
    ({ file }) => file,
  );
  const ofWarning = new Map(members.all.flatMap(({ label, warnings }) => warnings.map((fact) => [fact, label] as const)));
  return (fact) => {
    const [only, ...others] = ofFile.get(fact.file) ?? [];
    return (others.length === 0 ? only?.label : (ofWarning.get(fact) ?? members.of(fact.by ?? '')?.label)) ?? '';
  };
}

/** Returns how many of each fact's lines no other file has. Lines that are repeated within a file all count. The lines of `known` do not. */
function freshCounts(facts: readonly Fact[], known: readonly Fact[], lineKeys: LineKeys): readonly (readonly [Fact, number])[] {
  const files = [...Map.groupBy(facts, ({ file }) => file).values()];
  if (files.length < 2 && known.length === 0) return [];
  const counted = new Map<LineKey, number>(known.flatMap((fact) => lineKeys.get(fact) ?? []).map((key) => [key, Number.POSITIVE_INFINITY]));
  const sizeOf = (own: readonly Fact[]): number => own.reduce((sum, fact) => sum + (lineKeys.get(fact)?.length ?? 0), 0);
  // The longest file comes first, so that nothing remains of an excerpt from it.
  return files
    .toSorted((a, b) => sizeOf(b) - sizeOf(a))
    .flatMap((own) => {
      const inFile = new Map<LineKey, number>();
      const isFresh = (key: LineKey): boolean => {
        const occurrence = (inFile.get(key) ?? 0) + 1;
        inFile.set(key, occurrence);
        if (occurrence <= (counted.get(key) ?? 0)) return false;
        counted.set(key, occurrence);
        return true;
      };
      return own.map((fact) => [fact, lineKeys.get(fact)?.filter(isFresh).length ?? 0] as const);
    });
}

export function withoutOverlaps(logs: ReadLogs, lineKeys: LineKeys): ReadLogs {
  const withCounts = new Set([...lineKeys.keys()].map(({ file }) => file));
  if (!mayOverlap(logs.streams.filter(({ file }) => withCounts.has(file)))) return logs;
  const byWriter = [...Map.groupBy(lineKeys.keys(), writerFinder(logs))];
  // An excerpt may name no member. Its lines then count only if no member's log has them.
  const attributed = byWriter.flatMap(([writer, facts]) => (writer === '' ? [] : facts));
  const counts = new Map(byWriter.flatMap(([writer, facts]) => freshCounts(facts, writer === '' ? attributed : [], lineKeys)));
  const recounted = (fact: Fact): readonly Fact[] => {
    const count = counts.get(fact);
    if (count === undefined || count === lineKeys.get(fact)?.length) return [fact];
    return count === 0 ? [] : [{ ...fact, count }];
  };
  const streams = logs.streams.map((stream) => ({
    ...stream,
    facts: stream.facts.flatMap(recounted),
    warnings: stream.warnings.flatMap(recounted),
  }));
  return counts.size === 0 ? logs : { ...logs, streams };
}
