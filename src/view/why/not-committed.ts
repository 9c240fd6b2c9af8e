/** Answers the question "Why is this entry not committed?" */

import type { Index, NodeId } from '#raft';
import { RULES } from '#raft';
import type { Frame, NodeView } from '#sim';
import { decides, entryAt, halvesOf, lastIdOf, lastIndexOf, leaderOf, nodeOf, storedOn } from '#sim';
import { commitAt } from '../summary/summary.ts';
import type { WhyText } from '../text/index.ts';
import type { Check, CheckGroup, Question, WhyNot, WhyNotContext } from './not-checks.ts';
import { answerOf, check, flightBetween, flightText, isPaper, linkCheck, termAt, upCheck } from './not-checks.ts';
import { whyNotWords } from './not-words.ts';

type Asked = Extract<Question, { readonly type: 'not-committed' }>;

export function whyNotCommitted(asked: Asked, context: WhyNotContext): WhyNot {
  const { frame, text } = context;
  const { index, term } = asked;
  const words = whyNotWords(text);
  const title = words.question.committed({ index, term });
  const knowing = frame.nodes.filter((node) => node.commit >= index);
  const committed = commitAt({ frame: context.frameAt, setup: () => context.setup }, index, frame.number);
  const askedNode = nodeOf(frame.nodes, asked.node);
  if (committed?.term === term && knowing.length > 0) return committedAlready(title, asked, knowing, askedNode, context);
  const leader = askedNode?.health === 'up' && askedNode.state === 'StateLeader' ? askedNode : leaderOf(frame);
  const nobody = check(false, 'no-leader', words.someoneLeads, words.noLeader);
  const checkGroups =
    leader === undefined
      ? [{ title: words.groupTitles.nobody, checks: [nobody] }]
      : [
          leaderCheckGroup(asked, leader, context),
          ...(termAt(leader, index, term) === term ? [othersCheckGroup(asked, leader, context)] : []),
        ];
  if (committed?.term === term)
    return { title, reason: 'commit-forgotten', answer: words.committed.forgotten(committed.node), checkGroups };
  if (committed !== undefined)
    return { title, reason: 'superseded', answer: words.committed.superseded(index, committed.term), checkGroups };
  const answer = answerOf(title, checkGroups, { reason: 'not-stored', answer: words.committed.notRecounted });
  const unheard = leader === undefined || answer.reason !== 'not-stored' ? [] : unacknowledgedVoters(asked, leader, frame);
  return unheard.length === 0 ? answer : { ...answer, answer: text.screen.sentences([answer.answer, words.committed.unheard(unheard)]) };
}

/**
 * Builds the answer for an entry that is committed. `knowing` are the nodes whose commit index covers it, which may not include the asked
 * node.
 */
function committedAlready(
  title: string,
  { node }: Asked,
  knowing: readonly NodeView[],
  askedNode: NodeView | undefined,
  { text }: WhyNotContext,
): WhyNot {
  const { committed } = whyNotWords(text);
  const ids = knowing.map((each) => each.id);
  if (askedNode === undefined || ids.includes(node)) return { title, reason: 'already', answer: committed.already(ids), checkGroups: [] };
  const learned = check(false, 'not-learned', committed.told(node), committed.toldUpTo(node, askedNode.commit), { rule: 'followerCommit' });
  const checkGroups = [{ title: whyNotWords(text).groupTitles.node(node), checks: [learned] }];
  return { title, reason: 'not-learned', answer: committed.notLearned(node, askedNode.commit, ids), checkGroups };
}

function leaderCheckGroup({ index, term }: Asked, leader: NodeView, { frame, text }: WhyNotContext): CheckGroup {
  const words = whyNotWords(text);
  const { id, log } = leader;
  const current = leaderOf(frame);
  const stale = current !== undefined && current.term > leader.term;
  const leadersTerm = termAt(leader, index, term);
  const halves = storedOn(leader, index);
  const has = leadersTerm === term;
  const inLog = has ? words.committed.isInLog(id, { index, term }) : words.committed.notInLog(id, lastIdOf(log), leadersTerm ?? 0);
  const checks = [
    check(true, 'no-leader', words.someoneLeads, words.leads(id, leader.term)),
    check(has, 'not-in-leaders-log', words.committed.inLog, inLog),
  ];
  // Acknowledgements at this index are for the leader's own entry, so they say nothing about another one.
  if (has) {
    checks.push(
      check(decides(halves), 'not-stored', words.committed.majority, words.committed.storedOn(halves), { rule: 'quorumSize' }),
      termCheck(index, term, leader, whyNotWords(text).committed),
    );
  }
  return { title: stale ? words.groupTitles.stale(id, leader.term) : words.groupTitles.leader(id), checks };
}

/** Checks that the entry is of the leader's term, or precedes an entry of that term that a majority has stored (paper 5.4.2). */
function termCheck(index: number, term: number, leader: NodeView, words: WhyText['not']['committed']): Check {
  const last = lastIndexOf(leader.log);
  let firstOfLeadersTerm = 0;
  for (let at = index; at <= last && firstOfLeadersTerm === 0; at++)
    if (RULES.mayCommit(entryAt(leader.log, at)?.term ?? 0, leader.term)) firstOfLeadersTerm = at;
  const covered = firstOfLeadersTerm > 0 && decides(storedOn(leader, firstOfLeadersTerm));
  const isOwn = RULES.mayCommit(term, leader.term);
  const detail = isOwn
    ? words.isOwnTerm(leader.term)
    : covered
      ? words.coveredBy(firstOfLeadersTerm, leader.term)
      : words.olderTerm(term, leader.term, firstOfLeadersTerm);
  return check(isOwn || covered, 'older-term', words.ownTerm, detail, { rule: 'mayCommit' });
}

/** Returns the voters that have the entry on disk without the leader knowing it. A commit needs their acknowledgements (paper 5.3). */
function unacknowledgedVoters({ index, term }: Asked, leader: NodeView, { nodes }: Frame): readonly NodeId[] {
  return votersOf(leader).filter((id) => {
    const [node, match] = [nodeOf(nodes, id), leader.progress.find((peer) => peer.id === id)?.match ?? 0];
    return id !== leader.id && match < index && node !== undefined && termAt(node, index, term) === term && isDurable(node, index);
  });
}

const votersOf = (leader: NodeView): readonly NodeId[] =>
  [...new Set(halvesOf(leader.conf, () => true).flatMap((half) => half.voters))].sort((a, b) => a - b);

const isDurable = ({ durable, log }: NodeView, index: Index): boolean => durable.last.index >= index || log.snapshot.index >= index;

/** Checks for each voter whether the leader has its acknowledgement of the entry. */
function othersCheckGroup(asked: Asked, leader: NodeView, context: WhyNotContext): CheckGroup {
  return {
    title: whyNotWords(context.text).groupTitles.others,
    checks: votersOf(leader).map((id) => voterCheck(id, asked, leader, context)),
  };
}

function voterCheck(id: NodeId, asked: Asked, leader: NodeView, context: WhyNotContext): Check {
  const { text, frame } = context;
  const { committed } = whyNotWords(text);
  const match = leader.progress.find((peer) => peer.id === id)?.match ?? 0;
  const claim = committed.has(id);
  if (match >= asked.index) return check(true, '', claim, committed.hasDetail(match));
  const node = nodeOf(frame.nodes, id);
  const detail = node === undefined ? whyNotWords(text).isAbsent(id) : missingText(node, asked, leader, context);
  return check(false, 'not-stored', claim, detail);
}

/** Explains why the leader has no acknowledgement of the entry from this voter. */
function missingText(node: NodeView, { index, term }: Asked, leader: NodeView, context: WhyNotContext): string {
  const { text, frame } = context;
  const { committed } = whyNotWords(text);
  const { id } = node;
  const up = upCheck(context, node, id);
  if (!up.holds) return up.detail;
  const storedTerm = termAt(node, index, term);
  if (storedTerm === term) {
    if (!isDurable(node, index) || id === leader.id) return committed.inMemory(id);
    const types = isPaper(context) ? (['MsgAppResp', 'MsgHeartbeatResp'] as const) : (['MsgAppResp'] as const);
    const answer = flightBetween(frame, id, leader.id, types, ({ message }) => !message.reject && message.index >= index);
    const returnLink = linkCheck(context, id, leader.id, ['MsgAppResp']);
    const how = answer !== undefined ? flightText(context, answer).detail : returnLink.holds ? '' : returnLink.detail;
    return `${committed.answerMissing(id)}${how === '' ? '' : ` ${how}`}`;
  }
  const coming = flightBetween(frame, leader.id, id, ['MsgApp', 'MsgSnap'], ({ message }) => {
    return message.type === 'MsgSnap' || (message.index < index && message.index + message.entries.length >= index);
  });
  const link = linkCheck(context, leader.id, id, ['MsgApp', 'MsgSnap']);
  const how = coming !== undefined ? flightText(context, coming).detail : link.holds ? '' : link.detail;
  const there = storedTerm === undefined ? committed.notThere(id, lastIdOf(node.log)) : committed.otherThere(id, storedTerm);
  return `${there}${how === '' ? '' : ` ${how}`}`;
}
