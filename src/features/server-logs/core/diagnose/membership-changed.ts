/** A member was removed, added or replaced. */

import type { Fact } from '../facts.ts';
import { isStart } from '../lives.ts';
import type { Member } from '../members.ts';
import { isRecovery } from '../recoveries.ts';
import { type ObservedRun, written } from '../run.ts';
import { SECOND } from '../time.ts';
import { membershipNews } from '../voters.ts';
import { type Change, type Diagnosed, type Diagnosis, explains, listed } from './finding.ts';

export const membershipChanged: Diagnosis = (run, found) => {
  const change = ofVoters(run) ?? withoutVoters(run);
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

function ofVoters(run: ObservedRun): Diagnosed | undefined {
  const changes = run.voters.flatMap(({ at, voters, fact }, i) => {
    if (fact !== undefined && isRecovery(fact)) return [];
    const before = run.voters[i - 1]?.voters ?? voters;
    const [removed, added] = [without(before, voters), without(voters, before)];
    return removed.length + added.length > 0 && at > run.settledAt ? [{ at, removed, added, fact }] : [];
  });
  const [first] = changes;
  if (first === undefined) return undefined;
  const [removed, added] = [changes.flatMap((change) => change.removed), changes.flatMap((change) => change.added)];
  const members = [...new Set([...removed, ...added])];
  return { from: first.at, to: changes.at(-1)?.at, members, how: howOf(removed, added), proof: changes.flatMap(({ fact }) => fact ?? []) };
}

/** A learner is added without a change of the voters, and the log of a removed member may say only that it was removed. */
function withoutVoters(run: ObservedRun): Diagnosed | undefined {
  const news = membershipNews(run.members).flatMap((fact) => (fact.type !== 'voters' && fact.at > run.settledAt ? [fact] : []));
  const about = (type: 'added' | 'removed') => [
    ...new Set(news.flatMap((fact) => (fact.type === type ? (run.members.of(fact.id) ?? []) : []))),
  ];
  const [removed, added] = [about('removed'), about('added')];
  if (news[0] !== undefined)
    return { from: news[0].at, members: [...new Set([...removed, ...added])], how: howOf(removed, added), proof: news };
  const [own] = written(run, 'removed-for-good');
  if (own === undefined || run.lives.flat().some((life) => life.how === 'removed' && isStart(life.facts))) return undefined;
  return { from: own.fact.at, members: listed(own.member), how: 'removed', proof: [own.fact] };
}

const without = (some: ReadonlySet<Member>, others: ReadonlySet<Member>) => [...some].filter((member) => !others.has(member));

function howOf(removed: readonly Member[], added: readonly Member[]): Change {
  if (removed.length === 0) return 'added';
  if (added.length === 0) return 'removed';
  if (removed.length > 1 || added.length > 1) return 'several';
  return removed[0] === added[0] ? 'readded' : 'replaced';
}
