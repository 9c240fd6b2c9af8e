/** Parses the values that etcd's text and JSON lines share, such as durations, connection errors and member lists. */
import type { Level, LinkTrouble, Settings, Statement, TlsProblem } from '../facts.ts';
import { MILLISECOND, MINUTE, type Micros, SECOND } from '../time.ts';

const UNITS: Readonly<Record<string, Micros>> = { h: 60 * MINUTE, m: MINUTE, s: SECOND, ms: MILLISECOND, µs: 1, us: 1, ns: 0.001 };

/** Parses a duration in Go's format, such as `1m2.5s`. */
export function durationOf(text: string | undefined): Micros {
  let sum = 0;
  for (const [, value, unit = ''] of (text ?? '').slice(0, 40).matchAll(/(\d{1,15}(?:\.\d{1,15})?)(ms|µs|us|ns|h|m|s)/g)) {
    sum += Number(value) * (UNITS[unit] ?? 0);
  }
  return Math.round(sum);
}

/** Substrings of connection errors, and their meanings. The first match counts. */
const TROUBLES: readonly (readonly [string, LinkTrouble])[] = [
  ['x509: ', 'tls'],
  ['tls: ', 'tls'],
  ['HTTP response to HTTPS client', 'tls'],
  ['client certificate authentication failed', 'tls'],
  ['CommonName authentication failed', 'tls'],
  [':53: connect: network is unreachable', 'no-network'],
  ['EOF', 'ended'],
  ['connection reset', 'reset'],
  ['broken pipe', 'reset'],
  ['refused', 'refused'],
  ['no such host', 'unreachable'],
  ['no route', 'unreachable'],
  ['unreachable', 'unreachable'],
  ['i/o timeout', 'silence'],
  ['deadline exceeded', 'silence'],
  ['Timeout exceeded', 'silence'],
  ['context canceled', 'own'],
  ['use of closed', 'own'],
];

export function troubleOf(error: string): LinkTrouble {
  return TROUBLES.find(([words]) => error.includes(words))?.[1] ?? 'other';
}

/** Reads an error such as `failed to read 3ce5c882ec976a40 on stream Message (unexpected EOF)` as a lost or a failed connection. */
export function streamTrouble(error: string): Statement | undefined {
  const found = /^failed to (read|write|dial|heartbeat|query) ([0-9a-f]{1,16}) on /.exec(error);
  if (found === null) return undefined;
  const [, action, peer = ''] = found;
  const why = troubleOf(error);
  return (action === 'read' || action === 'write') && why !== 'tls' ? { type: 'link-lost', peer, why } : linkFailed(peer, error);
}

/** Returns the statement for a failed connection attempt. The error, or the line's `url`, often gives the peer's address. */
export function linkFailed(peer: string, error: string, url?: string): Statement {
  const why = troubleOf(error);
  const dialed = /dial tcp ([\w.:[\]-]{1,260}:\d{1,5}): |dial tcp: lookup ([\w.-]{1,253})/.exec(error);
  const address = url === undefined ? (dialed?.[1] ?? dialed?.[2]) : addressOf(url).replace(/\/\w{1,20}$/, '');
  return {
    type: 'link-failed',
    peer,
    why,
    ...(address === undefined ? {} : { address }),
    ...(why === 'tls' ? { problem: tlsProblem(error) } : {}),
  };
}

const TLS_PROBLEMS: readonly (readonly [RegExp, TlsProblem])[] = [
  [/expired/, 'expired'],
  [/unknown (?:certificate )?authority/, 'authority'],
  [/is valid for|not valid for|IP SANs|does not match any of/, 'name'],
  [/key usage/, 'usage'],
  [/(?:certificate|CommonName) authentication failed/, 'not-allowed'],
  [/does not look like a TLS|HTTP response to HTTPS|oversized record/, 'plaintext'],
  [/bad certificate|provide a certificate|certificate required/, 'rejected'],
];

const tlsProblem = (error: string): TlsProblem => TLS_PROBLEMS.find(([words]) => words.test(error))?.[1] ?? 'other';

/**
 * Returns the statement for a connection that was rejected with a TLS error. Scanners and health checks that hang up give `EOF`, which is
 * ignored.
 */
export function tlsRefused(from: string, error: string, endpoint?: 'peer' | 'client'): Statement | undefined {
  if (troubleOf(error) !== 'tls') return undefined;
  return {
    type: 'tls-refused',
    host: hostOf(from),
    problem: tlsProblem(error),
    isPeer: endpoint === 'peer',
    ...(endpoint === 'client' && { isClient: true }),
  };
}

/** Parses a list such as `m1=http://192.0.2.11:2380,m2=…` into addresses by name. */
export function clusterOf(list: string | undefined): ReadonlyMap<string, string> {
  const pairs = (list ?? '').slice(0, 20_000).split(',');
  return new Map(
    pairs.flatMap((pair) => {
      const equals = pair.indexOf('=');
      return equals < 1 ? [] : [[pair.slice(0, equals).trim(), addressOf(pair.slice(equals + 1))] as const];
    }),
  );
}

/** Removes a URL's scheme and trailing slash, so that `http://192.0.2.11:2380/` and `https://192.0.2.11:2380` are equal. */
export function addressOf(url: string): string {
  return url
    .trim()
    .replace(/^[a-z]{1,9}:\/\//, '')
    .replace(/\/$/, '');
}

/** Reads the attributes that a member publishes, such as `{Name:m1 ClientURLs:[http://192.0.2.11:2379]}`. */
export function published(attributes: string | undefined): readonly Statement[] {
  const found = /\{Name:(\S{1,253}) ClientURLs:\[?([^\]\s]{0,300})/.exec(attributes ?? '');
  if (found === null) return [{ type: 'published' }];
  return [{ type: 'published' }, { type: 'name', name: found[1] ?? '', host: hostOf(addressOf(found[2] ?? '')) }];
}

/** Removes the port, so that a member's peer address and client address can be matched. */
export function hostOf(address: string): string {
  return address.replace(/:\d{1,5}$/, '');
}

export const settings = (some: Partial<Settings>): Statement => ({ type: 'settings', settings: { cluster: new Map(), ...some } });

/** Matches the messages that etcd writes when it stops because its write-ahead log is damaged. */
export const WAL_DAMAGE =
  /(?<!snap: )crc mismatch|wal: (?:max entry size limit exceeded|file not found|slice bounds out of range|snapshot not found)/;

/** Matches the messages that etcd and bbolt write when they stop because the database is damaged or missing. */
export const DATABASE_DAMAGE =
  /failed to recover v3 backend|recovering backend from snapshot error|failed to find database snapshot file|does not match with snapshot|of the backend is missing|invalid database|checksum error|file size too small|freepages: failed|already freed|invalid page type|invalid freelist page|[Pp]age expected to be|cannot find rev|failed to find revision pair/;

/** Matches the errors that the operating system reports when a disk fails or is full, or a file reaches its size limit. */
export const DISK_FAILURE = /input\/output error|read-only file system|no space left on device|file too large/;

export const ALREADY_BOOTSTRAPPED = /has already been bootstrapped/;

/** Matches the messages with which etcd stops when its data differs from its peers'. */
export const INCONSISTENCY = /checkInitialHashKV failed|found data inconsistency with peers/;

/** The patterns of the errors with which etcd refuses to start, by their cause. The first match counts. */
export const START_FAILURES = {
  port: /bind: address already in use/,
  address: /bind: cannot assign requested address|expected IP in URL for binding/,
  members: /member count is unequal|unmatched member while checking PeerURLs|PeerURLs: no match found/,
  name: /failed to resolve/,
  directory: /cannot (?:access|write to) (?:data|member) directory|error listing data dir|failed to list data directory|invalid datadir/,
} as const;

/** Returns whether etcd stops with this message. It is needed for lines without a level, as in the journal of etcd 3.3. */
export function isFatalMessage(message: string): boolean {
  if (
    /^(?:listen tcp \S+ bind: |walpb: crc|read wal error|open wal error|error validating peerURLs|cannot open database|recovering backend|database file )/.test(
      message,
    )
  )
    return true;
  return /member [0-9a-f]{1,16} has already been bootstrapped|: input\/output error$|^cannot commit tx|^raft save state and entries error/.test(
    message,
  );
}

const MAX_TEXT = 300;

/** Shortens a text in its middle, because an error ends with its cause. */
export function shortened(text: string): string {
  return text.length <= MAX_TEXT ? text : `${text.slice(0, MAX_TEXT / 2 - 2)} … ${text.slice(1 - MAX_TEXT / 2)}`;
}

/** Reads the name of the level `warning` or `error`. Any other level gives undefined, even a fatal one. */
export function levelOf(word: string | undefined): Level | undefined {
  if (word === undefined) return undefined;
  return /^warn(?:ing)?$/i.test(word) ? 'warning' : /^err(?:or)?$/i.test(word) ? 'error' : undefined;
}

/** Returns the statement for the message with which a process exits. */
export function endOf(reason: string): Statement {
  return /permanently removed/.test(reason) ? { type: 'removed-for-good' } : { type: 'fatal', reason: shortened(reason) };
}

/** Copies a string. A substring would otherwise keep the whole chunk of the file in memory. */
export function copyOf(text: string): string {
  return ` ${text}`.slice(1);
}
