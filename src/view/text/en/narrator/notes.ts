/** English: a plain clause for each kind of notable fact, for one, for several, and for none. */
import { plural } from '#common';
import type { NodeFailure } from '#node';
import type { HistoryFacts } from '../../../narrator/claims/history.ts';
import type { Names } from '../../../narrator/claims/wording.ts';
import type { NoteKind } from '../../../summary/notes.ts';
import { hasLostEntries, isGrantedVote, type Noted, type NoteWords, notedOf, type Tally } from '../../claim-parts.ts';
import { UNPROMOTABLE } from '../facts.ts';
import { times, verb } from '../free-play/phrases.ts';
import { ref } from '../names.ts';
import { some } from '../reasons.ts';

const STOPS: Readonly<Record<NodeFailure['code'], readonly [one: string, many: string]>> = {
  'flush-failed': ['when an fsync failed', 'when an fsync failed'],
  'disk-full': ['because of a full disk', 'because of a full disk'],
  'log-damaged': ['because a record in its WAL is damaged', 'because records in their WALs are damaged'],
  'foreign-disk': ['because its disk belongs to another member', 'because their disks belong to other members'],
  'snapshot-unreadable': ['because its snapshot cannot be read', 'because their snapshots cannot be read'],
  'disk-lost': ['because its disk is lost', 'because their disks are lost'],
  'program-failed': ['because its program failed', 'because their programs failed'],
  'member-removed': ['because it was removed from the cluster', 'because they were removed from the cluster'],
  'cannot-join': ['because it cannot join the cluster', 'because they cannot join the cluster'],
  'assumption-broken': ['because it reached a state that Raft rules out', 'because they reached a state that Raft rules out'],
};

const LOST_ENTRIES = ['because it had lost acknowledged entries', 'because they had lost acknowledged entries'] as const;

const repeatedly = ({ count }: Tally): string => (count > 1 ? ` ${times(count)}` : '');
const counted = ({ count }: Tally, noun: string): string => (count === 1 ? `a ${noun}` : plural(count, noun));
const who = ({ nodes }: Tally): string => some(nodes);
const its = ({ nodes }: Tally): string => verb(nodes, 'its', 'their');
const itWas = ({ nodes }: Tally): string => verb(nodes, 'it was', 'they were');

function delivery(noted: Noted<'deliver'>, names: Names): string {
  const { count, last, arrival } = noted;
  const { type, from } = last.flight.message;
  const message = `${names.message(type)} from ${ref.node(from)}`;
  if (arrival === 'stand-in')
    return count > 1
      ? `${count} copies arrived in the place of dropped messages`
      : `the copy of ${message} reached ${who(noted)}, so dropping the original had no effect`;
  if (arrival === 'idle' && isGrantedVote(last.flight.message))
    return count > 1
      ? `${count} votes arrived twice, but each counts only once`
      : `the vote of ${ref.node(from)} reached ${who(noted)} twice, but counts only once`;
  if (count > 1) return `${count} messages arrived a second time${arrival === 'idle' ? ', which changed nothing' : ''}`;
  return `${who(noted)} received ${message} a second time${arrival === 'idle' ? ', which changed nothing' : ''}`;
}

const NOTES: NoteWords = {
  HupIgnored: [
    (noted) => `${who(noted)} started no election, because ${itWas(noted)} already the leader`,
    'No leader was asked to start an election',
  ],
  Unpromotable: [
    (noted) => `${who(noted)} started no election, because ${UNPROMOTABLE[noted.last.reason]}`,
    'No node was kept from starting an election',
  ],
  CampaignBlocked: [
    (noted) => `${who(noted)} could not start an election, because a membership change was not applied yet`,
    'No membership change delayed an election',
  ],
  VoteIgnored: [
    (noted) =>
      `${who(noted)} ignored the requests for votes of ${ref.node(noted.last.candidate)}, which is not in ${its(noted)} configuration`,
    'No node ignored an outsider’s request for votes',
  ],
  HigherTermReceived: [
    (noted) => `${ref.node(noted.last.from)} is outside the configuration of ${who(noted)}, but its election raised the term there`,
    'No outsider’s election raised a term',
  ],
  TimeoutNowIgnored: [
    (noted) => `${who(noted)} ignored TimeoutNow${repeatedly(noted)}, and started no election for it`,
    'No node ignored TimeoutNow',
  ],
  TimeoutNowReceived: [
    (noted) => `${who(noted)} obeyed TimeoutNow${repeatedly(noted)}, and started an election`,
    'No node obeyed TimeoutNow',
  ],
  ForgetLeaderRefused: [
    (noted) => `${who(noted)} refused to forget ${its(noted)} leader, because reads rely on a lease`,
    'No node refused to forget its leader',
  ],
  ProposalDroppedNoLeader: [
    (noted) => `${who(noted)} dropped ${counted(noted, 'proposal')} while ${verb(noted.nodes, 'it', 'they')} knew no leader`,
    'No proposal was dropped for lack of a leader',
  ],
  ProposalNotForwarded: [
    (noted) => `${who(noted)} dropped ${counted(noted, 'proposal')}, because followers do not forward them`,
    'No follower refused to forward a proposal',
  ],
  ProposalDroppedInTransfer: [
    (noted) => `${who(noted)} refused ${counted(noted, 'proposal')} while ${itWas(noted)} transferring the leadership`,
    'No proposal was refused during a transfer',
  ],
  ProposalOverLimit: [
    (noted) => `${who(noted)} refused ${counted(noted, 'proposal')}, because too many bytes were uncommitted`,
    'No proposal exceeded the limit of uncommitted bytes',
  ],
  ConfChangeIgnored: [
    (noted) => `${who(noted)} could not take ${counted(noted, 'further membership change')} at that time`,
    'No leader ignored a membership change',
  ],
  AutoLeaveRefused: [
    (noted) => `${who(noted)} could not yet propose the entry that leaves joint consensus`,
    'Nothing delayed the end of joint consensus',
  ],
  TransferRepeated: [(noted) => `${who(noted)} ignored a second request for the same transfer`, 'No transfer was requested twice'],
  ReadDroppedNoLeader: [
    (noted) => `${who(noted)} dropped ${counted(noted, 'read')} while ${verb(noted.nodes, 'it', 'they')} knew no leader`,
    'No read was dropped for lack of a leader',
  ],
  ReadAnswerMalformed: [(noted) => `${who(noted)} ignored a malformed reply to ReadIndex`, 'No reply to ReadIndex was malformed'],
  AppendRejected: [
    (noted) => `${who(noted)} rejected ${noted.count === 1 ? 'an' : noted.count} AppendEntries that had overtaken an earlier one`,
    'No AppendEntries was rejected for overtaking another',
  ],
  SnapshotIgnored: [
    (noted) => `${who(noted)} ignored ${counted(noted, 'snapshot')} that ${verb(noted.nodes, 'it', 'they')} did not need or could not use`,
    'No node ignored a snapshot',
  ],
  Recovered: [
    (noted) =>
      noted.last.setAside.length > 0
        ? `${who(noted)} skipped a damaged snapshot, and rebuilt ${its(noted)} state from ${noted.last.snapshot.index > 0 ? 'an older one and ' : ''}the WAL`
        : `${who(noted)} discarded a torn record at the end of ${its(noted)} WAL during the restart`,
    'No node had to repair its files when it restarted',
  ],
  Stopped: [
    (noted) => {
      const { nodes, last, isRestart, isAgain } = noted;
      const [one, many] = hasLostEntries(last.failure) ? LOST_ENTRIES : STOPS[last.failure.code];
      return `${who(noted)} ${isRestart ? 'could not restart' : `stopped${isAgain ? ' again' : ''}`} ${verb(nodes, one, many)}`;
    },
    'No node stopped itself',
  ],
  DiskLost: [
    (noted) =>
      `${who(noted)} lost ${its(noted)} ${verb(noted.nodes, 'disk, and can rejoin only as a new member', 'disks, and can rejoin only as new members')}`,
    'No node lost its disk',
  ],
  NothingToDamage: [(noted) => `the disk of ${who(noted)} had no such data, so nothing was damaged`, 'No damage missed its target'],
  RequestRepeated: [
    ({ count, last }, names) =>
      count > 1
        ? `${count} entries repeat earlier requests, and were not executed again`
        : `${ref.entry(last.index)} repeats ${names.op(last.op)} of ${ref.entry(last.first)}, so it was not executed again`,
    'No repeated request was skipped',
  ],
  RequestTooOld: [
    ({ count, last }, names) =>
      count > 1
        ? `${count} committed requests were older than their sessions remember, so they were not executed`
        : `${names.op(last.op)} was older than its session remembers, so ${ref.entry(last.index)} was not executed`,
    'No request was too old for its session',
  ],
  SnapshotTaken: [
    (noted) => {
      const { count, nodes } = noted;
      const snapshots =
        count === nodes.length
          ? `${count > 1 ? 'each ' : ''}took a snapshot`
          : `took ${count} snapshots${nodes.length > 1 ? ' in all' : ''}`;
      const { compactedTo } = noted.last;
      const logs = nodes.length > 1 ? 'their logs' : `its log up to ${ref.entry(compactedTo)}`;
      return `${who(noted)} ${snapshots}${compactedTo > 0 ? `, and compacted ${logs}` : ''}`;
    },
    'No node took a snapshot by itself',
  ],
  ProposalHeld: [
    (noted) => `${who(noted)} held back ${counted(noted, 'proposal')} while ${verb(noted.nodes, 'it', 'they')} knew no leader`,
    'No node held back a proposal',
  ],
  retry: [
    ({ total, nodes }) => (total > 1 ? `Clients retried ${times(total)} in all` : `one request was sent again, to ${some(nodes)}`),
    'No client retried',
  ],
  deliver: [delivery, 'No message arrived twice'],
};

export function notesText({ kind, parts, total, isEarlier }: HistoryFacts['notes'], names: Names): string {
  const [word, none] = NOTES[kind] as NoteWords[NoteKind] & readonly [(noted: Noted<NoteKind>, names: Names) => string, string];
  return parts.length === 0 ? none : `${isEarlier ? 'Earlier, ' : ''}${word(notedOf(parts, total), names)}`;
}
