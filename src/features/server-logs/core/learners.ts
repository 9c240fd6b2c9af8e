/** Finds the members that were added as learners. etcd logs such an addition just after a list of voters that lacks the member. */
import type { Fact, MemberId } from './facts.ts';
import type { Member } from './members.ts';
import { type ObservedRun, written } from './run.ts';
import { SECOND } from './time.ts';

interface Learner {
  readonly member: Member;
  readonly addition: Fact;
  /** The first later list of voters that has it. */
  readonly promotion: Fact | undefined;
}

/** In the order of their additions. */
export function learnersOf(run: ObservedRun): readonly Learner[] {
  const lists = run.voters.slice(1).flatMap(({ fact }) => (fact?.type === 'voters' ? fact : []));
  const learners = new Map<MemberId, Learner>();
  for (const { member: writer, fact: addition } of written(run, 'added')) {
    const { id, at } = addition;
    const member = run.members.of(id);
    const before = lists.findLast((list) => list.at <= at && list.at > at - SECOND && writer?.facts.includes(list));
    if (member === undefined || before === undefined || before.voters.includes(id) || learners.has(id)) continue;
    learners.set(id, { member, addition, promotion: lists.find((list) => list.at > at && list.voters.includes(id)) });
  }
  return [...learners.values()];
}
