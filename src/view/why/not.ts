/**
 * Answers "why not?" questions. Each question has a list of conditions, in the order in which they must hold. All of them are shown, and
 * the first that fails is the answer.
 *
 * The conditions apply the core's rules (raft/rules.ts) to the frames. They are grouped by what each node knows, because a difference
 * between the leader's and the follower's knowledge is often the answer.
 */
import { assertNever } from '#raft';
import type { Question, WhyNot, WhyNotContext } from './not-checks.ts';
import { whyNotCommitted } from './not-committed.ts';
import { whyNotLeader } from './not-leader.ts';
import { whyNotSending } from './not-sending.ts';
import { whyNotServed } from './not-served.ts';
import { whyNotVoting } from './not-voting.ts';

export function whyNot(question: Question, context: WhyNotContext): WhyNot {
  switch (question.type) {
    case 'not-committed':
      return whyNotCommitted(question, context);
    case 'not-voting':
      return whyNotVoting(question, context);
    case 'not-leader':
      return whyNotLeader(question, context);
    case 'not-sending':
      return whyNotSending(question, context);
    case 'not-served':
      return whyNotServed(question, context);
    default:
      return assertNever(question);
  }
}
