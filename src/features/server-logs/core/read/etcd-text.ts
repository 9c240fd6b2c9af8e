/** Reads the plain text lines of etcd 3.4 and earlier, whose values are part of the message. */
import type { Statement } from '../facts.ts';
import type { AttributedStatement } from './raft-lines.ts';
import { addressOf, clusterOf, durationOf, endOf, hostOf, linkFailed, published, settings, streamTrouble, tlsRefused } from './values.ts';

type Rule = (found: RegExpExecArray) => Statement | readonly Statement[] | undefined;

const boot: (sign: string) => Rule = (sign) => () => ({ type: 'boot', sign });

/** Each rule has a message's prefix, a sticky pattern for the rest, and a function that makes the statements. */
const RULES: readonly (readonly [string, RegExp, Rule])[] = [
  ['etcd Version: ', /([\w.+-]{1,40})/y, ([, version = '']) => [{ type: 'boot', sign: 'version' }, settings({ version })]],
  ['name = ', /(\S{1,253})/y, ([, name = '']) => ({ type: 'name', name })],
  ['election = ', /(\w{1,20})/y, ([, value]) => settings({ electionTimeout: durationOf(value) })],
  ['heartbeat = ', /(\w{1,20})/y, ([, value]) => settings({ heartbeat: durationOf(value) })],
  ['advertise client URLs = ', /(\S{1,300})/y, ([, urls = '']) => settings({ host: hostOf(addressOf(urls.split(',')[0] ?? '')) })],
  ['initial advertise peer URLs = ', /(\S{1,300})/y, ([, urls = '']) => settings({ address: addressOf(urls.split(',')[0] ?? '') })],
  ['initial cluster = ', /(\S+)/y, ([, list]) => settings({ cluster: clusterOf(list) })],
  ['the server is already initialized', /.*/y, boot('initialized')],
  ['simple token is not cryptographically signed', /.*/y, boot('token')],
  ['received ', /\w{1,20} signal, shutting down/y, () => ({ type: 'signal' })],
  ['published ', /\{Name:\S{1,253} ClientURLs:\[[^\]\s]{0,300}/y, ([attributes]) => published(attributes)],
  [
    'added member ',
    /([0-9a-f]{1,16}) \[([^\]\s]{0,300})(?:(.{0,400} from store)|.{0,400} to cluster)/y,
    ([, id = '', urls = '', isStored]) => [
      { type: 'known', id, address: addressOf(urls.split(',')[0] ?? '') },
      ...(isStored === undefined ? [{ type: 'added', id } as const] : []),
    ],
  ],
  ['removed member ', /([0-9a-f]{1,16}) from cluster/y, ([, id = '']) => ({ type: 'removed', id })],
  ['failed to ', /(?:read|write|dial) [0-9a-f]{1,16} on .{1,300}/y, ([rest]) => streamTrouble(`failed to ${rest}`)],
  ['peer ', /([0-9a-f]{1,16}) became active/y, ([, peer = '']) => ({ type: 'link-made', peer })],
  ['established a TCP streaming connection with peer ', /([0-9a-f]{1,16}) \(/y, ([, peer = '']) => ({ type: 'link-made', peer })],
  ['health check for peer ', /([0-9a-f]{1,16}) could not connect: (.{0,400})/y, ([, peer = '', error = '']) => linkFailed(peer, error)],
  [
    'failed to reach the peerURL(',
    /([^)]{1,300})\) of member ([0-9a-f]{1,16}) (.{0,400})/y,
    ([, url, peer = '', error = '']) => linkFailed(peer, error, url),
  ],
  [
    'the clock difference against peer ',
    /([0-9a-f]{1,16}) is too high \[(\S{1,30}) >/y,
    ([, peer = '', by]) => ({ type: 'clock-ahead', peer, ahead: durationOf(by) }),
  ],
  [
    'failed to send out heartbeat on time ',
    /\(exceeded the \w{1,20} timeout for ([\w.]{1,30})/y,
    ([, by]) => ({ type: 'late-heartbeat', late: durationOf(by) }),
  ],
  ['sync duration of ', /([\w.]{1,30})/y, ([, took]) => ({ type: 'slow-sync', took: durationOf(took) })],
  ['rejected connection from ', /"([^"]{1,100})" \((.{1,300})/y, ([, from = '', error = '']) => tlsRefused(from, error)],
  ['request cluster ID mismatch', /.*/y, () => ({ type: 'other-cluster', peer: undefined })],
  [
    'request sent was ignored (cluster ID mismatch: ',
    /(?:(?:remote|peer)\[([0-9a-f]{1,16})\])?/y,
    ([, peer]) => ({ type: 'other-cluster', peer }),
  ],
  ['start to send database snapshot ', /\[index: (\d{1,15})/y, ([, index]) => ({ type: 'snapshot', way: 'sent', index: Number(index) })],
  ['receiving database snapshot ', /\[index: ?(\d{1,15})/y, ([, index]) => ({ type: 'snapshot', way: 'received', index: Number(index) })],
  ['aborting publish because server is stopped', /.*/y, () => ({ type: 'unpublished' })],
  ['publish error: ', /etcdserver: request timed out/y, () => ({ type: 'unpublished' })],
  ['/health error due to ', /.{0,200}NOSPACE/y, () => ({ type: 'no-space' })],
  ['alarm NOSPACE raised', /.*/y, () => ({ type: 'no-space' })],
  ['alarm CORRUPT raised', /.*/y, () => ({ type: 'inconsistent' })],
  ['alarm disarmed ', /.{0,60}(NOSPACE|CORRUPT)/y, ([, alarm]) => ({ type: 'disarmed', alarm: alarm === 'NOSPACE' ? alarm : 'CORRUPT' })],
  [
    'hash ',
    /\d{1,10} at revision \d{1,19} from member ([0-9a-f]{1,16}), expected hash/y,
    ([, peer = '']) => ({ type: 'inconsistent', peer }),
  ],
  ['error verifying flags, ', /(.+?)(?:\. See 'etcd --help'\.)?$/y, ([, error = '']) => endOf(error)],
  ['failed resolving host ', /.*/y, () => ({ type: 'unresolved' })],
  ['forcing restart of member ', /[0-9a-f]{1,16} in cluster/y, () => [{ type: 'boot', sign: 'member' }, { type: 'forced' }]],
  ['applying raft message exceeded backend quota', /.*/y, () => ({ type: 'no-space' })],
  ['the member has been permanently removed', /.*/y, () => ({ type: 'removed-for-good' })],
];

/** Matches a line that gives the writer's own ID, such as `starting member 118dbe2082688029 in cluster 71bfcdeeaf211f5e`. */
const OWN_ID = /^(?:re)?starting member ([0-9a-f]{1,16}) in cluster /;

/** The prefixes of the messages that this module reads. */
export const TEXT_BEGINNINGS: readonly string[] = [
  ...RULES.map(([beginning]) => beginning),
  'starting member ',
  'restarting member ',
  'panic: ',
  'fatal error: ',
];

/** Returns the statements of a message. Most messages have none. */
export function textStatements(message: string, isFatal: boolean): readonly AttributedStatement[] {
  const ownId = message.includes('starting member ') ? OWN_ID.exec(message) : null;
  if (ownId !== null) return [{ by: ownId[1], says: { type: 'boot', sign: 'member' } }];
  for (const [beginning, form, of] of RULES) {
    if (!message.startsWith(beginning)) continue;
    form.lastIndex = beginning.length;
    const found = form.exec(message);
    const says = found === null ? undefined : of(found);
    if (says !== undefined)
      return ('type' in says ? [says] : says).map((each) => ({ by: each.type === 'name' ? each.name : undefined, says: each }));
  }
  if (isFatal || message.startsWith('panic: ') || message.startsWith('fatal error: ') || message.endsWith(': input/output error'))
    return [{ by: undefined, says: endOf(message) }];
  return [];
}
