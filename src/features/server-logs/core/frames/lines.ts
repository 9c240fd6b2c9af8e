/** Builds steps from ordinary log lines. A message is drawn only where both its sender and its receiver logged it. */
import type { NodeId, Term } from '#raft';
import { type Fact, placeOf } from '../facts.ts';
import type { Member } from '../members.ts';
import { type ObservedRun, shownMembers } from '../run.ts';
import { SECOND } from '../time.ts';
import { processStepsOf } from './processes.ts';
import { type VoteExchange, voteExchangesOf } from './requests.ts';
import {
  inCausalOrder,
  type LogStep,
  type ObservedMessage,
  observedMessage,
  STATES,
  type StepDescription,
  type ViewChange,
} from './step.ts';

export function stepsOfLines(run: ObservedRun): readonly LogStep[] {
  const builder = new LineStepBuilder(run);
  return inCausalOrder(
    shownMembers(run).map((member, i) =>
      [...processStepsOf(run, member, i + 1), ...member.facts.flatMap((fact) => builder.stepOf(member, fact) ?? [])].sort(
        (a, b) => a.at - b.at,
      ),
    ),
  );
}

type LineMessages = Pick<LogStep, 'sends' | 'ends'>;

/** Turns facts into steps. A member's node ID is its position among the shown members, starting at 1. */
class LineStepBuilder {
  readonly #run: ObservedRun;
  readonly #nodeIds: ReadonlyMap<Member | undefined, NodeId>;
  readonly #messages: ReadonlyMap<Fact, LineMessages>;

  constructor(run: ObservedRun) {
    this.#run = run;
    this.#nodeIds = new Map(shownMembers(run).map((member, i) => [member, i + 1]));
    this.#messages = this.#messagesByLine(voteExchangesOf(run));
  }

  /** Returns the step for a fact, or undefined if the fact has no visible effect. */
  stepOf(member: Member, fact: Fact): LogStep | undefined {
    const node = this.#node(member);
    const messages = this.#messages.get(fact);
    const step = (what: StepDescription['what'], change?: ViewChange, other?: Member, more?: Partial<LogStep>): LogStep => {
      const term = 'term' in fact ? fact.term : 0;
      const says = { what, who: member.label, other: other?.label ?? '', term };
      const then = 'pre' in fact && fact.pre ? [{ ...says, what: 'pre-vote' as const }] : [];
      return { at: fact.at, node, line: placeOf(fact), says, then, change, ...messages, ...more };
    };
    const of = (id: string) => this.#run.members.of(id);
    switch (fact.type) {
      case 'role': {
        const vote = fact.role === 'candidate' ? node : 0;
        return step(fact.role, (view) => ({
          state: STATES[fact.role],
          vote: fact.term > view.term ? vote : view.vote,
          term: fact.term,
          votes: fact.role === 'leader' ? view.votes : [],
        }));
      }
      case 'follows': {
        const leader = of(fact.leader ?? '');
        // The leader's own "became leader" line makes that step.
        if (leader === member) return undefined;
        const change = () => ({ lead: this.#node(leader), term: fact.term });
        if (leader === undefined && of(fact.was ?? '') === member) return step('no-longer-leads', change);
        return step(leader === undefined ? 'lost-leader' : 'follows', change, leader, this.#leaderWithoutLog(leader, fact.term));
      }
      case 'campaign':
        return step('campaign');
      case 'asked':
        return messages === undefined ? undefined : step(messages.sends === undefined ? 'unheard' : 'asked', undefined, of(fact.to));
      case 'answered': {
        const candidate = of(fact.candidate);
        const isVote = fact.answer === 'cast' && !fact.pre;
        return step(fact.answer, isVote ? () => ({ vote: this.#node(candidate), term: fact.term }) : undefined, candidate);
      }
      case 'heard': {
        const from = of(fact.from);
        const id = this.#node(from);
        const change: ViewChange = ({ votes }) => ({ votes: [...votes.filter((vote) => vote.id !== id), { id, granted: fact.granted }] });
        return step(fact.granted ? 'granted' : 'denied', change, from);
      }
      case 'voters': {
        // A starting member replays all past configurations, so keep only the real changes.
        if (!this.#run.voters.some((each) => each.fact === fact)) return undefined;
        const voters = fact.voters.flatMap((id) => this.#node(of(id)) || []).sort((a, b) => a - b);
        return step('members', ({ conf }) => ({ conf: { ...conf, voters } }));
      }
      case 'higher-term':
        // A request with a higher term is followed by a "became follower" line, which makes that step.
        return fact.message.endsWith('Resp') ? step(fact.type, undefined, of(fact.from)) : undefined;
      case 'lower-term':
        return step(fact.type, undefined, of(fact.from));
      case 'transfer':
        return step(fact.type, undefined, of(fact.to));
      case 'network':
        return step(fact.connected ? 'connected' : 'cut');
      case 'no-quorum':
      case 'restored':
      case 'no-space':
        return step(fact.type);
      default:
        return undefined;
    }
  }

  #node(member: Member | undefined): NodeId {
    return this.#nodeIds.get(member) ?? 0;
  }

  /** Marks a member without a log as the leader, because another member follows it. */
  #leaderWithoutLog(leader: Member | undefined, term: Term): Partial<LogStep> {
    if (leader === undefined || leader.files.length > 0) return {};
    const change: ViewChange = (view) => (view.term > term ? {} : { health: 'up', incarnation: 1, state: 'StateLeader', term });
    return { about: { node: this.#node(leader), change } };
  }

  /** Returns the messages that each line sends or receives. */
  #messagesByLine(requests: readonly VoteExchange[]): ReadonlyMap<Fact, LineMessages> {
    const messages = new Map<Fact, LineMessages>();
    const note = (fact: Fact, part: LineMessages) => messages.set(fact, { ...messages.get(fact), ...part });
    for (const request of requests) {
      const { asked, answered, heard } = request;
      // A missing line shows neither an arrival nor a loss, so no message is drawn.
      if (answered === undefined) {
        note(asked, {});
        continue;
      }
      const requestMessage = this.#messageBetween(request, asked, answered);
      note(asked, { sends: [requestMessage] });
      note(answered, { ends: requestMessage });
      if (heard === undefined) continue;
      const responseMessage = this.#messageBetween(request, answered, heard);
      note(answered, { sends: [responseMessage] });
      note(heard, { ends: responseMessage });
    }
    return messages;
  }

  #messageBetween({ from, to, asked }: VoteExchange, sent: Fact, arrived: Fact): ObservedMessage {
    const [candidate, voter] = [this.#node(from), this.#node(to)];
    const isAnswer = sent !== asked;
    const kind = asked.pre ? 'MsgPreVote' : 'MsgVote';
    const fields = isAnswer
      ? { from: voter, to: candidate, term: asked.term, reject: arrived.type === 'heard' && !arrived.granted }
      : { from: candidate, to: voter, term: asked.term, logTerm: asked.last.term, index: asked.last.index };
    return observedMessage(isAnswer ? `${kind}Resp` : kind, fields, { sentAt: sent.at, arrivedAt: arrived.at, seenFor: SECOND });
  }
}
