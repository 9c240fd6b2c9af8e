/** Places a received message after its sending. Raft's lines in etcd 3.4's text format have whole seconds, which hides that order. */
import type { Fact, MemberId } from './facts.ts';
import { between } from './lists.ts';
import { type Member, type Members, withUpdatedMembers } from './members.ts';
import { MILLISECOND, type Micros } from './time.ts';

/** Each pass follows a chain of messages at least one step further. A transfer with an election has five steps. */
const MAX_PASSES = 8;

/** Returns the member that sent what the fact reports, and a test for the fact that precedes the sending. */
function causeOf(fact: Fact): readonly [sender: MemberId, isCause: (sent: Fact) => boolean] | undefined {
  const becomes = (role: string, term: number) => (sent: Fact) => sent.type === 'role' && sent.role === role && sent.term === term;
  switch (fact.type) {
    case 'timeout-now':
      return [fact.from, (sent) => sent.type === 'transfer' && sent.to === fact.by];
    case 'answered':
      return fact.pre || fact.answer !== 'cast' ? undefined : [fact.candidate, becomes('candidate', fact.term)];
    case 'heard':
      if (fact.pre || !fact.granted) return undefined;
      return [fact.from, (sent) => sent.type === 'answered' && !sent.pre && sent.answer === 'cast' && sent.term === fact.term];
    case 'follows':
      return fact.leader === undefined ? undefined : [fact.leader, becomes('leader', fact.term)];
    default:
      return undefined;
  }
}

/** A vote request raises the receiver's term in the lines just before its answer, so these move with the answer. */
function firstOfStep(facts: readonly Fact[], index: number): number {
  const [answer, before] = [facts[index], facts[index - 1]];
  const isSameStep = answer?.type === 'answered' && before?.type === 'role' && before.role === 'follower' && before.term === answer.term;
  return isSameStep && before.at === answer.at ? index - 1 : index;
}

const isInexact = ({ precision }: Fact): boolean => precision > MILLISECOND;

/** Moves the facts from `first` on forward to `at`, as far as their own times allow. Returns whether any moved. */
function postpone(facts: Fact[], first: number, at: Micros): boolean {
  let [end, limit] = [first, at];
  for (let fact = facts[end]; fact !== undefined && fact.at < limit; fact = facts[++end])
    limit = Math.min(limit, fact.at + fact.precision - 1);
  let hasMoved = false;
  for (let i = first; i < end; i++) {
    const fact = facts[i] as Fact;
    if (fact.at >= limit) continue;
    facts[i] = { ...fact, at: limit, precision: fact.precision - (limit - fact.at) };
    hasMoved = true;
  }
  return hasMoved;
}

export function inCausalOrder(members: Members): Members {
  if (!members.all.some(({ facts }) => facts.some(isInexact))) return members;
  const lists = new Map<Member | undefined, Fact[]>(members.all.map((member) => [member, [...member.facts]]));
  for (let pass = 0, hasMoved = true; hasMoved && pass < MAX_PASSES; pass++) {
    hasMoved = false;
    for (const facts of lists.values()) {
      for (let i = 0; i < facts.length; i++) {
        const fact = facts[i] as Fact;
        const cause = isInexact(fact) ? causeOf(fact) : undefined;
        const sender = cause && lists.get(members.of(cause[0]));
        if (cause === undefined || sender === undefined || sender === facts) continue;
        const sent = between(sender, fact.at - 1, fact.at + fact.precision - 1, ({ at }) => at).find(cause[1]);
        if (sent !== undefined && postpone(facts, firstOfStep(facts, i), sent.at + 1)) hasMoved = true;
      }
    }
  }
  const all = members.all.map((member) => ({ ...member, facts: lists.get(member) ?? [] }));
  return withUpdatedMembers(members, all);
}
