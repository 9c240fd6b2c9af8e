/** Restores the order in which a member logged its facts, across all of its files, and keeps one of the copies of each. */
import { countOf, type Fact, UNTIMED, untilOf } from '../facts.ts';
import { SHAPES } from '../shapes.ts';
import { FIRST_FACTS, precedesRaft } from '../starts.ts';
import { type LineRules, mergeLines, numbered, withSettledTimes } from './merge.ts';
import { hasFallingTerm, hasSeveralProcesses, inProtocolOrder } from './protocol-order.ts';

export function inOrder(written: readonly (readonly Fact[])[]): readonly Fact[] {
  const lists = written.map(withUntimedInPlace);
  return withSettledTimes(withoutMisplacedEnds(mergeLines(lists, RULES), lists));
}

/** A fact without a time is no earlier than the fact before it. */
function withUntimedInPlace(facts: readonly Fact[]): readonly Fact[] {
  if (!facts.some(({ precision }) => precision === UNTIMED)) return facts;
  let before = 0;
  return facts.map((fact) => {
    before = fact.precision === UNTIMED ? Math.max(before, fact.at) : fact.at;
    return before === fact.at ? fact : { ...fact, at: before };
  });
}

const RULES: LineRules<Fact> = { keysOf, areDistinct, arrange: inProtocolOrder };

const FIELDS = new Map(Object.entries(SHAPES).map(([type, fields]) => [type, Object.keys(fields)]));

const fieldOf = (fact: Fact, field: string): unknown => (fact as unknown as Readonly<Record<string, unknown>>)[field];

/** Longer runs are not compared pair by pair. */
const SHORT_RUN = 16;

function areDistinct(run: readonly Fact[]): boolean {
  const differ = (a: Fact, b: Fact): boolean =>
    a.type !== b.type ||
    (FIELDS.get(a.type) ?? []).some((field) => typeof fieldOf(a, field) !== 'object' && fieldOf(a, field) !== fieldOf(b, field));
  return run.length <= SHORT_RUN && run.every((a, i) => run.every((b, k) => k <= i || differ(a, b)));
}

function statementOf(fact: Fact): string {
  let text = `${fact.type} ${fact.by}`;
  for (const field of FIELDS.get(fact.type) ?? []) {
    const value = fieldOf(fact, field);
    text += ` ${typeof value === 'object' ? JSON.stringify(value) : value}`;
  }
  return text;
}

/** Identifies a line by its content and its latest possible time. The earliest time depends on the line before it, which a copy may lack. */
function keyOf(fact: Fact): string {
  const folded = fact.count === undefined ? '' : ` ${countOf(fact)} ${untilOf(fact)}`;
  return `${fact.at + fact.precision} ${statementOf(fact)}${folded}`;
}

/** These have the level of a warning, but a start writes its line once, and the others measure a duration of their own. */
const NEVER_REPEATED = new Set<Fact['type']>(['boot', 'late-heartbeat', 'slow-sync']);

/** The facts that change a state, which may change back within one instant, as when a member loses its leader twice in a second. */
const STATES: Partial<Record<Fact['type'], string>> = {
  role: 'role',
  follows: 'leader',
  voters: 'voters',
  network: 'network',
  added: 'membership',
  removed: 'membership',
  'link-made': 'link',
  'link-lost': 'link',
};

function stateOf(fact: Fact): string | undefined {
  const state = STATES[fact.type];
  return state && `${state} ${'peer' in fact ? fact.peer : 'id' in fact ? fact.id : ''}`;
}

/**
 * An event happens once, however often its line appears. A repeated line is a new one only if it is a warning, if the log has no times, if
 * another process has started since, or if it decides the state in which a whole run ends.
 */
function keysOf(run: readonly Fact[], isWhole: boolean): readonly string[] {
  const keys = run.map(keyOf);
  if (new Set(keys).size === keys.length) return keys;
  const states = run.map(stateOf);
  const lastOfState = new Map(states.map((state, i) => [state, i]));
  const keptAt = new Map<string, number>();
  const current = new Map<string | undefined, string>();
  const isCrashLoop = hasSeveralProcesses(run);
  const isUncut = isWhole && !hasFallingTerm(run);
  let startedAt = -1;
  const isKept = run.map((fact, i) => {
    const [key = '', state] = [keys[i], states[i]];
    const before = keptAt.get(key);
    const isWarning = (fact.complaint !== undefined || fact.type === 'no-leader') && !NEVER_REPEATED.has(fact.type);
    const isLastWord = isUncut && state !== undefined && lastOfState.get(state) === i && current.get(state) !== key;
    const isOfNewProcess = before !== undefined && before < startedAt && !FIRST_FACTS.has(fact.type);
    if (before !== undefined && !isWarning && fact.at !== 0 && !isOfNewProcess && !isLastWord) return false;
    if (isCrashLoop && precedesRaft(fact)) startedAt = i;
    keptAt.set(key, i);
    current.set(state, key);
    return true;
  });
  return numbered(keys, (i) => isKept[i] === true);
}

const isUntimedEnd = ({ type, precision }: Fact): boolean => precision === UNTIMED && type !== 'network';

/**
 * A Go panic has no time, and takes that of the line before it, which in an extract can be much earlier. Such a copy is recognized by the
 * lines that its process still wrote, and that the extract lacks.
 */
function withoutMisplacedEnds(merged: readonly Fact[], lists: readonly (readonly Fact[])[]): readonly Fact[] {
  if (!merged.some(isUntimedEnd)) return merged;
  const successorsIn = (facts: readonly Fact[]): readonly (readonly [Fact, Fact | undefined])[] => {
    let next: Fact | undefined;
    return facts.toReversed().flatMap((fact) => {
      if (isUntimedEnd(fact)) return [[fact, next] as const];
      next = fact;
      return [];
    });
  };
  const inOwnList = new Map(lists.flatMap(successorsIn));
  const [misplaced, placed] = [new Set<Fact>(), new Set<string>()];
  for (const [end, next] of successorsIn(merged)) {
    const own = inOwnList.get(end);
    const isLast = next === undefined || FIRST_FACTS.has(next.type) || (own !== undefined && keyOf(own) === keyOf(next));
    if (isLast) placed.add(statementOf(end));
    else misplaced.add(end);
  }
  return merged.filter((fact) => !misplaced.has(fact) || !placed.has(statementOf(fact)));
}
