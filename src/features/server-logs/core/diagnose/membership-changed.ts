/** A member was removed, added or replaced. */

import type { Fact } from '../facts.ts';
import { learnersOf } from '../learners.ts';
import type { Member } from '../members.ts';
import { isRecovery } from '../recoveries.ts';
import { type ObservedRun, written } from '../run.ts';
import { isStart } from '../starts.ts';
import { type Micros, SECOND } from '../time.ts';
import { membershipNews } from '../voters.ts';
import { type Change, type Diagnosed, type Diagnosis, explains, listed } from './finding.ts';

export const membershipChanged: Diagnosis = (run, found) => {
  const change = ofSteps(stepsOf(run)) ?? withoutVoters(run);
  // The exit of a removed member does not date its removal.
  if (change?.proof[0]?.type === 'removed-for-good' && explains(found, 'member-removed')) return undefined;
  return change && { ...change, isLikely: change.proof.every((fact) => mayBeReplayed(run, fact)) };
};

/** A start takes up to this long to replay the history of the membership. */
const REPLAY = 10 * SECOND;

/** Whether the line stands so near the beginning of a log that the start it belongs to may have been cut off. */
function mayBeReplayed({ members }: ObservedRun, fact: Fact): boolean {
  const writer = members.all.find(({ facts }) => facts.includes(fact));
  if (writer === undefined || fact.type === 'removed-for-good') return false;
  return fact.at < (writer.moments[0] ?? 0) + REPLAY && !writer.facts.some(({ type, at }) => type === 'published' && at < fact.at);
}

/** One change of one member. */
interface Step {
  readonly type: Extract<Change, 'removed' | 'added' | 'learner' | 'promoted' | 'voter'>;
  readonly at: Micros;
  readonly member: Member;
  readonly fact: Fact | undefined;
}

/** The changes of the voters and of the learners, in the order of time. */
function stepsOf(run: ObservedRun): readonly Step[] {
  const learners = learnersOf(run);
  const linesAbout = (type: 'added' | 'removed', member: Member): readonly Fact[] =>
    written(run, type).flatMap(({ fact }) => (run.members.of(fact.id) === member ? fact : []));
  const typeOfNewVoter = (member: Member, at: Micros): Step['type'] => {
    if (learners.some((learner) => learner.member === member && learner.promotion?.at === at)) return 'promoted';
    return linesAbout('added', member).some((line) => Math.abs(line.at - at) < REPLAY) ? 'added' : 'voter';
  };
  const ofVoters = run.voters.flatMap(({ at, voters, fact }, i): readonly Step[] => {
    if (fact !== undefined && isRecovery(fact)) return [];
    const before = run.voters[i - 1]?.voters ?? voters;
    return [
      ...without(before, voters).map((member): Step => ({ type: 'removed', at, member, fact })),
      ...without(voters, before).map((member): Step => ({ type: typeOfNewVoter(member, at), at, member, fact })),
    ];
  });
  const ofLearners = learners.flatMap(({ member, addition, promotion }): readonly Step[] => {
    const added: Step = { type: 'learner', at: addition.at, member, fact: addition };
    const removal = promotion === undefined ? linesAbout('removed', member).find(({ at }) => at > addition.at) : undefined;
    return removal === undefined ? [added] : [added, { type: 'removed', at: removal.at, member, fact: removal }];
  });
  return [...ofVoters, ...ofLearners].filter(({ at }) => at > run.settledAt).sort((a, b) => a.at - b.at);
}

function ofSteps(steps: readonly Step[]): Diagnosed | undefined {
  const [first] = steps;
  if (first === undefined) return undefined;
  const removed = steps.flatMap(({ type, member }) => (type === 'removed' ? member : []));
  const added = steps.flatMap(({ type, member }) => (type === 'removed' || type === 'promoted' ? [] : member));
  const members = [...new Set([...removed, ...steps.map(({ member }) => member)])];
  const proof = [...new Set(steps.flatMap(({ fact }) => fact ?? []))];
  return { from: first.at, to: steps.at(-1)?.at, members, how: howOfSteps(steps, howOf(removed, added)), proof };
}

/** Refines `how`, which knows only who came and who went. */
function howOfSteps(steps: readonly Step[], how: Change): Change {
  if (how === 'readded') return steps[0]?.type === 'removed' ? how : 'several';
  if (how !== 'added' || steps.every(({ type }) => type === 'added')) return how;
  const isOneMember = steps.every(({ member }) => member === steps[0]?.member);
  const last = steps.at(-1)?.type;
  if (!isOneMember || last === undefined) return 'several';
  return last === 'promoted' && steps[0]?.type !== 'learner' ? 'voter' : last;
}

/** The logs may lack the lists of voters, and that of a removed member may say only that it was removed. */
function withoutVoters(run: ObservedRun): Diagnosed | undefined {
  const news = membershipNews(run.members).flatMap((fact) => (fact.type !== 'voters' && fact.at > run.settledAt ? [fact] : []));
  const about = (type: 'added' | 'removed') => [
    ...new Set(news.flatMap((fact) => (fact.type === type ? (run.members.of(fact.id) ?? []) : []))),
  ];
  const [removed, added] = [about('removed'), about('added')];
  if (news[0] !== undefined)
    return { from: news[0].at, members: [...new Set([...removed, ...added])], how: howOf(removed, added), proof: news };
  const [own] = written(run, 'removed-for-good');
  if (own === undefined || run.lifetimes.flat().some((lifetime) => lifetime.how === 'removed' && isStart(lifetime.facts))) return undefined;
  return { from: own.fact.at, members: listed(own.member), how: 'removed', proof: [own.fact] };
}

const without = (some: ReadonlySet<Member>, others: ReadonlySet<Member>) => [...some].filter((member) => !others.has(member));

function howOf(removed: readonly Member[], added: readonly Member[]): Change {
  if (removed.length === 0) return 'added';
  if (added.length === 0) return 'removed';
  if (removed.length > 1 || added.length > 1) return 'several';
  return removed[0] === added[0] ? 'readded' : 'replaced';
}
