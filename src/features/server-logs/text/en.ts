/** English: what happened to a real cluster, by the code of the diagnosis, and what to do about it; and the words of the panel. */

import type { Change, TlsProblem } from '../core/index.ts';

/** What a sentence may name. Texts are empty and numbers 0 where the lines do not tell. */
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
  readonly count: number;
  /** What was done to the members. */
  readonly how: Change;
  /** No leader was lost for it. */
  readonly isHarmless: boolean;
  /** The lines fit it best, but do not show it. */
  readonly isLikely: boolean;
  readonly problem: TlsProblem | undefined;
  /** See `Finding.others`. */
  readonly others: string;
  /** What the process has written of its end; undefined: nothing. */
  readonly reason: string | undefined;
  /** Whose missing log would tell more. */
  readonly wouldTell: string;
}

export interface Said {
  readonly says: (told: Told) => string;
  /** What to do; absent: nothing. */
  readonly advice?: string | ((told: Told) => string);
}

/** As operating systems say it. */
export const FULL = 'no space left on device';

const after = (words: string, value: string) => (value === '' ? '' : `${words}${value}`);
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
const count = (number: number, one: string, many: string) => `${number.toLocaleString('en')} ${number === 1 ? one : many}`;
const occurrences = (number: number) => (number === 1 ? 'once' : `${number.toLocaleString('en')} times`);
const logOf = (who: string, logs: number) => `The ${logs === 1 ? 'log' : 'logs'} of ${who}`;
const REPLACE =
  'If a majority of the members is healthy, keep a copy of this member’s data directory, remove the member, and add it again with an empty one. Otherwise restore the cluster from a snapshot.';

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

const FINDINGS: Readonly<Record<string, Said>> = {
  'voted-twice': {
    says: ({ who, count }) => `${who} voted for two candidates in term ${count}: two leaders may have been elected, and data may differ.`,
    advice: 'A vote must be persisted before it is sent, and a member that has voted in a term denies its vote to all other candidates.',
  },
  'wal-corrupt': {
    says: ({ who, at }) => `The write-ahead log of ${subject(who, 'a member')} is corrupt: it has been unable to start since ${at}.`,
    advice: REPLACE,
  },
  'database-damaged': {
    says: ({ who, at, reason }) =>
      `The database of ${subject(who, 'a member')} is damaged or missing (${reason}): it stopped at ${at} and cannot start with these files.`,
    advice: REPLACE,
  },
  'disk-error': {
    says: ({ who, at, reason = '' }) =>
      `The disk of ${subject(who, 'a member')} ${reason === FULL ? 'was full' : 'failed'} at ${at}, and the member stopped, as it should.`,
    advice: ({ reason }) =>
      reason === FULL
        ? 'Free disk space, then restart the member.'
        : 'Check the disk and its file system, then restart the member. If its data is lost, remove the member and add it again.',
  },
  'member-data-lost': {
    says: ({ who }) => `${subject(who, 'A member')} lost its data and rejoined under its old ID, without entries that it had acknowledged.`,
    advice: 'Remove the member, add it again, and start it empty with --initial-cluster-state=existing.',
  },
  'cluster-id-mismatch': {
    says: ({ who, count }) =>
      who === ''
        ? `Members of two different clusters contact each other (rejected ${occurrences(count)}).`
        : `${who} was started with a different member list or token. The result is two clusters that reject each other (${occurrences(count)}).`,
    advice:
      'Compare --initial-cluster and --initial-cluster-token of all members. Add a new member with `member add`; do not start it as a new cluster.',
  },
  'no-space': {
    says: ({ at }) => `The database was full from ${at}: there was a leader, but every write failed.`,
    advice: 'Compact, defragment, then disarm the alarm; raise --quota-backend-bytes if the data is needed.',
  },
  'quorum-lost': {
    says: ({ who, at, lasted, count, isAll, others }) =>
      others !== ''
        ? `Too few members were running: ${others} saw no leader from ${at}${after(', for ', lasted)}, and ${who} did not respond. If the fault is in the network instead, the others may have a leader.`
        : isAll
          ? `${count === 1 ? `The only member, ${who}, was` : `All ${count} members were`} down from ${at}${after(', for ', lasted)}.`
          : `No leader and no writes from ${at}${after(', for ', lasted)}: of ${count} members, ${who} did not respond.`,
    // Processes that stood still have a length.
    advice: ({ span, isLikely, who }) =>
      span === ''
        ? isLikely
          ? `Check whether etcd runs on ${who} and can be reached. Start stopped members with their data.`
          : 'Start the missing members with their data.'
        : 'They were paused: look for paused VMs or CPU starvation.',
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
    says: ({ first, second, at, count, others, isLikely }) =>
      `The leader ${first} could not reach a majority and stepped down at ${at}${after('; the new leader is ', second)}.${others === '' ? '' : ` The partition cut off ${others} with it.`}${isLikely && second === '' ? ' The other members may have a leader.' : ''}${times(count)}`,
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
    advice:
      'If the whole cluster was restored from a snapshot, this is expected. Otherwise never restore an older copy of a data directory. Remove the member and add it again; then compare the data of all members.',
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
    advice: 'To rejoin it, delete its data and add it again.',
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
  'healthy-start': { says: ({ who, at }) => `A normal start: ${who} was elected at ${at}, and these logs show no fault.` },
};

export const SERVER_LOGS_EN = {
  language: 'en' as string,
  title: 'Server logs',
  /** By the code of the diagnosis. */
  findings: FINDINGS,
  about: 'Find out why a real etcd cluster lost its leader. Open the logs of as many members as you can.',
  privacy: 'Nothing leaves your browser.',
  drop: 'Drop log files here',
  choose: 'Choose files',
  chooseFolder: 'Choose a folder',
  paste: 'or paste log lines',
  pasted: 'pasted text',
  kinds:
    'etcd’s logs as files, folders or archives, from journald, Docker, kubectl or a log service; etcd Raft state traces (.ndjson); 6.5840 lab logs.',
  reading: (percent: number) => `Reading: ${percent} %`,
  cancel: 'Cancel',

  problem: {
    empty: (lines: number) =>
      `${count(lines, 'line', 'lines')} read, but none is from etcd or a 6.5840 lab. Open the log of an etcd member.`,
    'no-fit': () => 'No line that matches your format reports a candidate or a leader. Compare the format with a line of the log.',
    'bad-link': () => 'The link is damaged and its report cannot be read. Ask the sender for a new link.',
    stopped: () => 'The log reader stopped, possibly out of memory. Open only the hours around the incident.',
  },

  refusal: {
    program: (name: string) =>
      `This is a log of ${name}, which cannot be read yet. Only etcd and programs that embed its Raft library are supported.`,
    groups: (names: readonly string[]) =>
      `These logs are of several Raft groups${after(': ', names.slice(0, 5).join(', '))}${names.length > 5 ? ', …' : ''}. Their terms and votes are unrelated. Open the lines of one group or cluster at a time.`,
  },

  certainty: {
    prefixed: (sentence: string) => `Likely: ${sentence}`,
    shown: (who: string, logs: number) => `Shown by the log lines.${logs === 0 ? '' : ` ${logOf(who, logs)} would tell why.`}`,
    likely: (who: string, logs: number) =>
      `Likely, but not shown. ${logs === 0 ? 'A longer part of all members’ logs, or the system log of the host,' : `${logOf(who, logs)} for that time`} would decide it.`,
    unknown: (who: string, logs: number) =>
      `The cause is not shown. ${logs === 0 ? 'The system logs of the hosts' : logOf(who, logs)} may show it.`,
    changeNothing: 'Change nothing yet: these lines are not enough. Open the complete log of this member first.',
  },

  input: {
    title: 'Files',
    columns: ['File', 'Lines read', 'Understood', 'Member', 'Time span'] as readonly string[],
    notEtcd: 'no line of etcd',
    unknownMember: 'member unknown',
    empty: 'empty',
    document: (path: string) => `${path} is skipped: it is a document, not a log.`,
    unread: (files: number) => `${count(files, 'file was', 'files were')} skipped, incomplete or not understood; see “Files” below.`,
    more: (files: number) => `${count(files, 'more file is', 'more files are')} not listed.`,
  },

  markdown: {
    copy: 'Copy as Markdown',
    copied: 'Copied as Markdown',
    title: 'Incident report',
    columns: ['Time', 'Event'] as readonly string[],
  },

  format: {
    hint: 'For a lab, describe its log format below.',
    title: '6.5840: custom log format',
    label: 'Line format',
    how: 'Copy one line of your log and replace the variable parts with placeholders: {member} for the server number and {text} for the message; {time} and {term} if the line has them. Any other name matches one word.',
    line: 'Example line',
    format: 'Format',
    kept: 'This browser remembers the format.',
    bad: 'The format needs {member} and {text}, and each name only once.',
  },

  other: 'Open other logs',
  missing: (who: string, logs: number) => `${logOf(who, logs)} ${logs === 1 ? 'is' : 'are'} missing, so this report may be incomplete.`,
  quiet: 'The cluster had a leader throughout, and these logs show no fault.',
  unclear: 'These lines do not show what happened.',
  sawNoLeader: (who: string, at: string) => `${who} saw no leader from ${at}.`,
  cannotTell: 'These lines cannot tell why, or whether the other members had one.',
  evidence: 'Supporting log lines',
  place: (file: string, line: number) => `${file}:${line}`,
  also: 'Also found',
  happened: 'Sequence of events',
  earlier: 'The members notice a lost leader only after an election timeout, so writes may have failed one or two seconds earlier.',
  clocks: (who: string, by: string, isAhead: boolean) =>
    `The clock of ${who} was ${by} ${isAhead ? 'ahead' : 'behind'}; its times are corrected here.`,
  scope: (members: string, lines: number) => `${members} · ${count(lines, 'line', 'lines')}`,
  utc: 'UTC',
  localTime: '(time zone of the logs)',

  timeline: {
    name: 'Timeline',
    leader: 'Leader',
    none: 'no leader',
    noLog: 'no log',
    cutOff: 'cut off',
    cutFrom: (who: string) => `cut off from ${who}`,
    is: {
      leader: 'leader',
      candidate: 'candidate',
      'pre-candidate': 'candidate',
      follower: 'follower',
      down: 'not running',
      unknown: 'unknown',
    },
    shortened: 'Periods without changes are shortened.',
    span: (who: string, is: string, from: string, to: string) => `${who}: ${is}, ${from} to ${to}`,
  },

  event: {
    elected: (who: string, term: number, votes: string) => `${who} became leader in term ${term}${after(', with votes from ', votes)}.`,
    'no-leader': (lasted: string) => (lasted === '' ? 'No leader until the end of the logs.' : `No leader for ${lasted}.`),
    'saw-no-leader': (who: string, lasted: string) =>
      `${who} saw no leader ${lasted === '' ? 'until the end of its log' : `for ${lasted}`}.`,
    replaced: (who: string) => `${who} lost its leadership to another member at once.`,
    started: (who: string) => `${who} started.`,
    ended: {
      killed: (who: string) => `${who} ended without a final log line: it crashed or was killed.`,
      stopped: (who: string) => `${who} was stopped by a signal.`,
      crashed: (who: string) => `${who} crashed.`,
      refused: (who: string) => `${who} refused to start.`,
      removed: (who: string) => `${who} stopped: it is no longer a member.`,
    },
  },

  /** What one line says, as a sentence. */
  line: {
    begin: (who: string) => (who === '' ? 'The logs begin.' : `The log of ${who} begins.`),
    follower: (who: string, _other: string, term: number) => `${who} is a follower in term ${term}.`,
    'pre-candidate': (who: string, _other: string, term: number) => `${who} is a pre-candidate in term ${term}.`,
    candidate: (who: string, _other: string, term: number) => `${who} is a candidate in term ${term}.`,
    leader: (who: string, _other: string, term: number) => `${who} becomes leader in term ${term}.`,
    campaign: (who: string) => `${who} has not heard from a leader and starts an election.`,
    asked: (who: string, other: string, term: number) => `${who} requests a vote from ${other} for term ${term}.`,
    unheard: (who: string, other: string, term: number) =>
      `${who} requests a vote from ${other} for term ${term}. The request does not arrive.`,
    cast: (who: string, other: string, term: number) => `${who} votes for ${other} in term ${term}.`,
    rejected: (who: string, other: string, term: number) => `${who} denies ${other} its vote in term ${term}.`,
    ignored: (who: string, other: string) => `${who} ignores ${other}’s vote request: it has heard from a leader.`,
    granted: (who: string, other: string) => `${who} receives a vote from ${other}.`,
    denied: (who: string, other: string) => `${who} learns that ${other} denies its vote.`,
    'higher-term': (who: string, other: string, term: number) => `${who} sees a higher term (${term}) in a message from ${other}.`,
    'lower-term': (who: string, other: string, term: number) => `${who} ignores ${other}’s message from stale term ${term}.`,
    'no-quorum': (who: string) => `The leader ${who} has not heard from a majority and steps down.`,
    follows: (who: string, other: string, term: number) => `${who} follows the leader ${other} in term ${term}.`,
    'lost-leader': (who: string) => `${who} has lost its leader.`,
    transfer: (who: string, other: string) => `${who} transfers its leadership to ${other}.`,
    members: (who: string) => `${who} applies a configuration.`,
    restored: (who: string) => `${who} receives a snapshot, since its log was too far behind.`,
    'no-space': (who: string) => `The database of ${who} is full.`,
    cut: (who: string) => `The test disconnects ${who} from the network.`,
    connected: (who: string) => `The test connects ${who} to the network.`,
  },

  /** What only a trace tells. `entries`: `entry 5`, or `entries 5 to 7`; `last`: the last of them. */
  trace: {
    'vote-request': (who: string, other: string) => `${who} receives a vote request from ${other}.`,
    entries: (who: string, other: string, entries: string) => `${who} receives ${entries} from the leader ${other}.`,
    'no-entries': (who: string, other: string) => `${who} receives an append request without entries from the leader ${other}.`,
    refuses: (who: string, other: string, _entries: string, last: number) =>
      `${who} rejects an append request from the leader ${other}: it has no matching entry ${last}.`,
    heartbeats: (who: string) => `The leader ${who} sends heartbeats.`,
    appends: (who: string) => `The leader ${who} sends append requests.`,
    sends: (who: string, other: string) => `${who} sends a response to ${other}.`,
    heartbeat: (who: string, other: string) => `${who} receives a heartbeat from the leader ${other}.`,
    alive: (who: string, other: string) => `${who} receives a heartbeat response from ${other}.`,
    matches: (who: string, other: string, _entries: string, last: number) => `${who} learns that ${other} has the entries up to ${last}.`,
    'no-match': (who: string, other: string, _entries: string, last: number) =>
      `${who} learns that ${other} has no matching entry ${last}.`,
    proposed: (who: string, _other: string, entries: string) => `The leader ${who} appends ${entries}.`,
    change: (who: string, _other: string, entries: string) => `The leader ${who} appends ${entries}, a membership change.`,
    saved: (who: string, _other: string, _entries: string, last: number) => `${who} has persisted entries up to ${last}.`,
    committed: (_who: string, _other: string, _entries: string, last: number) => `Its commit index is ${last}.`,
  },
  entries: (first: number, last: number) => (first === last ? `entry ${last}` : `entries ${first} to ${last}`),

  stage: {
    open: 'Show step by step',
    name: 'The real cluster, reconstructed from its logs',
    moment: 'Show this event',
    timeline: 'Time',
    recorded:
      'This is a recording: it cannot be changed, and logs lack the data for “Why” and branches. Replay it in the simulator to try alternatives.',
    unknown: 'Server logs record roles, terms and votes. Log entries, timers, heartbeats and writes are unknown.',
    unknownInTrace:
      'A trace records roles, terms, votes, logs, commit indexes and messages. Timers, pre-votes and the content of entries are unknown.',
    noLog: (who: string) => `${who} (no log)`,
    views: 'Views',
  },

  share: {
    open: 'Share',
    about: 'The link contains the events and their times, not the text of your logs.',
    neutral: 'Anonymize names and addresses',
    link: 'Link to this report',
    long: (length: number) => `${length.toLocaleString('en')} characters: some email and chat apps truncate links this long.`,
    tooLong: 'Too many events for a link. Open only the hours around the incident.',
    noText: 'This report was opened from a link, which does not contain the log lines.',
  },

  replay: {
    play: 'Replay in the simulator',
    name: 'The same faults in the simulator',
    nodes: (names: readonly string[]) => `Nodes: ${names.map((name, i) => `${i + 1} is ${name}`).join(', ')}.`,
    same: 'The simulator elects the same leaders as the cluster did.',
    differs: (real: string, simulated: string) =>
      `Leaders of the cluster: ${real}. In the simulator: ${simulated}. Election timeouts are random, so another node can win.`,
    shortened: 'Long periods without faults are shortened.',
    fault: {
      crash: (who: string) => `${who} crashes`,
      restart: (who: string) => `${who} restarts`,
      pause: (who: string) => `${who} pauses`,
      resume: (who: string) => `${who} resumes`,
      cut: (who: string) => `Network cut: ${who}`,
      heal: (who: string) => `Network heals: ${who}`,
      transfer: (who: string) => `Leadership transfer: ${who}`,
      'slow-disk': (who: string) => `Slow disk: ${who}`,
      'fast-disk': (who: string) => `Disk back to normal: ${who}`,
    },
  },

  sentences: (all: readonly string[]) => all.join(' '),
  and: (names: readonly string[]) => names.join(', ').replace(/, ([^,]*)$/, ' and $1'),
  length: {
    milliseconds: (value: string) => `${value} ms`,
    seconds: (value: string) => `${value} s`,
    minutes: (value: string) => `${value} min`,
    hours: (value: string) => `${value} h`,
  },
};
