/** Recognizes where a member's processes begin and end among its facts. */
import type { Fact } from './facts.ts';
import { LAST_LINES } from './process-ids.ts';

/** The facts that a process logs before Raft starts. */
export const FIRST_FACTS = new Set<Fact['type']>(['boot', 'name', 'settings', 'forced', 'unresolved']);

export const isExit = ({ type }: Fact): boolean => type === 'exited';

const ENDINGS = new Set<Fact['type']>(['removed-for-good', 'fatal', 'out-of-range', 'signal', 'closing']);

/** Returns whether the process itself says that it ends. */
export const announcesEnd = ({ type }: Fact): boolean => ENDINGS.has(type);

export const isEnd = (fact: Fact): boolean => announcesEnd(fact) || isExit(fact);

/** Returns whether the facts include the start of their process. */
export const isStart = (facts: readonly Fact[]): boolean => facts.some(({ type }) => type === 'raft-start' || type === 'boot');

/** The one start line that is logged after Raft has started. It is also the only start line in a log of warnings. */
const LATE_SIGN = 'token';

/** Returns whether the fact is a line of a start that precedes all of Raft's lines. */
export const precedesRaft = (fact: Fact): boolean => fact.type === 'boot' && fact.sign !== LATE_SIGN;

/** Returns whether the fact is the first event of a start in a trace. */
export const isTraced = (fact: Fact) => fact.type === 'boot' && fact.sign === 'trace';

/** The facts that Raft may log before its own start line. */
const BEFORE_RAFT = new Set<Fact['type']>(['role', 'voters']);

/**
 * Divides facts by process. A start logs each of its lines once and before other facts, so a repeated or late start line begins the next
 * process.
 */
export function dividedByStarts(facts: readonly Fact[]): readonly (readonly Fact[])[] {
  const parts: Fact[][] = [];
  let part: Fact[] = [];
  let signs = new Set<string>();
  let exit: Fact | undefined;
  const begin = (own: Fact[]) => {
    exit = undefined;
    parts.push(own);
    part = own;
    signs = new Set();
  };
  begin([]);
  for (const fact of facts) {
    if (isExit(fact)) exit = fact;
    else if (exit !== undefined && (fact.type === 'boot' || fact.at >= exit.at + LAST_LINES)) begin([]);
    if (fact.type === 'boot') {
      const isLate = fact.sign === LATE_SIGN;
      const isSameStart = isLate ? signs.size > 0 : part.every(({ type }) => FIRST_FACTS.has(type));
      if (signs.has(fact.sign) || !isSameStart) begin([]);
      signs.add(fact.sign);
    }
    // An excerpt may hold only Raft's lines, so Raft's start line also begins a process.
    if (fact.type === 'raft-start' && (signs.size === 0 || signs.has(fact.type))) {
      const before = part.findLastIndex(({ type }) => !BEFORE_RAFT.has(type)) + 1;
      if (before > 0) begin(part.splice(Math.max(before, part.length - 2)));
    }
    if (fact.type === 'raft-start') signs.add(fact.type);
    part.push(fact);
  }
  return parts.filter((own) => own.length > 0);
}
