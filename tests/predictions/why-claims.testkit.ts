/** Predictions in the why-not answers, checked against the frames that follow. */

import { decodeRequest } from '#node';
import type { EntryId, Message, NodeId } from '#raft';
import type { ClientCall, Frame, NodeView } from '#sim';
import { entryAt, lastIdOf, lastIndexOf, leaderOf, tickOf } from '#sim';
import { WHY_WORDS } from '#view/text';
import type { Question } from '#view/why';
import { whyNot } from '#view/why';
import type { Claim, FrameTest, Future, Sentence } from './claim.testkit.ts';
import { receives, sends, stores, view, withSentences } from './claim.testkit.ts';

type Asked<T extends Question['type']> = Extract<Question, { readonly type: T }>;

/** `undefined`: the answer predicts nothing. */
type Verdict = boolean | undefined;

interface Answer {
  readonly reason: string;
  readonly text: string;
  /** The first numeric arguments of that sentence of the answer, by its key below `why.not`. */
  readonly numbersOf: (key: string) => readonly number[];
}

export function whyClaims(future: Future): readonly Claim[] {
  const { now: frame, run } = future;
  const frameAt = (number: number): Frame => run.frames[number] as Frame;
  return questionsAbout(frame).flatMap((question) => {
    const [result, sentences] = withSentences((text) => whyNot(question, { frame, frameAt, setup: run.setup, text }));
    const numbersOf = (key: string) =>
      sentences.find((each) => each.key === `why.not.${key}` && result.answer.includes(each.text))?.numbers ?? [];
    const verdicts: (readonly [string, Verdict, string])[] = [
      [
        `${question.type}: ${result.reason}`,
        verdictOf(question, { reason: result.reason, text: result.answer, numbersOf }, future),
        result.answer,
      ],
      ...sentences.map((sentence) => [sentence.key, sentenceVerdict(sentence, question, future), sentence.text] as const),
    ];
    return verdicts.flatMap(([kind, cameTrue, text]) =>
      cameTrue === undefined ? [] : [{ kind, cameTrue, text: `${result.title} ${text}` }],
    );
  });
}

function questionsAbout({ nodes, calls }: Frame): readonly Question[] {
  return [
    ...calls.map(({ call }): Question => ({ type: 'not-served', call })),
    ...nodes.flatMap(({ id: node, log, commit, state, progress }): readonly Question[] => [
      { type: 'not-leader', node },
      { type: 'not-voting', node, candidate: 0 },
      ...(state === 'StateLeader' ? progress.map(({ id: to }): Question => ({ type: 'not-sending', node, to })) : []),
      ...[...new Set([commit + 1, lastIndexOf(log)])].flatMap((index): readonly Question[] => {
        const term = entryAt(log, index)?.term;
        return term === undefined ? [] : [{ type: 'not-committed', node, index, term }];
      }),
    ]),
  ];
}

function verdictOf(question: Question, answer: Answer, future: Future): Verdict {
  switch (question.type) {
    case 'not-served':
      return servedVerdict(future.now.calls.find(({ call }) => call === question.call) as ClientCall, answer, future);
    case 'not-committed':
      return committedVerdict(question, answer, future);
    case 'not-leader':
      return leaderVerdict(question, answer, future);
    case 'not-voting':
      return votingVerdict(question, answer, future);
    default:
      return sendingVerdict(question, answer, future);
  }
}

/** An injected disk error stops the node, which then does nothing more. */
function stops(id: NodeId): FrameTest {
  return (frame) => view(frame, id).health === 'stopped';
}

function installs({ facts }: Frame): boolean {
  return facts.some(({ type }) => type === 'SnapshotInstalled');
}

function either(...tests: readonly FrameTest[]): FrameTest {
  return (frame) => tests.some((test) => test(frame));
}

/** Sentences that name a time or a decision, wherever in an answer they appear. */
function sentenceVerdict({ key, numbers }: Sentence, question: Question, future: Future): Verdict {
  const [first = 0, second = 0] = numbers;
  const { now } = future;
  switch (key) {
    case 'why.not.flying': {
      const due = now.flights.filter(({ message, due }) => message.from === first && due === now.time + second);
      return due.some(
        ({ id, message }) =>
          !future.never(stops(message.to)) || future.after(second, ({ event }) => event.type === 'deliver' && event.flight.id === id),
      );
    }
    case 'why.not.sending.behindDisk':
    case 'why.not.served.diskBusy':
    case 'why.not.leader.writing':
      return future.after(second, stores(first));
    case 'why.not.leader.counting':
    case 'why.not.leader.follows':
      return question.type === 'not-leader' ? timesOut(view(now, question.node), numbers.at(-1) ?? 0, future) : undefined;
    case 'why.not.leader.wouldNot': {
      const ids = question.type === 'not-leader' ? [first, question.node] : [];
      const logsChange: FrameTest = (frame) => ids.some((id) => view(frame, id).log !== view(now, id).log);
      // A request that is already in flight may describe an older log.
      const last = JSON.stringify(lastIdOf(view(now, ids[1] ?? 0).log));
      const grants: FrameTest = ({ facts }) =>
        facts.some((fact) => fact.type === 'VoteCast' && fact.node === first && JSON.stringify(fact.candidateLast) === last);
      return future.notBefore(grants, logsChange);
    }
    default:
      return undefined;
  }
}

/** Unless a message or a disk write comes first, the election timer fires after `delay`, give or take two ticks. */
function timesOut(node: NodeView, delay: number, future: Future): Verdict {
  const next = future.first(({ event }) => event.type !== 'origin' && event.type !== 'call-timeout' && event.node === node.id);
  const slack = 2 * tickOf(future.run.setup, node.faults);
  const late = (next?.time ?? Number.POSITIVE_INFINITY) - future.now.time - delay;
  return next?.event.type === 'timer' ? Math.abs(late) <= slack : late <= slack;
}

/** Reasons after which, without a command, there is never a response. */
const FINAL: ReadonlySet<string> = new Set([
  ...['dropped', 'forgotten', 'in-snapshot', 'not-in-log', 'superseded', 'leader-changed', 'ignored'],
  ...['lost', 'cut', 'filtered', 'held', 'paused', 'down', 'absent'],
]);

function servedVerdict(call: ClientCall, answer: Answer, future: Future): Verdict {
  const { reason, numbersOf } = answer;
  const { node } = call;
  const { frames } = future.run;
  const produces: FrameTest = ({ event, facts }) =>
    event.type !== 'origin' &&
    event.node === node &&
    facts.some(
      (fact) => (fact.type === 'ReadServed' || fact.type === 'Applied' || fact.type === 'RequestRepeated') && fact.call === call.call,
    );
  const answered: FrameTest = ({ calls }) => calls.some((each) => each.call === call.call && each.result?.ok === true);
  const retries: FrameTest = ({ event }) => event.type === 'retry' && event.call === call.call;
  const producedBefore = frames.slice(call.askedIn, future.now.number + 1).some(produces);
  if (reason === 'already') return call.status === 'answered';
  if (reason === 'too-late') return call.status === 'unknown' && producedBefore;
  // The answer describes the latest attempt, and must say that there are others.
  if (call.attempts > 1) return call.status === 'pending' ? answer.text.includes('earlier attempt') : undefined;
  if (reason === 'in-snapshot' && producedBefore) return false;
  const waitsFor = (cause: FrameTest): boolean => future.notBefore(answered, either(cause, retries));
  if (FINAL.has(reason) || (reason === 'no-leader' && call.op.type === 'get')) return waitsFor(() => false);
  const isOfCall = ({ entries }: Message): boolean =>
    entries.some(({ data }) => data !== undefined && (data.length === 4 ? data[0] === call.call : decodeRequest(data)?.call === call.call));
  const anyNode = (test: (id: NodeId) => FrameTest): FrameTest => either(...future.now.nodes.map(({ id }) => test(id)));
  switch (reason) {
    case 'on-its-way':
      return waitsFor(anyNode((id) => receives(id, isOfCall)));
    case 'disk': {
      const [sender = 0] = numbersOf('sending.behindDisk');
      return !future.never(either(sends(sender, isOfCall), stops(sender))) && waitsFor(sends(sender, isOfCall));
    }
    case 'disk-at-node': {
      const served = future.first(either(produces, stops(node), (frame) => view(frame, node).applied < view(frame, node).commit));
      return served !== undefined && future.notBefore(produces, stores(node));
    }
    case 'not-confirmed':
      return waitsFor(anyNode((id) => receives(id, (message) => message.type === 'MsgHeartbeatResp' || isOfCall(message))));
    case 'no-commit-in-term':
      return waitsFor((frame) =>
        frame.nodes.some(({ id, state, commit }) => state === 'StateLeader' && commit > view(future.now, id).commit),
      );
    case 'not-applied': {
      const [index = view(future.now, node).applied + 1] = [...numbersOf('served.notApplied'), ...numbersOf('served.notExecuted')];
      const applied = future.first((frame) => view(frame, node).applied >= index);
      // A snapshot serves a read, but holds no result for a write.
      const hasOtherWait = applied !== undefined && ((installs(applied) && call.op.type !== 'get') || view(applied, node).flushDue > 0);
      return hasOtherWait || numbersOf('served.onlyVoter').length > 0
        ? waitsFor((frame) => frame === applied)
        : future.first(produces) === applied;
    }
    case 'parked':
      return waitsFor(({ facts }) => facts.some(({ type }) => type === 'BecameLeader'));
    case 'not-learned':
      return waitsFor((frame) => view(frame, node).commit > view(future.now, node).commit);
    case 'not-stored':
    case 'older-term':
    case 'not-in-leaders-log':
    case 'no-leader':
    case 'commit-forgotten':
      return waitsFor((frame) => frame.nodes.some(({ id, commit }) => commit > view(future.now, id).commit));
    default:
      // Includes "nothing is missing": the response must then come before any other event.
      return answered(frames[future.now.number + 1] ?? future.now);
  }
}

/** The first frame of the run in which the index is committed, the node that committed it, and the entry's term. */
function commitOf(
  index: number,
  frames: readonly Frame[],
): { readonly frame: Frame; readonly node: NodeView; readonly term: number | undefined } | undefined {
  const frame = frames.find(({ nodes }) => nodes.some(({ commit }) => commit >= index));
  const node = frame?.nodes.find(({ commit }) => commit >= index);
  if (frame === undefined || node === undefined) return undefined;
  const before = view(frames[frame.number - 1] as Frame, node.id);
  return { frame, node, term: (entryAt(node.log, index) ?? entryAt(before.log, index))?.term ?? node.term };
}

function committedVerdict({ node, index, term }: Asked<'not-committed'> & EntryId, { reason }: Answer, future: Future): Verdict {
  const { now, run } = future;
  const commit = commitOf(index, run.frames);
  const isCommitted = commit?.term === term;
  const wasCommitted = isCommitted && commit.frame.number <= now.number;
  if (reason === 'already' || reason === 'not-learned' || reason === 'commit-forgotten') return wasCommitted;
  if (reason === 'superseded') return !isCommitted;
  if (wasCommitted) return false;
  const commits: FrameTest = (frame) => isCommitted && frame === commit.frame;
  const own = view(now, node);
  const leader = own.health === 'up' && own.state === 'StateLeader' ? own : leaderOf(now);
  if (leader === undefined)
    return reason === 'no-leader' && future.notBefore(commits, ({ facts }) => facts.some(({ type }) => type === 'BecameLeader'));
  const byLeader: FrameTest = (frame) => commits(frame) && commit?.node.id === leader.id && commit.node.term === leader.term;
  if (reason === 'not-in-leaders-log') return future.never(byLeader);
  const acknowledged = either(
    receives(leader.id, ({ type }) => type === 'MsgAppResp'),
    stores(leader.id),
  );
  return (reason === 'not-stored' || reason === 'older-term') && future.notBefore(byLeader, acknowledged);
}

function leaderVerdict({ node }: Asked<'not-leader'>, { reason }: Answer, future: Future): Verdict {
  const wins: FrameTest = ({ facts }) => facts.some((fact) => fact.type === 'BecameLeader' && fact.node === node);
  const before = view(future.now, node);
  switch (reason) {
    case 'already':
    case 'stale':
      return undefined;
    case 'down':
      return before.incarnation === 0 ? undefined : future.never(wins);
    case 'paused':
      return future.never(wins);
    case 'learner':
    case 'not-member':
      return future.notBefore(wins, (frame) => view(frame, node).conf !== before.conf);
    case 'votes':
      return future.notBefore(wins, ({ facts }) => facts.some((fact) => fact.type === 'VoteReceived' && fact.node === node));
    case 'unapplied-change':
    case 'snapshot-pending':
      return future.notBefore(
        wins,
        either(
          stores(node),
          receives(node, ({ type }) => type === 'MsgVoteResp'),
        ),
      );
    case 'timer':
    case 'follows':
    case 'disk':
      return future.notBefore(wins, ({ facts }) => facts.some((fact) => fact.type === 'ElectionStarted' && fact.node === node));
    default:
      return false;
  }
}

function votingVerdict({ node }: Asked<'not-voting'>, { reason, numbersOf }: Answer, future: Future): Verdict {
  const { now, run } = future;
  const grants =
    (candidate: NodeId, term: number): FrameTest =>
    (frame) =>
      receives(node, (message) => message.type === 'MsgVote' && message.from === candidate && message.term === term)(frame) &&
      frame.facts.some(({ type }) => type === 'VoteCast');
  const [, candidate, term = 0] = numbersOf('voting.already');
  if (candidate !== undefined) return run.frames.slice(0, now.number + 1).some(grants(candidate, term));
  const [takenTerm, vote] = numbersOf('voting.takenDetail');
  if (takenTerm !== undefined) return now.nodes.every(({ id }) => id === vote || future.never(grants(id, takenTerm)));
  if (reason !== 'writing') return undefined;
  const [sender = node] = numbersOf('sending.behindDisk');
  const isAwaited = ({ type, to }: Message): boolean =>
    sender === node ? /VoteResp$/.test(type) : (run.setup.asyncStorageWrites ? /^MsgVote$/ : /Vote$/).test(type) && to === node;
  // With asynchronous writes, a slow disk can have a backlog that outlasts the run.
  const hasBacklog = run.setup.asyncStorageWrites && view(run.head, sender).flushDue > 0;
  const isSent = !future.never(either(sends(sender, isAwaited), stops(sender)));
  return (isSent || hasBacklog) && future.notBefore(sends(sender, isAwaited), stores(sender));
}

function sendingVerdict({ node, to }: Asked<'not-sending'>, { reason, text }: Answer, future: Future): Verdict {
  const before = view(future.now, node);
  const carriesEntries = (message: Message): boolean =>
    message.to === to && (message.type === 'MsgSnap' || (message.type === 'MsgApp' && message.entries.length > 0));
  const sendsEntries = sends(node, carriesEntries);
  const stepsDown: FrameTest = (frame) =>
    view(frame, node).term !== before.term || view(frame, node).state !== 'StateLeader' || stops(node)(frame);
  const reply = receives(node, ({ from, type }) => from === to && (type === 'MsgAppResp' || type === 'MsgHeartbeatResp'));
  const report: FrameTest = ({ event }) => event.type === 'feedback' && event.node === node;
  const waitsFor = (...causes: readonly FrameTest[]): boolean => future.notBefore(sendsEntries, either(stepsDown, ...causes));
  const appends: FrameTest = (frame) => lastIndexOf(view(frame, node).log) > lastIndexOf(before.log);
  const rejoins: FrameTest = (frame) => view(frame, node).conf !== before.conf;
  switch (reason) {
    case 'snapshot':
      return waitsFor(
        report,
        rejoins,
        receives(node, ({ from, type }) => from === to && type === 'MsgAppResp'),
      );
    case 'probe-paused':
    case 'window-full':
    case 'inactive':
      return waitsFor(reply, rejoins);
    case 'up-to-date':
      return waitsFor(appends, rejoins);
    case 'all-sent':
      return waitsFor(appends, reply, rejoins);
    case 'disk':
      return (
        waitsFor(stores(node)) &&
        !future.never(
          either(
            sends(node, (message) => message.to === to),
            stops(node),
          ),
        )
      );
    case 'soon': {
      const trigger = future.first(
        either(
          stepsDown,
          appends,
          receives(node, ({ from, type }) => from === to && type === 'MsgHeartbeatResp'),
        ),
      );
      if (text !== WHY_WORDS.en.why.not.sending.could || trigger === undefined || stepsDown(trigger)) return undefined;
      const sent = future.first(either(sendsEntries, stops(node)));
      return sent !== undefined && (sent.number <= trigger.number || view(trigger, node).flushDue > 0);
    }
    case 'cut':
    case 'held':
    case 'filtered':
    case 'down':
    case 'paused': {
      // Entries that are appended later are never acknowledged to this leader.
      const match = (frame: Frame): number => view(frame, node).progress.find(({ id }) => id === to)?.match ?? 0;
      return future.notBefore((frame) => match(frame) > lastIndexOf(before.log), stepsDown);
    }
    default:
      return undefined;
  }
}
