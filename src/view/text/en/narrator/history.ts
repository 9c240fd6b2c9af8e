/** English: the claims about configurations, the history of a request, snapshots, and how a violation came about. */

import type { ConfState, NodeId } from '#raft';
import { majoritySize } from '#sim';
import type { HistoryFacts, RetryCause } from '../../../narrator/claims/history.ts';
import type { Clauses } from '../../../narrator/claims/wording.ts';
import { changeOf } from '../../claim-parts.ts';
import { idRanges } from '../../id-ranges.ts';
import { refer } from '../../references.ts';
import { capitalized, duration, list, times, verb } from '../free-play/phrases.ts';
import { ref } from '../names.ts';
import { some } from '../reasons.ts';
import { notesText } from './notes.ts';
import { refusal } from './requests.ts';

const set = (ids: readonly NodeId[]): string => refer('node', ids, `{${idRanges(ids).join(', ')}}`);

function voters({ voters: ids, learners }: ConfState, when: string): string {
  const others = learners.length === 0 ? '' : `, with ${some(learners)} as ${verb(learners, 'a learner', 'learners')}`;
  if (ids.length === 1) return `the only voter is ${when} ${some(ids)}${others}`;
  return `the voters are ${when} ${some(ids)}${others}, so a majority is ${majoritySize(ids.length)} of ${ids.length}`;
}

function configuration(facts: HistoryFacts['configuration']): string {
  const { before, after, count, wasJoint } = facts;
  const learners = after.learners.filter((id) => !before.learners.includes(id));
  switch (changeOf(facts)) {
    case 'joint':
      return `the cluster is in joint consensus, in which the old voters ${set(after.votersOutgoing)} and the new voters ${set(after.voters)} each need a majority`;
    case 'left-joint':
      return `the cluster has left joint consensus: ${voters(after, 'now')}`;
    case 'none':
      return count > 1 ? `After ${count} changes, ${voters(after, 'again')}` : `That changes nothing: ${voters(after, 'still')}`;
    case 'learners':
      if (learners.length === 0) return voters(after, 'still');
      return `${some(learners)} ${verb(learners, 'is a learner and does', 'are learners and do')} not vote, so a majority is still ${majoritySize(after.voters.length)} of ${after.voters.length}`;
    case 'voters':
      return `${wasJoint ? 'After passing through joint consensus, ' : ''}${voters(after, 'now')}`;
  }
}

function retryCause(cause: RetryCause): string {
  if (cause.type === 'unanswered') return 'it got no response in time';
  if (cause.type === 'refused') return refusal(cause.refusal);
  const node = ref.node(cause.node);
  return { lost: `the message with which ${node} forwarded it was lost`, down: `${node} had gone down`, paused: `${node} was paused` }[
    cause.type
  ];
}

function unaware({ nodes, campaigners, effect }: HistoryFacts['unaware']): string {
  const fact = `${some(nodes)} ${verb(nodes, 'does not know that it was', 'do not know that they were')} removed`;
  const subject = campaigners.length === nodes.length ? verb(nodes, 'It', 'They') : capitalized(campaigners);
  if (effect === 'ignored') return `${fact}. ${subject} asked for votes, but the leader stays`;
  const elections = verb(campaigners, 'gets no heartbeats, so it starts', 'get no heartbeats, so they start');
  return effect === 'none' ? fact : `${fact}. ${subject} ${elections} elections that depose the leader`;
}

export const HISTORY_EN: Clauses<HistoryFacts> = {
  configuration,
  'joint-blocked': ({ half: { have, voters: all, needed }, isNew }) =>
    `Only ${have.length} of the ${isNew ? 'new' : 'old'} voters can take part, and ${needed} of ${all.length} are needed, so the cluster is stuck`,
  'change-repeated': ({ request, index }, names) =>
    `A late copy of ${names.request(request)} was committed too, as ${ref.entry(index)}. Nothing filters out a duplicated membership change`,
  unaware,
  'change-unknown': ({ nodes }) =>
    `${some(nodes)} never learned that the change was committed, so ${verb(nodes, 'it still needs', 'they still need')} a majority of the old voters, and too few of those are running`,
  'left-out': ({ node, leader }) =>
    `${ref.Node(node)} is not a member, so the leader, ${ref.node(leader)}, sends it no entries or heartbeats`,
  'no-machine': ({ nodes }) => `${some(nodes)} ${verb(nodes, 'is a member, but has', 'are members, but have')} never been started`,
  'removed-still-leads': ({ node }) =>
    `${ref.Node(node)} is no longer a member but still leads, and its heartbeats keep the others from electing a leader`,

  retried: ({ request, nodes, cause }, names) => {
    const retry = `the client retried ${names.request(request)}`;
    if (nodes.length === 1) return `${retry} at ${some(nodes)}, because ${retryCause(cause)}`;
    return `${retry} ${times(nodes.length)}, most recently at ${some(nodes.slice(-1))}. The first attempt failed because ${retryCause(cause)}`;
  },
  repeated: ({ request, indexes, isRetry }, names) => {
    const [name, entry] = [names.request(request), ref.entry(indexes[0] ?? 0)];
    if (indexes.length > 1) return `${name} is in the log ${times(indexes.length + 1)}, but was executed only once`;
    if (isRetry) return `${name} is in the log twice, but ${entry} got the stored response and was not executed`;
    return `A duplicate of ${name} became ${entry}, but was not executed again`;
  },
  'read-served': ({ service: { way, node, leader }, isRaftexample }) => {
    if (isRaftexample) return `In raftexample, ${ref.node(node)} reads its own store, without asking another node`;
    if (way === 'local') return `${ref.Node(node)} answered from its own state machine, without asking another node`;
    if (way === 'lease' && leader === node) return `${ref.Node(node)} answered under its lease, without a round of heartbeats`;
    if (way === 'lease') return `${ref.Node(node)} asked ${ref.node(leader)}, which relied on its lease instead of a round of heartbeats`;
    if (leader === node) return `${ref.Node(node)} first confirmed with a majority that it was still the leader`;
    return `${ref.Node(node)} first asked ${ref.node(leader)}, which confirmed with a majority that it was still the leader`;
  },
  'read-waited': ({ node, waitsFor, index, isOver }) => {
    const need = waitsFor === 'commit' ? 'commit an entry of its own term' : `apply ${ref.entry(index)}, the read index`;
    return `${waitsFor === 'commit' ? `As a new leader, ${ref.node(node)}` : ref.Node(node)} ${isOver ? 'first had to' : 'must first'} ${need}`;
  },
  'read-forgotten': ({ node }) => `${ref.Node(node)} could not confirm that it still led, and forgot the read when it stepped down`,
  'read-was-earlier': ({ write, value }, names) =>
    `the read that returned ${value ?? '“not found”'} began before ${names.request(write)} was committed, so it may return the older value`,
  'late-handover': ({ node, to }) =>
    `${ref.Node(node)} had given the transfer up, but its late TimeoutNow still made ${ref.node(to)} start an election`,
  'slow-copy': ({ node, time }) => `the copy for ${ref.node(node)} took ${duration(time)}, because its link is slow`,

  'awaited-newcomer': ({ request, node, time }, names) =>
    `${names.request(request)} had to wait ${duration(time)} for the new ${ref.node(node)}, which was still catching up`,
  'on-learners': ({ request, nodes }, names) =>
    `${some(nodes)} ${verb(nodes, 'has', 'have')} ${names.request(request)} too, but ${verb(nodes, 'a learner does', 'learners do')} not count`,
  'configuration-in-use': ({ nodes }) =>
    `${some(nodes)} already ${verb(nodes, 'uses', 'use')} the new configuration, because it takes effect as soon as it is in a log`,
  'configuration-undone': () => 'the nodes that had the entry have gone back to the previous configuration',
  'target-caught-up': ({ node, to }) => `${ref.Node(node)} first brought ${ref.node(to)} up to date, and only then sent it TimeoutNow`,
  'read-timed-out': ({ node }) => `the earlier read at ${ref.node(node)} timed out without a response`,
  'sent-as-new': ({ request }, names) => `${names.request(request)} was sent again as a new request, so it has been executed twice`,

  recovered: ({ nodes, snapshot }) =>
    snapshot > 0
      ? `${some(nodes)} restarted from its snapshot up to ${ref.entry(snapshot)}`
      : `${some(nodes)} restarted with ${verb(nodes, 'its saved term, vote and log', 'their saved terms, votes and logs')}`,
  'vote-remembered': ({ node, term, candidate }) =>
    `After its restart, ${ref.node(node)} remembered its vote in term ${term}, and refused ${ref.node(candidate)}`,
  'snapshot-resent': ({ node }) => `An earlier snapshot for ${ref.node(node)} was lost, so the leader sent one again`,
  'snapshots-taken': ({ nodes, index }) => `${some(nodes)} each take a snapshot up to ${ref.entry(index)}`,
  outrun: ({ node, count }) =>
    `${ref.Node(node)} has installed ${count} snapshots in a row, because the leader compacts its log further before each one arrives`,
  'keeps-tail': ({ node, index }) =>
    `${ref.Node(node)} keeps its uncommitted ${ref.entry(index)}, because an AppendEntries without entries deletes nothing`,
  'forgot-leader': ({ node, winner }) =>
    `${ref.Node(node)} had forgotten its leader, so it no longer ignored ${ref.node(winner)}’s requests for votes`,
  'rival-ignored': ({ node, leader }) =>
    `the voters that still heard from ${ref.node(leader)} ignored ${ref.node(node)}’s requests for votes`,

  notes: notesText,

  'disjoint-majorities': ({ winner, term, votes, other, majority, index }) => {
    const earlier = index === undefined ? `won term ${term} with` : `committed ${ref.entry(index)} on`;
    return `Two majorities had no node in common: ${ref.node(other)} ${earlier} ${set(majority)}, and ${ref.node(winner)} won term ${term} with ${set(votes)}`;
  },
  'voted-for-both': ({ node, term, winners }) =>
    `In term ${term}, ${ref.node(node)} voted both for ${list(winners.map(ref.node)).replace(' and ', ' and for ')}`,
  'voted-despite-entry': ({ node, winner, index, isOlderTerm }) =>
    isOlderTerm
      ? `${ref.Node(node)} had ${ref.entry(index)}, but voted for ${ref.node(winner)}, whose last entry was from a later term`
      : `${ref.Node(node)} had ${ref.entry(index)}, but voted for ${ref.node(winner)}, whose log was less up-to-date`,
  'lost-entry-voted': ({ node, winner, index }) =>
    `${ref.Node(node)} had been counted for ${ref.entry(index)}, but did not have it when it voted for ${ref.node(winner)}`,
  'read-outdated': ({ node, hasLease, readIndex, other, index }) =>
    `${ref.Node(node)} answered ${hasLease ? 'under a lease' : `with its state as of ${ref.entry(readIndex)}`}, although ${ref.node(other)} had already committed ${ref.entry(index)}`,
  'executed-twice': ({ request, isRetry, effect }, names) =>
    `${names.request(request)} was ${isRetry ? 'retried by its client' : 'duplicated by the network'} and executed twice${effect ? `, so ${effect.key} became ${effect.value} instead of ${effect.instead}` : ''}`,
  'logged-twice': ({ request, isRetry }, names) =>
    `${names.request(request)} is in the log twice, because ${isRetry ? 'its client retried' : 'the network duplicated its proposal'}`,
};
