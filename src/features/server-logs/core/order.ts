/** The lines of one member in the order in which it wrote them, whatever files they came in. */
import type { Fact } from './facts.ts';
import { MILLISECOND, SECOND } from './time.ts';

/** Lists of one member's facts, each as it stood in a file. */
export function inOrder(lists: readonly (readonly Fact[])[]): readonly Fact[] {
  const parts = withoutCopies(lists.filter(({ length }) => length > 0));
  parts.sort((a, b) => startOf(a) - startOf(b));
  const overlap = parts.some((part, i) => i > 0 && endOf(parts[i - 1] ?? []) > startOf(part));
  if (overlap) return parts.flat().map(atItsLatest).sort(byMeaning);
  return narrowed(parts.flat()).sort((a, b) => a.at - b.at);
}

const startOf = (facts: readonly Fact[]) => facts[0]?.at ?? 0;
const endOf = (facts: readonly Fact[]) => facts.at(-1)?.at ?? 0;

/** A file may be given twice, or be a part of another one. Equal lines within one file were written more than once. */
function withoutCopies(lists: readonly (readonly Fact[])[]): (readonly Fact[])[] {
  if (lists.length < 2) return [...lists];
  const seen = new Set<string>();
  const parts: (readonly Fact[])[] = [];
  for (const list of [...lists].sort((a, b) => b.length - a.length)) {
    const texts = list.map(textOf);
    const fresh = list.filter((_, i) => !seen.has(texts[i] ?? ''));
    for (const text of texts) seen.add(text);
    if (fresh.length > 0) parts.push(fresh);
  }
  return parts;
}

/** All that the line says, and when. */
function textOf({ file, line, complaint, ...rest }: Fact): string {
  return JSON.stringify(rest);
}

/** Several threads write, and a line may overtake another one by so much. */
const OVERTAKEN = 5 * MILLISECOND;

/** A line with whole seconds was written between its neighbours, and the order of a file counts more than its last digits. */
function narrowed(facts: readonly Fact[]): Fact[] {
  let latest = Number.NEGATIVE_INFINITY;
  return facts.map((fact) => {
    const isLater = latest > fact.at && latest < fact.at + Math.max(fact.precision, OVERTAKEN);
    if (!isLater) latest = fact.at;
    return isLater ? { ...fact, at: latest, precision: Math.max(1, fact.precision - (latest - fact.at)) } : fact;
  });
}

/** Lines with whole seconds are Raft's; those around it that tell its start have finer times, and come before it. */
function atItsLatest(fact: Fact): Fact {
  return fact.precision < SECOND ? fact : { ...fact, at: fact.at + fact.precision - 1, precision: 1 };
}

const ROLES = { candidate: 2, leader: 5, follower: 6, 'pre-candidate': 7 } as const;

/** Where lines of one moment belong when no file tells: terms rise, and in a term a member asks, hears, leads and then follows. */
function rankOf(fact: Fact): number {
  switch (fact.type) {
    case 'boot':
      return 0;
    case 'raft-start':
      return 1;
    case 'role':
      return ROLES[fact.role];
    case 'asked':
    case 'answered':
      return 3;
    case 'heard':
      return 4;
    case 'follows':
      return fact.leader === undefined ? 8 : 9;
    default:
      return 10;
  }
}

function byMeaning(a: Fact, b: Fact): number {
  const term = (fact: Fact) => {
    if (fact.type === 'boot' || fact.type === 'raft-start') return -1;
    return 'term' in fact ? fact.term : Number.POSITIVE_INFINITY;
  };
  if (a.at !== b.at) return a.at - b.at;
  return term(a) === term(b) ? rankOf(a) - rankOf(b) : term(a) < term(b) ? -1 : 1;
}
