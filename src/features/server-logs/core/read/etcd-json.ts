/** etcd's own lines as zap writes them, from 3.4 on: by their message, which is always the same text. */
import type { Statement } from '../facts.ts';
import type { Micros } from '../time.ts';
import type { AttributedStatement } from './raft-lines.ts';
import { addressOf, clusterOf, durationOf, endOf, linkFailed, published, streamTrouble, tlsRefused, troubleOf } from './values.ts';
import type { Fields } from './zap.ts';

type Rule = (fields: Fields) => Statement | readonly Statement[] | undefined;

const boot: (sign: string) => Rule = (sign) => () => ({ type: 'boot', sign });

const mismatch: Rule = (fields) => ({
  type: 'other-cluster',
  peer: fields.text('remote-peer-id') ?? fields.text('remote-peer-server-name'),
});

/** The field names an alarm, or the error of a request that an alarm refused. */
const alarmIn: (field: string) => Rule = (field) => (fields) => {
  const text = fields.text(field) ?? '';
  if (/NOSPACE|no space$|space exceeded/.test(text)) return { type: 'no-space' };
  return /CORRUPT|corrupt cluster$/.test(text) ? { type: 'inconsistent' } : undefined;
};

const differsFrom: (field: string) => Rule = (field) => (fields) => {
  const peer = fields.text(field);
  return { type: 'inconsistent', ...(peer !== undefined && { peer }) };
};

/** etcd 3.6 names the members whose hash differs from that of a majority, if there is one. */
const outvoted: Rule = (fields) => {
  const peers = fields.text('quorum-exist') === 'true' ? fields.text('peer-ids')?.match(/[\da-f]{1,16}/g) : undefined;
  return peers?.slice(0, 9).map((peer) => ({ type: 'inconsistent', peer }) as const) ?? { type: 'inconsistent' };
};

/** A line that was cut before its duration states nothing. */
const lasting: (field: string, of: (span: Micros, fields: Fields) => Statement) => Rule = (field, of) => (fields) => {
  const text = fields.text(field);
  return text === undefined ? undefined : of(durationOf(text), fields);
};

const failed: Rule = (fields) => {
  const peer = fields.text('remote-peer-id') ?? fields.text('remote-member-id');
  return peer === undefined ? undefined : linkFailed(peer, fields.text('error') ?? '', fields.text('address'));
};

/** etcd exits after such a line, although its level is not fatal. */
const exits: Rule = (fields) => (fields.text('error') === undefined ? undefined : endOf(fields.text('error') ?? ''));

const started: Rule = (fields) => {
  const preVote = fields.text('pre-vote');
  const version = fields.text('etcd-version');
  const name = fields.text('name');
  const token = fields.text('initial-cluster-token');
  return [
    { type: 'boot', sign: 'server' },
    ...(name === undefined ? [] : [{ type: 'name', name } as const]),
    {
      type: 'settings',
      settings: {
        cluster: clusterOf(fields.text('initial-cluster')),
        address: addressOf(fields.list('initial-advertise-peer-urls')[0] ?? ''),
        electionTimeout: durationOf(fields.text('election-timeout')),
        heartbeat: durationOf(fields.text('heartbeat-interval')),
        ...(token === undefined ? {} : { token }),
        ...(preVote === undefined ? {} : { preVote: preVote === 'true' }),
        ...(version === undefined ? {} : { version }),
      },
    },
  ];
};

const rejected: (endpoint?: 'peer' | 'client') => Rule = (endpoint) => (fields) =>
  tlsRefused(fields.text('remote-addr') ?? '', fields.text('error') ?? '', endpoint);

/** A line that gives a member's address, unless it was cut. It may also report a `change` of the membership. */
function located(idField: string, urlsField: string, change?: 'added' | 'removed'): Rule {
  return (fields) => {
    const [id, address] = [fields.text(idField), addressOf(fields.list(urlsField)[0] ?? '')];
    if (id === undefined) return undefined;
    return [...(address === '' ? [] : [{ type: 'known', id, address } as const]), ...(change ? [{ type: change, id }] : [])];
  };
}

const RULES: ReadonlyMap<string, Rule> = new Map<string, Rule>([
  ['Running: ', boot('running')],
  ['failed to detect default host', boot('host')],
  ['simple token is not cryptographically signed', boot('token')],
  ['server has been already initialized', boot('initialized')],
  ['configuring peer listeners', boot('listeners')],
  ['starting an etcd server', started],
  ['received signal; shutting down', () => ({ type: 'signal' })],
  ['closing etcd server', () => ({ type: 'closing' })],
  ['closed etcd server', () => ({ type: 'closing' })],
  ['server error', exits],
  ['failed to verify flags', exits],
  ['published local member to cluster through raft', (fields) => published(fields.text('local-member-attributes'))],
  ['added member', located('added-peer-id', 'added-peer-peer-urls', 'added')],
  ['removed member', located('removed-remote-peer-id', 'removed-remote-peer-urls', 'removed')],
  [
    'lost TCP streaming connection with remote peer',
    (fields) => ({ type: 'link-lost', peer: fields.text('remote-peer-id') ?? '', why: troubleOf(fields.text('error') ?? '') }),
  ],
  ['peer became inactive (message send to peer failed)', (fields) => streamTrouble(fields.text('error') ?? '')],
  // Of two streams one may be closed and made again while the peer stays active.
  ['established TCP streaming connection with remote peer', (fields) => ({ type: 'link-made', peer: fields.text('remote-peer-id') ?? '' })],
  ['peer became active', (fields) => ({ type: 'link-made', peer: fields.text('peer-id') ?? '' })],
  ['prober detected unhealthy status', failed],
  ['failed to reach the peer URL', failed],
  [
    'prober found high clock drift',
    lasting('clock-drift', (ahead, fields) => ({ type: 'clock-ahead', peer: fields.text('remote-peer-id') ?? '', ahead })),
  ],
  [
    'leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk',
    (fields) => ({ type: 'late-heartbeat', late: durationOf(fields.text('exceeded-duration')) }),
  ],
  ['slow fdatasync', lasting('took', (took) => ({ type: 'slow-sync', took }))],
  ['rejected connection', rejected()],
  ['rejected connection on peer endpoint', rejected('peer')],
  ['rejected connection on client endpoint', rejected('client')],
  ['recovered/added member from store', located('recovered-remote-peer-id', 'recovered-remote-peer-urls')],
  ['failed to publish local member to cluster through raft', () => ({ type: 'unpublished' })],
  ['stopped publish because server is stopped', () => ({ type: 'unpublished' })],
  ['request cluster ID mismatch', mismatch],
  ['request sent was ignored by remote peer due to cluster ID mismatch', mismatch],
  ['sending database snapshot', (fields) => ({ type: 'snapshot', way: 'sent', index: Number(fields.text('snapshot-index')) })],
  [
    'receiving database snapshot',
    (fields) => ({ type: 'snapshot', way: 'received', index: Number(fields.text('incoming-snapshot-index')) }),
  ],
  ['alarm raised', alarmIn('alarm')],
  ['serving /health false due to an alarm', alarmIn('alarm')],
  ['failed to apply request', alarmIn('error')],
  ['message exceeded backend quota; raising alarm', () => ({ type: 'no-space' })],
  [
    'alarm disarmed',
    (fields) => {
      const alarm = fields.text('alarm');
      return alarm === 'NOSPACE' || alarm === 'CORRUPT' ? { type: 'disarmed', alarm } : undefined;
    },
  ],
  ['found different hash values from remote peer', differsFrom('remote-peer-id')],
  ['same compact revision then hashes must match', differsFrom('follower-peer-id')],
  ["revision from follower must be less than or equal to leader's", differsFrom('follower-peer-id')],
  ["compact revision from follower must be less than or equal to leader's", differsFrom('follower-peer-id')],
  ['failed compaction hash check', differsFrom('follower-peer-id')],
  ['found hash mismatch', () => ({ type: 'inconsistent' })],
  ['Detected compaction hash mismatch', outvoted],
  [
    'Detected compaction hash mismatch but cannot identify the corrupted members, so intentionally set the memberID as 0',
    () => ({ type: 'inconsistent' }),
  ],
  ['forcing restart member', () => ({ type: 'forced' })],
  ['failed to resolve URL Host', () => ({ type: 'unresolved' })],
]);

export const ZAP_MESSAGES: ReadonlySet<string> = new Set(RULES.keys());

/** What the line states; nothing, as a rule. */
export function etcdStatements(message: string, fields: Fields): readonly AttributedStatement[] {
  const rule = RULES.get(message);
  if (rule === undefined) return [];
  const found = rule(fields) ?? [];
  // A start does not know its id yet.
  const id = fields.text('local-member-id');
  const by = id === undefined || id === '0' ? fields.text('name') : id;
  return ('type' in found ? [found] : found).map((says) => ({ by, says }));
}
