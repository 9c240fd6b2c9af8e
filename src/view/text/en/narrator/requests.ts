/** English: the claims about requests. */
import { plural } from '#common';
import type { NodeId } from '#raft';
import type { RefusalCause, Request, RequestFacts, Verdict } from '../../../narrator/claims/requests.ts';
import type { Clauses, Names } from '../../../narrator/claims/wording.ts';
import type { RefusalReason } from '../../../summary/facts.ts';
import { list, verb } from '../free-play/phrases.ts';
import { ref } from '../names.ts';
import { some } from '../reasons.ts';
import { majority, share } from './majorities.ts';

const VERDICTS: Readonly<Record<Verdict, readonly [one: string, many?: string]>> = {
  committed: ['is committed', 'are committed'],
  acknowledged: ['is committed and acknowledged'],
  awaited: ['is committed, but the client is still waiting'],
  unconfirmed: ['is committed, but the client got no response'],
  uncommitted: ['is not committed', 'are not committed'],
  doomed: ['cannot be committed'],
  discarded: ['was discarded', 'were discarded'],
  refused: ['was refused', 'were refused'],
  unsent: ['was not sent', 'were not sent'],
  mismatch: ['failed its comparison'],
  waiting: ['is still waiting'],
  unanswered: ['got no response'],
  transferred: ['succeeded'],
  transferring: ['has not finished'],
  'transfer-failed': ['failed'],
};

const REFUSALS: Readonly<Record<RefusalReason, (node: string) => string>> = {
  'not-running': (node) => `${node} was not running`,
  paused: (node) => `${node} was paused`,
  'no-leader': (node) => `${node} knew no leader`,
  'not-leader': (node) => `${node} was not the leader`,
  transferring: (node) => `${node} was transferring its leadership`,
  'over-limit': (node) => `${node} had too many uncommitted bytes`,
  'not-member': (node) => `${node} was no longer a member`,
  other: (node) => `${node} did not take it`,
  'change-pending': () => 'an earlier change was pending',
  'still-joint': () => 'the configuration was still joint',
  'not-joint': () => 'the configuration was not joint',
  'new-leader': (node) => `${node} had committed nothing in its term`,
  impossible: () => 'the change is impossible, so it was cancelled',
  learner: () => 'a learner cannot lead',
  'already-leader': () => 'the target was already a leader',
  replaced: () => 'a later transfer replaced it',
  'not-voter': () => 'the target was not a voter',
  'timed-out': () => 'the target did not take over within an election timeout',
  'target-not-running': () => 'it timed out while the target was not running',
  'target-behind': () => 'the target did not catch up within an election timeout',
  'other-winner': (node) => `${node} won instead`,
  'own-election': (node) => `${node} won an election without the handover`,
};

const CLIENTS = {
  acknowledged: 'Yet the client got ok',
  waiting: 'The client is still waiting',
  'timed-out': 'The client got no response before its timeout',
  unanswered: 'The client got no response',
};

const RESPONSES = { none: '', ok: ', and acknowledged', mismatch: ', but the comparison failed' };

export const refusal = ({ reason, node }: RefusalCause): string => REFUSALS[reason](ref.node(node));
const wereCounted = (count: number, noun: string): string => `${plural(count, noun)} ${count === 1 ? 'was' : 'were'}`;
const copiesFor = (ids: readonly NodeId[], write?: string): string =>
  `The ${verb(ids, 'copy', 'copies')}${write === undefined ? '' : ` of ${write}`} for ${some(ids)} ${verb(ids, 'was', 'were')}`;

function verdictOn(requests: readonly Request[], verdict: Verdict, names: Names): string {
  const [one, many = one] = VERDICTS[verdict];
  const noun = requests.every(({ kind }) => kind.type === 'write') ? 'writes' : 'requests';
  return `${requests.length > 2 ? `${requests.length} ${noun}` : list(requests.map(names.request))} ${verb(requests, one, many)}`;
}

function valueText(value: string | null, isStale: boolean): string {
  if (value === null) return isStale ? 'a stale “not found”' : '“not found”';
  return isStale ? `the stale value ${value}` : value;
}

export const REQUESTS_EN: Clauses<RequestFacts> = {
  verdict: ({ requests, verdict }, names) => verdictOn(requests, verdict, names),
  'read-returned': ({ request, value, isStale }, names) => `${names.request(request)} returned ${valueText(value, isStale)}`,
  survives: ({ request }, names) => `${names.request(request)} survives`,
  'write-lost': ({ request, isAcknowledged }, names) =>
    `${isAcknowledged ? 'An acknowledged' : 'A committed'} write is lost: ${names.request(request)}`,
  'won-without': ({ request, node }, names) =>
    `${ref.Node(node)} won without the acknowledged ${names.request(request).replace(/^the /, '')}`,
  'steady-acknowledged': ({ count }) => `${wereCounted(count, 'steady write')} acknowledged`,
  'steady-total': ({ count, isOver }) =>
    isOver
      ? `In all, ${wereCounted(count, 'steady write')} acknowledged`
      : `${plural(count, 'steady write')} ${count === 1 ? 'has' : 'have'} been acknowledged so far`,
  'steady-discarded': ({ count }) => `${wereCounted(count, 'uncommitted write')} discarded`,

  'committed-by': ({ request, node, majority: ids, isJoint }, names) => {
    const majorities = isJoint ? 'majorities of the old and of the new voters' : 'a majority';
    return `${ref.Node(node)} committed ${names.request(request)} once ${majorities}${ids.length === 0 ? '' : `, ${some(ids)},`} had stored it`;
  },
  'each-committed': ({ node }) => `${ref.Node(node)} committed each of these writes once a majority had stored it`,
  inherited: ({ request, node }, names) =>
    `${ref.Node(node)} had ${names.request(request)} when it won, and committed it along with an entry of its own term`,
  forwarded: ({ request, node, leader }, names) => `${ref.Node(node)} forwarded ${names.request(request)} to ${ref.node(leader)}`,
  'copies-resent': ({ nodes, wereDropped, entry }, names) =>
    `${copiesFor(nodes, names.write(entry))} ${wereDropped ? 'dropped' : 'lost'} and sent again`,
  'copies-lost': ({ nodes, wereDropped }) => `${copiesFor(nodes)} ${wereDropped ? 'dropped' : 'lost'}`,
  'replies-dropped': ({ nodes }) =>
    `${verb(nodes, 'An acknowledgement', 'Acknowledgements')} from ${some(nodes)} ${verb(nodes, 'was', 'were')} dropped`,
  'crashed-before-reply': ({ request, node }, names) =>
    `${ref.Node(node)} crashed before it could answer the client that sent ${names.request(request)}`,
  'no-response': ({ request, hadGivenUp }, names) =>
    `The client that sent ${names.request(request)} ${hadGivenUp ? 'had already timed out, so it ' : ''}got no response`,
  'client-waits': ({ request }, names) => `The client that sent ${names.request(request)} is still waiting`,

  'too-few-copies': ({ request, copies }, names) => `${names.request(request)} is on ${share(copies)}; ${majority(copies)}`,
  holders: ({ request, nodes }, names) =>
    `${some(nodes)} ${verb(nodes, 'has', 'have')} ${names.request(request)} in ${verb(nodes, 'its log', 'their logs')}`,
  'in-no-log': ({ request, node }, names) => `${names.request(request)} was sent to ${ref.node(node)}, but no log has it`,
  'compared-value': ({ key, expected, value }) =>
    `The compare-and-swap expected ${key} to be ${expected ?? 'absent'}, but ${key} was ${value ?? 'absent'}`,
  'still-saving': ({ nodes }) =>
    `${some(nodes)} cannot acknowledge it until ${verb(nodes, 'its slow disk has', 'their slow disks have')} saved it`,
  unacknowledged: ({ node }) => `${ref.Node(node)} has not received the acknowledgements of a majority`,
  'leader-lacks': ({ request, node }, names) => `The leader, ${ref.node(node)}, does not have ${names.request(request)}`,
  'forwarding-lost': ({ request, node, leader, wasDown }, names) =>
    `${ref.Node(node)} forwarded ${names.request(request)} to ${ref.node(leader)}, ${wasDown ? 'which was down' : 'but that message was lost'}`,
  'forwarding-queued': ({ request, node, leader }, names) =>
    `${ref.Node(node)} forwarded ${names.request(request)} to ${ref.node(leader)}, which is paused`,
  superseded: ({ request, isFirst, isAtIndex }, names) =>
    `A later leader has committed an entry that conflicts with ${isAtIndex ? '' : 'an entry before '}${names.request(request)}${isFirst && isAtIndex ? ', the first of them' : ''}`,
  replaced: ({ request, entry }, names) => {
    const other =
      names.write(entry) ?? `${entry.data?.length || entry.type !== 'EntryNormal' ? 'an entry' : 'the no-op'} of term ${entry.term}`;
    return `A later leader replaced ${names.request(request)} with ${other}`;
  },
  unsaved: ({ request, nodes }, names) =>
    `${some(nodes)} crashed before ${names.request(request)} was on ${verb(nodes, 'its disk', 'their disks')}`,
  'safely-discarded': ({ requests }, names) =>
    `That is safe, because ${verb(requests, `${list(requests.map(names.request))} was`, 'they were')} never committed`,
  'refused-because': ({ requests, cause, naming }, names) => {
    const verdict = cause.reason === 'paused' ? 'unsent' : requests[0]?.kind.type === 'transfer' ? 'transfer-failed' : 'refused';
    if (naming === 'names') return `${verdictOn(requests, verdict, names)} because ${refusal(cause)}`;
    if (naming === 'only' && verdict === 'transfer-failed') return `It failed because ${refusal(cause)}`;
    const noun = { only: 'request', write: 'write', read: 'read', change: 'membership change', transfer: 'transfer' }[naming];
    const outcome = verdict === 'unsent' ? verb(requests, 'was not sent', 'were not sent') : 'failed';
    return `The ${noun}${verb(requests, '', 's')} ${outcome} because ${refusal(cause)}`;
  },

  'never-written': ({ key }) => `No write to ${key} had been committed before the read`,

  'fate-asked': ({ node }) => `Sent to ${ref.node(node)}`,
  'fate-committed': ({ node, response }) => `Committed by ${ref.node(node)}${RESPONSES[response]}`,
  'fate-returned': ({ node, value, isStale }) => `Sent to ${ref.node(node)}, and returned ${valueText(value, isStale)}`,
  'fate-refused': ({ request, cause }) =>
    `${cause.reason === 'paused' ? 'Not sent' : request.kind.type === 'transfer' ? 'Failed' : 'Refused'}: ${refusal(cause)}`,
  'fate-transferred': ({ node }) => `${ref.Node(node)} became the leader`,
  'fate-transferring': () => 'Not finished',
  'fate-lost': ({ isAcknowledged }) => `${isAcknowledged ? 'Acknowledged' : 'Committed'}, then lost`,
  'fate-missed': ({ node, isAcknowledged }) => `${isAcknowledged ? 'Acknowledged' : 'Committed'}, but ${ref.node(node)} won without it`,
  'fate-kept': ({ node }) => `The present leader, ${ref.node(node)}, has it`,
  'fate-discarded': () => 'Never committed, and now discarded',
  'fate-not-appended': ({ node }) => `Sent to ${ref.node(node)}, but in no log`,
  'fate-stored': ({ nodes, isMinority, isDoomed }) => {
    const place = nodes.length === 0 ? 'Only in a message' : `${isMinority ? 'Only on' : 'On'} ${some(nodes)}`;
    return `${place}, ${isDoomed ? 'and can never commit' : 'not committed'}`;
  },
  'fate-client': ({ state }) => CLIENTS[state],
  'fate-crashed': ({ node }) => `The client got no response, because ${ref.node(node)} crashed before it could reply`,

  'write-count': ({ count, committed, acknowledged, lost, isSafe }) =>
    `Of ${count}, ${committed} committed, ${acknowledged} acknowledged${lost > 0 || isSafe ? `, ${lost || 'none'} lost` : ''}`,
  'read-count': ({ count, answered, stale }) => `Of ${count}, ${answered} answered${stale === 0 ? '' : `, ${stale} stale`}`,
  'steady-count': ({ acknowledged, missed, isSafe }) =>
    `${plural(acknowledged, 'write')} acknowledged${missed > 0 ? `, and a later leader lacked ${missed}` : isSafe ? ', none lost' : ''}`,
  'steady-unacknowledged': ({ count }) => `${plural(count, 'unacknowledged write')} discarded`,
};
