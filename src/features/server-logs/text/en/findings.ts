/** English: what happened to a real cluster, by the code of the diagnosis. */

import type { Change, Detail, EndState, TlsProblem } from '../../core/index.ts';
import { REPAIRS_EN as REPAIRS } from './repairs.ts';

/** The values that a sentence may name. Texts are empty and numbers 0 where the lines do not tell. */
export interface Told {
  /** Whom it is about: `m1`, or `m1 and m2`. */
  readonly who: string;
  /** The first of them, and the second. */
  readonly first: string;
  readonly second: string;
  readonly at: string;
  /** `count` is that of all members, and it is about each of them. */
  readonly isAll: boolean;
  /** From then to the end of it. */
  readonly lasted: string;
  readonly span: string;
  /** See `Outage`. */
  readonly outage: string;
  readonly count: number;
  /** The change that was made to the members. */
  readonly how: Change;
  /** No leader was lost for it. */
  readonly isHarmless: boolean;
  /** The lines fit it best, but do not show it. */
  readonly isLikely: boolean;
  readonly problem: TlsProblem | undefined;
  readonly detail: Detail | undefined;
  /** The state of the cluster when the logs end. */
  readonly end: EndState;
  /** Some warnings or errors have no explanation. */
  readonly hasUnexplained: boolean;
  /** See `Finding.others`. */
  readonly others: string;
  /** The reason that the process logged for its exit, if any. */
  readonly reason: string | undefined;
  /** Whose missing log would tell more. */
  readonly wouldTell: string;
}

export interface Said {
  readonly says: (told: Told) => string;
  /** The recommended action, if any. */
  readonly advice?: string | ((told: Told) => string);
}

/** As operating systems say it. */
export const FULL = 'no space left on device';
export const TOO_LARGE = 'file too large';

export const after = (words: string, value: string) => (value === '' ? '' : `${words}${value}`);
/** Behind the first one of several. */
const times = (count: number) => (count > 1 ? ` The leader was lost this way ${count} times.` : '');
const whyItEnded = ({ reason, wouldTell }: Told) =>
  wouldTell !== ''
    ? 'Look for out-of-memory kills and restarts of the host.'
    : reason === undefined
      ? 'Its log gives no reason. Look for out-of-memory kills and restarts of the host.'
      : reason === ''
        ? 'The last line of its log gives the reason.'
        : `Its log ends with: ${reason}`;
export const count = (number: number, one: string, many: string) => `${number.toLocaleString('en')} ${number === 1 ? one : many}`;
const occurrences = (number: number) => (number === 1 ? 'once' : `${number.toLocaleString('en')} times`);

const TLS_PROBLEMS: Readonly<Record<TlsProblem, readonly [cause: string, advice: string]>> = {
  expired: [
    'a certificate has expired or is not yet valid',
    'Check the dates of the certificates and the clocks of the hosts. Renew what has expired.',
  ],
  authority: ['a certificate is signed by an unknown authority', 'Check that all members trust the CA that signed the certificates.'],
  name: ['a certificate is not valid for the address in use', 'Compare the names and IP addresses in the certificates with the URLs.'],
  usage: ['a certificate does not allow this key usage', 'A peer certificate must allow both server and client authentication.'],
  plaintext: ['one side does not use TLS', 'Check http and https in the URLs on both sides.'],
  rejected: [
    'a certificate was missing or not accepted',
    'The log of the other side gives the reason. Check the certificates, their dates and the CA.',
  ],
  other: ['the handshake failed', 'Compare the certificates, their dates, and http or https in the peer URLs.'],
};
const subject = (who: string, otherwise: string) => (who === '' ? otherwise : who);

const START_FAILURES: Readonly<Partial<Record<Detail, string>>> = {
  port: 'its port is in use',
  address: 'its listen address is not one of its host',
  members: 'its member list differs from the cluster’s',
  name: 'the name in a peer URL does not resolve',
  directory: 'it cannot use its data directory',
};

export const FINDINGS: Readonly<Record<string, Said>> = {
  'data-inconsistent': {
    says: ({ who, at }) =>
      `etcd found at ${at} that ${who === '' ? 'the members have different data' : `the data of ${who} differs from that of other members`}. While the alarm CORRUPT is raised, writes fail.`,
    advice: REPAIRS.inconsistent,
  },
  'start-failed': {
    says: ({ who, at, detail, reason }) =>
      `${subject(who, 'A member')} could not start at ${at}${after(': ', (detail && START_FAILURES[detail]) ?? '')}.${after(' Its log says: ', reason ?? '')}`,
    advice: REPAIRS.start,
  },
  'cluster-forced': {
    says: ({ who, at, others }) =>
      `${who} was restarted with --force-new-cluster at ${at}, and became a cluster of one. Writes that it had not received are not in it.${others === '' ? '' : ` ${others} still ran with the old data at the end of the logs, so there may be two clusters.`}`,
    advice: REPAIRS.forced,
  },
  'cluster-restored': {
    says: ({ who, at, others }) =>
      `${who} started from a restored snapshot at ${at}. Later writes are not in it, and its terms begin again at 1.${others === '' ? '' : ` ${others} still ran with the old data at the end of the logs.`}`,
    advice: REPAIRS.restored,
  },
  'client-tls-refused': {
    says: ({ who, at, count, problem = 'other' }) =>
      `${subject(who, 'A member')} rejected TLS connections of clients from ${at} (${occurrences(count)}): ${TLS_PROBLEMS[problem][0]}.`,
    advice: REPAIRS.clientTls,
  },
  'slow-requests': {
    says: ({ who, at, count: requests, span, detail }) =>
      `${detail === 'reads' ? 'Reads' : detail === 'writes' ? 'Writes' : 'Reads and writes'} were slow on ${who} from ${at}: ${count(requests, 'request', 'requests')} took too long, up to ${span}.`,
    advice: REPAIRS.slow,
  },
  'voted-twice': {
    says: ({ who, count }) => `${who} voted for two candidates in term ${count}: two leaders may have been elected, and data may differ.`,
    advice: 'A vote must be persisted before it is sent, and a member that has voted in a term denies its vote to all other candidates.',
  },
  'wal-corrupt': {
    says: ({ who, at }) => `The write-ahead log of ${subject(who, 'a member')} is corrupt: it has been unable to start since ${at}.`,
    advice: REPAIRS.damaged,
  },
  'database-damaged': {
    says: ({ who, at, reason }) =>
      `The database of ${subject(who, 'a member')} is damaged or missing (${reason}): it stopped at ${at} and cannot start with these files.`,
    advice: REPAIRS.damaged,
  },
  'disk-error': {
    says: ({ who, at, reason = '' }) =>
      `The disk of ${subject(who, 'a member')} ${reason === FULL ? 'was full' : reason === TOO_LARGE ? 'rejected a write (file too large)' : 'failed'} at ${at}, and the member stopped, as it should.`,
    advice: (told) => (told.reason === FULL ? 'Free disk space, then restart the member.' : REPAIRS.disk(told)),
  },
  'member-data-lost': {
    says: ({ who, detail }) =>
      detail === 'empty'
        ? `${subject(who, 'A member')} found no data in the data directory, although the cluster had run with that data. etcd refused to start.`
        : `${subject(who, 'A member')} lost its data and rejoined under its old ID, without entries that it had acknowledged.`,
    advice: REPAIRS.lost,
  },
  'cluster-id-mismatch': {
    says: ({ who, count }) =>
      who === ''
        ? `Members of two different clusters contact each other (rejected ${occurrences(count)}).`
        : `${who} was started with a different member list or token. The result is two clusters that reject each other (${occurrences(count)}).`,
    advice: REPAIRS.mismatch,
  },
  'no-space': {
    says: ({ at }) => `The database was full from ${at}: there was a leader, but every write failed.`,
    advice: REPAIRS.space,
  },
  'quorum-lost': {
    says: ({ who, at, lasted, count, isAll, others, how }) =>
      how === 'added'
        ? `No leader and no writes from ${at}${after(', for ', lasted)}: adding ${who} raised the majority to ${Math.floor(count / 2) + 1} of ${count}, and ${who} had not joined.`
        : others !== ''
          ? `Too few members were running: ${others} saw no leader from ${at}${after(', for ', lasted)}, and ${who} did not respond. If the fault is in the network instead, the others may have a leader.`
          : isAll
            ? `${count === 1 ? `The only member, ${who}, was` : `All ${count} members were`} down from ${at}${after(', for ', lasted)}.`
            : `No leader and no writes from ${at}${after(', for ', lasted)}: of ${count} members, ${who} did not respond.`,
    // Processes that stood still have a length.
    advice: (told) => (told.span === '' ? REPAIRS.quorum(told) : 'They were paused: look for paused VMs or CPU starvation.'),
  },
  'disk-stalled': {
    says: ({ who, at, span, count, isHarmless }) =>
      `The disk of ${subject(who, 'a member')} was ${isHarmless ? 'slow' : 'too slow'} from ${at}: ${count === 1 ? `one write took ${span}` : `${count} writes took up to ${span} each`}.${isHarmless ? '' : ' A member that waits for its disk sends no messages, which causes elections.'}`,
    advice: ({ isLikely }) =>
      isLikely
        ? 'Check the latency of the disk at that time. A paused machine can cause a single slow write too.'
        : 'Give etcd a dedicated disk.',
  },
  'leader-stalled': {
    says: ({ first, second, at, span, count, wouldTell }) =>
      wouldTell !== '' && second !== ''
        ? `The leader ${first} stopped responding at ${at}, and ${second} replaced it. These lines cannot tell a pause from a slow disk or a network fault.${times(count)}`
        : `The leader ${first} was paused at ${at}${after(', for at least ', span)}${second === '' ? '. No other member replaced it.' : `, and ${second} replaced it.`}${times(count)}`,
    advice: ({ first, wouldTell }) =>
      wouldTell === '' ? 'Look for a paused virtual machine or CPU starvation.' : `Check the load, the disk and the network of ${first}.`,
  },
  'leader-cut-off': {
    says: ({ first, second, at, count, others, isLikely, outage }) =>
      `The leader ${first} could not reach a majority and stepped down at ${at}${after('; the new leader is ', second)}.${outage === '' ? '' : ` No write could commit for about ${outage} or longer.`}${others === '' ? '' : ` The partition cut off ${others} with it.`}${isLikely && second === '' ? ' The other members may have a leader.' : ''}${times(count)}`,
    advice: ({ first, others }) =>
      `Check the network between ${others === '' ? first : `this side (${first}, ${others})`} and the other members.`,
  },
  'leader-died': {
    says: ({ first, second, at, lasted, count }) =>
      `The process of the leader ${first} ended at ${at}${second === '' ? '' : `; ${second} became leader${after(' after ', lasted)}`}.${times(count)}`,
    advice: whyItEnded,
  },
  'link-cut': {
    says: ({ first, second, at, lasted }) =>
      `${first} and the leader${after(' ', second)} could not reach each other from ${at}${after(', for ', lasted)}; other members reached both.`,
    advice: 'Check the network between these two members.',
  },
  'member-cut-off': {
    says: ({ who, at, lasted, count, isLikely, others }) =>
      `${others === '' ? `${who} could not reach the other members` : `${who} was cut off or its host was down: ${others} lost contact with it`} from ${at}${after(', for ', lasted)}${isLikely ? '. The other members may have had a leader throughout' : '; meanwhile the cluster kept its leader'}.${count > 1 ? ` This happened ${count} times.` : ''}`,
    advice: ({ who }) => `Check the network between ${who} and the other members.`,
  },
  'half-open-link': {
    says: ({ who, at, lasted }) =>
      `${who} received messages from the leader, but its responses were lost from ${at}${after(', for ', lasted)}: its writes timed out, and its own log does not show it.`,
    advice: 'The other members must be able to reach its peer port. Check its firewall.',
  },
  'tls-refused': {
    says: ({ who, at, count, others, isLikely, problem = 'other' }) =>
      isLikely
        ? `${subject(who, 'A member')} rejected TLS connections from ${at} (${occurrences(count)}): ${TLS_PROBLEMS[problem][0]}. They may come from members or from clients.`
        : `TLS connections of ${subject(who, 'a member')} with ${others || 'other members'} failed from ${at} (${occurrences(count)}): ${TLS_PROBLEMS[problem][0]}.`,
    advice: ({ problem = 'other' }) => TLS_PROBLEMS[problem][1],
  },
  'term-inflation': {
    says: ({ first, second, at, count }) =>
      `${first} rejoined with a higher term (${count}), so the healthy leader ${second} stepped down at ${at}.`,
    advice: 'PreVote prevents this: --pre-vote, on by default since 3.5.',
  },
  'state-went-back': {
    says: ({ who, at, count }) =>
      `The disk of ${who} lost persisted state: at ${at} it restarted with a term below ${count} or a shorter log. It may vote twice.`,
    advice: REPAIRS.wentBack,
  },
  'planned-restart': { says: ({ who, at }) => `Planned restart, from ${at}: ${who}.` },
  'leadership-transferred': { says: ({ first, second, at }) => `Planned leadership transfer from ${first} to ${second} at ${at}.` },
  'membership-changed': {
    says: ({ who, first, second, at, how }) =>
      ({
        removed: `${subject(who, 'A member')} was removed from the cluster at ${at}.`,
        added: `${who} was added to the cluster at ${at}.`,
        replaced: `${first} was replaced by ${second}, from ${at}.`,
        readded: `${who} was removed from the cluster at ${at} and added again as a new member.`,
        several: `Membership changed from ${at}${after(': ', who)}.`,
      })[how],
  },
  'member-removed': {
    says: ({ who, at }) => `${who} had been removed from the cluster, was started with its old data, and stopped at ${at}.`,
    advice: REPAIRS.removed,
  },
  'follower-needs-snapshot': {
    says: ({ who, at, count }) =>
      `${subject(who, 'A member')} was ${count > 1 ? `${count} entries` : 'far'} behind and received a snapshot at ${at}.`,
  },
  'waiting-for-members': {
    says: ({ who, at, lasted, count }) =>
      `${who} waited for the other members from ${at}${after(', for ', lasted)}${count === 0 ? '' : `; the first leader has term ${count}`}. Nothing was lost.`,
  },
  'member-died': {
    says: ({ who, at, lasted, count, others }) =>
      count === 0
        ? `${who} was not running at ${at}: its host refused connections.`
        : `The process of ${who} ended ${count > 1 ? `${count} times, first at ${at}` : `at ${at}${after(' and restarted after ', lasted)}`}.${others === '' ? '' : ' The other members kept running.'}`,
    advice: whyItEnded,
  },
  overloaded: {
    says: ({ who, count, span }) =>
      `The leader${after(' ', who)} sent heartbeats late ${occurrences(count)}, by up to ${span}. These lines show no election because of it.`,
    advice: 'Check its disk and CPU.',
  },
  'unstable-leadership': {
    says: ({ count, span, at }) =>
      `${count === 1 ? `The leader changed after ${at}` : `The leader changed ${count} times, every ${span}`}. These lines do not show why.`,
    advice: 'Check the network, the disks and the load.',
  },
  'clock-difference': {
    says: ({ who, span }) =>
      `Clocks differ by up to ${span}${after(': ', who)}. This does not cause elections; the times are corrected here.`,
    advice: 'Synchronize the clocks with NTP.',
  },
  'healthy-start': {
    says: ({ who, at, hasUnexplained }) =>
      `A normal start: ${who} was elected at ${at}${hasUnexplained ? '. Some lines remain unexplained' : ', and these logs show no fault'}.`,
  },
};
