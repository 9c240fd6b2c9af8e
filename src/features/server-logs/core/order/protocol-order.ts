/**
 * Orders the facts of one instant by the rules of Raft. This is needed where pieces of a log meet: lines with the same time then have no
 * order, and Raft's lines with whole seconds have taken their times from false neighbours.
 */
import type { Fact } from '../facts.ts';
import { largest } from '../lists.ts';
import { FIRST_FACTS, isEnd, precedesRaft } from '../starts.ts';
import { MILLISECOND, SECOND } from '../time.ts';
import { lacksFraction } from './merge.ts';

/** Returns the writer's own term, if the fact gives it. */
const termOf = (fact: Fact): number | undefined => ('term' in fact && fact.type !== 'lower-term' ? fact.term : undefined);

/** Whether a term falls. Within one process, that happens only where two pieces were joined. */
export function hasFallingTerm(facts: readonly Fact[]): boolean {
  let highest = 0;
  return facts.some((fact) => {
    const term = termOf(fact) ?? highest;
    highest = Math.max(highest, term);
    return term < highest;
  });
}

/** Whether a process ends and another starts among these facts, or a line of a start occurs at two times. */
export function hasSeveralProcesses(facts: readonly Fact[]): boolean {
  const startLines = facts.filter((fact) => fact.type === 'boot');
  const isStartedTwice = startLines.some((line) => line.at !== startLines.find(({ sign }) => sign === line.sign)?.at);
  return isStartedTwice || facts.slice(0, Math.max(0, facts.findLastIndex(precedesRaft))).some(isEnd);
}

/** Leaves the facts as they are unless `isJoined`, or unless Raft cannot have logged them in this order. */
export function inProtocolOrder(facts: readonly Fact[], isJoined: boolean): readonly Fact[] {
  const isDoubtful = isJoined || hasFallingTerm(facts) || hasMisplacedStart(facts);
  return isDoubtful && !hasSeveralProcesses(facts) ? withStartFirst(byTermAndStep(facts)) : facts;
}

/** A member logs its name again, with its host, when it is published. */
const isServerLine = (fact: Fact): boolean =>
  fact.type === 'boot' ? precedesRaft(fact) : FIRST_FACTS.has(fact.type) && (fact.type !== 'name' || fact.host === undefined);

const AFTER_SERVER_LINES = new Set<Fact['type']>(['raft-start', 'voters', 'added', 'link-made', 'published', 'boot']);

/** A start has three parts: the server's first lines, the start of Raft, and the connections to the peers. */
function hasMisplacedStart(facts: readonly Fact[]): boolean {
  if (!facts.some(({ type }) => type === 'boot' || type === 'raft-start')) return false;
  const before = (index: number): readonly Fact[] => facts.slice(0, Math.max(0, index));
  return (
    before(facts.findLastIndex(precedesRaft)).some((fact) => AFTER_SERVER_LINES.has(fact.type) && !isServerLine(fact)) ||
    before(facts.findIndex(({ type }) => type === 'raft-start')).some(({ type }) => type === 'link-made')
  );
}

/** The steps of a term, in their order. */
const STEPS = ['start', 'candidate', 'waiting', 'leader', 'following'] as const;

/** Returns undefined for a fact that can occur anywhere in its term. */
function stepOf(fact: Fact, hasPreVote: boolean): (typeof STEPS)[number] | undefined {
  switch (fact.type) {
    case 'raft-start':
      return 'start';
    case 'role':
      return fact.role === 'candidate' || fact.role === 'leader' ? fact.role : undefined;
    case 'asked':
    case 'heard':
      return fact.pre ? undefined : 'waiting';
    case 'follows':
      // With PreVote, a member can lose and regain its leader without a new term.
      if (hasPreVote) return undefined;
      return fact.leader === undefined ? 'waiting' : 'following';
    default:
      return undefined;
  }
}

/** Sorts Raft's facts among their own places. A fact with whole seconds takes the time of its new place. */
function byTermAndStep(facts: readonly Fact[]): readonly Fact[] {
  const isRough = facts.some(lacksFraction);
  const isMovable = (fact: Fact): boolean => termOf(fact) !== undefined && lacksFraction(fact) === isRough;
  const preVotes = new Set(facts.flatMap((fact) => (fact.type === 'role' && fact.role === 'pre-candidate' ? fact.term : [])));
  let before = { term: -1, step: 0 };
  const ranked = facts.filter(isMovable).map((fact) => {
    const term = termOf(fact) ?? 0;
    const step = stepOf(fact, preVotes.has(term));
    before = { term, step: step === undefined ? (term === before.term ? before.step : 0) : STEPS.indexOf(step) };
    return { fact, ...before };
  });
  const sorted = ranked.sort((a, b) => a.term - b.term || a.step - b.step);
  let next = 0;
  return facts.map((place) => {
    const fact = isMovable(place) ? (sorted[next++]?.fact ?? place) : place;
    return fact.at === place.at ? fact : { ...fact, at: place.at, precision: place.precision };
  });
}

/** Returns what Raft logs as it starts: its role, its start, and the configurations that it replays. */
function openingOf(facts: readonly Fact[]): readonly Fact[] {
  const start = facts.find((fact) => fact.type === 'raft-start');
  if (start === undefined) return [];
  const voters = facts.filter((fact) => fact.type === 'voters');
  const followerIn = (term: number): readonly Fact[] =>
    facts.filter((fact) => fact.type === 'role' && fact.role === 'follower' && fact.term === term).slice(0, 1);
  return [
    ...voters.filter((fact) => fact.voters.length === 0),
    ...followerIn(start.term),
    start,
    // A new cluster goes on to term 1 at once.
    ...(start.term === 0 ? followerIn(1) : []),
    ...voters.filter((fact) => fact.voters.length > 0),
  ];
}

/** Puts the server's first lines first, directly followed by Raft's opening. Only a line with an earlier exact time may precede them. */
function withStartFirst(facts: readonly Fact[]): readonly Fact[] {
  const opening = new Set(openingOf(facts));
  const lastServerLine = largest(facts.filter(isServerLine).map(({ at }) => at));
  const isFirst = (fact: Fact): boolean =>
    isServerLine(fact) || (!opening.has(fact) && !lacksFraction(fact) && fact.at + MILLISECOND <= lastServerLine);
  const atItsEarliest = (fact: Fact): Fact =>
    lacksFraction(fact) ? { ...fact, at: fact.at + fact.precision - SECOND, precision: SECOND } : fact;
  return [...facts.filter(isFirst), ...[...opening].map(atItsEarliest), ...facts.filter((fact) => !isFirst(fact) && !opening.has(fact))];
}
