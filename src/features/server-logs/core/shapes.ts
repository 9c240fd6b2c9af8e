/** The fields of each type of fact, for the code that encodes or anonymizes facts. The compiler checks that the table is complete. */
import type { LinkTrouble, Role, Statement, TlsProblem } from './facts.ts';

/** The type of a field. A list of strings is an enumeration of the allowed values. */
export type FieldKind = 'number' | 'flag' | 'id' | 'ids' | 'name' | 'address' | 'host' | 'text' | 'entry' | 'settings' | readonly string[];

const ROLES: readonly Role[] = ['follower', 'pre-candidate', 'candidate', 'leader'];
const TROUBLES: readonly LinkTrouble[] = ['ended', 'reset', 'silence', 'refused', 'unreachable', 'own', 'other', 'tls', 'no-network'];
const TLS_PROBLEMS: readonly TlsProblem[] = ['expired', 'authority', 'name', 'usage', 'plaintext', 'rejected', 'other', 'not-allowed'];

type Shapes = {
  readonly [T in Statement['type']]: Readonly<Record<Exclude<keyof Extract<Statement, { readonly type: T }>, 'type'>, FieldKind>>;
};

/** The fields of each type. Add new types, fields and values at the end, because links identify them by their positions. */
export const SHAPES = {
  role: { role: ROLES, term: 'number' },
  'raft-start': { term: 'number', commit: 'number', last: 'entry', isRestored: 'flag' },
  campaign: { term: 'number' },
  asked: { pre: 'flag', to: 'id', term: 'number', last: 'entry' },
  answered: { pre: 'flag', answer: ['cast', 'rejected', 'ignored'], candidate: 'id', term: 'number', last: 'entry', vote: 'id' },
  heard: { pre: 'flag', granted: 'flag', from: 'id', term: 'number' },
  'higher-term': { from: 'id', message: 'text', term: 'number', ownTerm: 'number' },
  'lower-term': { from: 'id', message: 'text', term: 'number' },
  'no-quorum': {},
  follows: { leader: 'id', term: 'number', was: 'id' },
  transfer: { to: 'id' },
  voters: { voters: 'ids' },
  restored: { index: 'number', commit: 'number' },
  'out-of-range': { commit: 'number', last: 'number' },
  boot: { sign: 'text' },
  name: { name: 'name', host: 'host' },
  settings: { settings: 'settings' },
  published: {},
  signal: {},
  closing: {},
  fatal: { reason: 'text' },
  'removed-for-good': {},
  known: { id: 'id', name: 'name', address: 'address' },
  added: { id: 'id' },
  removed: { id: 'id' },
  'link-lost': { peer: 'id', why: TROUBLES },
  'link-failed': { peer: 'id', why: TROUBLES, address: 'address', problem: TLS_PROBLEMS },
  'link-made': { peer: 'id' },
  'clock-ahead': { peer: 'id', ahead: 'number' },
  'other-cluster': { peer: 'id' },
  'late-heartbeat': { late: 'number' },
  'slow-sync': { took: 'number' },
  snapshot: { way: ['sent', 'received'], index: 'number' },
  'no-space': {},
  network: { connected: 'flag' },
  'timeout-now': { from: 'id' },
  'tls-refused': { host: 'host', problem: TLS_PROBLEMS, isPeer: 'flag', isClient: 'flag' },
  'no-leader': { term: 'number' },
  unpublished: {},
  identity: {},
  forced: {},
  unresolved: {},
  inconsistent: { peer: 'id' },
  disarmed: { alarm: ['NOSPACE', 'CORRUPT'] },
  warning: { took: 'number', isRead: 'flag', sideEffect: ['closing', 'refused', 'bootstrapped', 'removed', 'late', 'alarm', 'other-kill'] },
  exited: { isOutOfMemory: 'flag' },
} satisfies Shapes;
