/** English: the claims about leaders and elections. */
import type { NodeId } from '#raft';
import type { LeaderFacts, SilenceCause } from '../../../narrator/claims/leaders.ts';
import type { Clauses } from '../../../narrator/claims/wording.ts';
import type { Leadership, LeadershipEnd } from '../../../summary/facts.ts';
import { MOST_LISTED_TERMS, MOST_NAMED_WINS } from '../../claim-parts.ts';
import { duration, list, oneOf, times, verb } from '../free-play/phrases.ts';
import { ref } from '../names.ts';
import { some } from '../reasons.ts';

const SILENCES: Readonly<Record<SilenceCause, (leader: string) => string>> = {
  cut: (leader) => `its link from ${leader} was cut`,
  dropped: (leader) => `the heartbeats from ${leader} were dropped`,
  lost: (leader) => `the heartbeats from ${leader} were lost`,
  held: (leader) => `the heartbeats from ${leader} were held`,
  late: (leader) => `the heartbeats from ${leader} were late`,
  'behind-snapshot': (leader) => `the heartbeats from ${leader} waited behind a snapshot`,
  'clock-skew': (leader) => `its clock runs faster than ${leader}’s`,
  'slow-disk': (leader) => `${leader}’s slow disk stalled its heartbeats`,
};

export const ENDS: Readonly<Record<LeadershipEnd['cause'], (end: LeadershipEnd) => string>> = {
  crash: () => 'crashed',
  stop: () => 'stopped itself',
  'later-term': ({ term, by }) => `stepped down when it learned of term ${term}${by === 0 ? '' : ` from ${ref.node(by)}`}`,
  transfer: () => 'transferred',
  'no-quorum': () => 'stepped down without a quorum',
  removed: () => 'no longer a voter',
  other: () => 'stepped down',
};

const DENIALS = {
  'outdated-log': 'its log was out of date',
  'has-leader': 'others had a leader',
  'already-voted': 'others had already voted',
};
const SLOWNESS = { latency: 'With high latency, a', disks: 'With slow disks, a' };

const fallSubject = (node: NodeId, isLatest: boolean): string => (isLatest ? `Most recently, ${ref.node(node)}` : ref.Node(node));
const leadership = ({ node, term, end }: Leadership): string =>
  `${ref.node(node)} (term ${term}${end === undefined ? '' : `, ${ENDS[end.cause](end)}`})`;
export const winCount = (count: number): string => `${count === 1 ? '1 election was' : `${count} elections were`} won`;

export const LEADERS_EN: Clauses<LeaderFacts> = {
  elected: ({ node, term }) => `${ref.Node(node)} has won term ${term}`,
  reelected: ({ node }) => `${ref.Node(node)} lost its leadership and won it back`,
  'took-over': ({ node }) => `${ref.Node(node)} has taken over`,
  'many-leaders': ({ count, time }) => `${count} new leaders in ${duration(time)}`,
  wins: ({ parts, count, lastTerm }) => {
    if (parts.length > MOST_NAMED_WINS) return winCount(count);
    return `${parts.at(-1)?.term === lastTerm ? '' : 'In between, '}${list(parts.map(({ node, term }) => `${ref.node(node)} won term ${term}`))}`;
  },
  'stepped-down': ({ node }) => `${ref.Node(node)} has stepped down`,

  'led-throughout': ({ node }) => `${ref.Node(node)} led throughout`,
  leads: ({ node }) => `${ref.Node(node)} leads`,
  stayed: ({ node, rivals, wereCandidates }) =>
    `${some(rivals)} ${wereCandidates ? `started ${verb(rivals, 'an election', 'elections')}` : 'sought pre-votes'}, but ${ref.node(node)} stayed the leader`,
  'not-elected': ({ nodes }) => `${some(nodes)} campaigned in vain`,

  rejoined: ({ nodes, leader }) => `${some(nodes)} rejoined without disturbing ${ref.node(leader)}`,
  'kept-term': ({ nodes }) =>
    `With PreVote, ${some(nodes)} did not raise ${verb(nodes, 'its term, because its', 'their terms, because their')} pre-votes failed`,
  'raised-term': ({ node }) => `${ref.Node(node)} had raised its term with each election that it failed to win`,

  'no-leader-after': ({ failures }) => `No leader after ${failures} failed elections`,
  'failed-elections': ({ count }) => `So far, ${count} elections have failed`,
  'none-elected': ({ term }) => `No node was elected${term === 0 ? '' : ` after term ${term}`}`,
  'late-votes': ({ slowness, least, longestTimeout }) =>
    `${slowness === undefined ? 'A' : SLOWNESS[slowness]} majority’s votes take at least ${Math.floor(least / 1_000)} ms, but an election timeout is at most ${Math.ceil(longestTimeout / 1_000)} ms`,

  'timed-out': ({ follower, leader, cause, isLatest }) =>
    `${fallSubject(follower, isLatest)} timed out: ${SILENCES[cause](ref.node(leader))}`,
  'heard-nothing': ({ follower, leader, isLatest }) =>
    `${fallSubject(follower, isLatest)} heard nothing from ${ref.node(leader)} for an election timeout`,
  'leader-stopped': ({ leader, isDiskFull, isLatest }) =>
    `${fallSubject(leader, isLatest)} stopped when ${isDiskFull ? 'its disk was full' : 'an fsync failed'}`,
  'learned-term': ({ node, sender, term, isTold }) =>
    isTold
      ? `${ref.Node(node)} learned of term ${term} from ${ref.node(sender)}, and a leader that sees a higher term becomes a follower`
      : `${ref.Node(node)} stepped down when it learned of term ${term} from ${ref.node(sender)}`,
  'handed-over': ({ node, to }) => `${ref.Node(node)} told ${ref.node(to)} to start an election at once`,
  'lost-quorum': ({ node, isTold }) =>
    isTold
      ? `${ref.Node(node)} had not heard from a majority, so CheckQuorum ended its leadership`
      : `${ref.Node(node)} stepped down because it had not heard from a majority`,
  'left-voters': ({ node }) => `${ref.Node(node)} led until the change was committed, and then stepped down as it was no longer a voter`,

  'voted-for': ({ node, term }) => `A majority voted for ${ref.node(node)} in term ${term}`,
  'requests-dropped': ({ candidate, isPreVote, areAll }) =>
    `${ref.Node(candidate)} campaigned, but ${areAll ? '' : 'too many of '}its ${isPreVote ? 'pre-vote' : 'vote'} requests were dropped`,
  'leader-in-between': ({ node, term, winner }) =>
    `Before that, ${ref.node(node)} led term ${term}, and sent ${ref.node(winner)} the entries that it lacked`,
  'only-holder-wins': ({ request }, names) => `Because ${names.request(request)} was committed, only a node that had it could win`,
  'power-failure': ({ request }, names) => `Every node crashed, but a majority had ${names.request(request)} on disk`,
  'commit-forgotten': ({ request, node }, names) =>
    `${ref.Node(node)} does not know yet that ${names.request(request)} is committed, because it has committed no entry of its own term`,
  'cut-off-leader': ({ node, term }) => `Behind the partition, ${ref.node(node)} still acts as the leader of term ${term}`,
  'paused-leader': ({ node, term }) => `${ref.Node(node)} is paused, and still considers itself the leader of term ${term}`,

  'will-fall': ({ leader, deaf, isCertain }) =>
    isCertain
      ? `${ref.Node(leader)} will not last: ${some(deaf)} cannot hear it, ${verb(deaf, 'times out, and forces', 'time out, and force')} an election`
      : `${ref.Node(leader)} may not last: ${some(deaf)} cannot hear it, and can force an election`,
  duel: ({ nodes }) => `${some(nodes)} cannot hear each other, so each times out and deposes the other`,
  'deposed-again': ({ deaf }) => `Again and again, ${oneOf(deaf)} cannot hear the leader, times out, and forces an election`,

  'leaders-listed': ({ leaders }) => {
    if (leaders.length === 0) return 'None';
    const isVacant = leaders.every(({ end }) => end !== undefined);
    return [...leaders.map(leadership), ...(isVacant ? ['none'] : [])].join(', then ');
  },
  'leaders-counted': ({ first, count, nodes, last }) =>
    `${ref.Node(first.node)} (term ${first.term}), then ${count} more among ${some(nodes)}. The latest is ${leadership(last)}`,
  campaigned: ({ campaigns: { node, terms, preVotes, denial } }) => {
    const when = terms.length === 1 ? `in term ${terms[0]}` : `${times(terms.length)} up to term ${terms.at(-1)}`;
    const attempts = [
      ...(terms.length > 0 ? [`campaigned ${when}`] : []),
      ...(preVotes > 0 ? [`asked for pre-votes ${times(preVotes)}`] : []),
    ];
    return `${ref.Node(node)} ${list(attempts)}, without success${denial === undefined ? '' : `: ${DENIALS[denial]}`}`;
  },
  'several-campaigned': ({ nodes, count }) => `${some(nodes)} campaigned ${count} times without success`,
  'failed-terms': ({ terms }) =>
    terms.length > MOST_LISTED_TERMS
      ? `${terms.length} terms had no leader`
      : `There was no leader in ${verb(terms, 'term', 'terms')} ${list(terms)}`,
};
