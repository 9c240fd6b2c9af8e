/** Sample claims of every type. A new type gets the common facts, and needs a row in `VARIANTS` only for its other wordings. */
import { entryAt } from '#sim';
import { NARRATOR_EN } from '../../text/en/narrator/narrator.ts';
import { ABSENCES } from '../claims/followers.ts';
import { led } from '../range/staging.testkit.ts';

const requestOf = (kind) => ({ frame: 1, kind });
const PUT = { type: 'put', key: 'x', value: '1' };
const WRITE = requestOf({ type: 'write', op: PUT });
const READ = requestOf({ type: 'read', op: { type: 'get', key: 'x' } });
const TRANSFER = requestOf({ type: 'transfer', to: 2 });
const REMOVAL = requestOf({ type: 'change', changes: [{ type: 'ConfChangeRemoveNode', nodeId: 3 }] });
const ENTRY = entryAt(led().write('1').world.head.nodes[0].log, 2);
const HALF = { have: [1, 2], needed: 3, voters: [1, 2, 3, 4, 5] };
const JOINT = [HALF, { have: [4], needed: 2, voters: [2, 3, 4] }];
const LEADERS = [
  { node: 1, term: 1, end: { cause: 'later-term', term: 2, by: 3 } },
  { node: 3, term: 2 },
];
const PART = { node: 2, term: 2, count: 5, from: 3, to: 4, isConflict: true };
const COMMITTED = { type: 'verdict', requests: [WRITE], verdict: 'committed' };
const REFUSALS = [
  ...['not-running', 'no-leader', 'not-leader', 'transferring', 'over-limit', 'other', 'change-pending', 'still-joint', 'not-joint'],
  ...['new-leader', 'impossible', 'learner', 'already-leader', 'replaced', 'not-voter', 'timed-out', 'target-not-running'],
  ...['target-behind', 'other-winner', 'own-election'],
];

const COMMON = {
  ...{ node: 1, leader: 2, follower: 3, sender: 3, candidate: 3, winner: 4, to: 2, deaf: 5 },
  ...{
    nodes: [2, 3],
    rivals: [2],
    ahead: [2],
    unreached: [],
    majority: [],
    voters: [1, 2, 3],
    learners: [],
    rejecters: [2],
    overwriters: [],
  },
  ...{ term: 3, leaderTerm: 4, lastTerm: 2, terms: [2, 3], index: 4, commit: 4, snapshot: 9, kept: 5, last: { index: 4, term: 2 } },
  ...{ count: 6, failures: 4, rejections: 2, needed: 3, committed: 5, acknowledged: 4, answered: 4, lost: 0, missed: 0, stale: 0 },
  ...{ time: 1_200_000, least: 408_000, longestTimeout: 300_000, key: 'x', value: '1' },
  ...{ request: WRITE, requests: [WRITE], entry: ENTRY, parts: [PART], leaders: LEADERS, claim: COMMITTED },
  ...{ copies: [HALF], reached: [HALF], running: [HALF], absences: [{ cause: 'down', nodes: [4] }] },
};

const each = (name, values) => values.map((value) => ({ [name]: value }));
const both = (name) => each(name, [false, true]);
const LAGS = [
  [PART],
  ...['slow-link', 'lossy-link', 'slow-disk'].map((type) => [PART, { ...PART, node: 3 }].map((part) => ({ ...part, cause: { type } }))),
];

const VARIANTS = {
  verdict: [
    ...each('verdict', ['committed', 'unconfirmed', 'uncommitted', 'doomed', 'discarded', 'refused', 'mismatch']),
    ...['waiting', 'unanswered'].map((verdict) => ({ verdict, requests: [READ] })),
    ...['transferred', 'transferring', 'transfer-failed'].map((verdict) => ({ verdict, requests: [TRANSFER] })),
    ...[[WRITE, REMOVAL], Array(3).fill(WRITE)].map((requests) => ({ verdict: 'committed', requests })),
  ],
  'read-returned': [{ request: READ }, { request: READ, value: null, isStale: true }],
  'write-lost': both('isAcknowledged'),
  'committed-by': each('majority', [[], [1, 3]]),
  'copies-resent': [{ wereDropped: true }, { entry: undefined, nodes: [2] }],
  'forwarding-lost': both('wasDown'),
  replaced: each('entry', [ENTRY, { ...ENTRY, data: undefined }]),
  'refused-because': ['only', 'write', 'names'].map((naming) => ({ naming, cause: { node: 2, reason: 'no-leader' } })),
  'fate-committed': each('response', ['none', 'ok', 'mismatch']),
  'fate-refused': REFUSALS.map((reason) => ({ cause: { node: 2, reason } })),
  'fate-stored': [{ isMinority: true }, { nodes: [], isDoomed: true }],
  'fate-client': each('state', ['acknowledged', 'waiting', 'timed-out', 'unanswered']),
  'steady-count': [{ isSafe: true }, { missed: 2 }],
  wins: [{}, { lastTerm: 3 }, { parts: [PART, PART, PART] }],
  stayed: both('wereCandidates'),
  'late-votes': each('slowness', [undefined, 'latency', 'disks']),
  'timed-out': each('cause', ['cut', 'dropped', 'lost', 'held', 'late', 'slow-disk']),
  'heard-nothing': both('isLatest'),
  'leader-stopped': both('isDiskFull'),
  'requests-dropped': [{ areAll: true }, { isPreVote: true }],
  'will-fall': both('isCertain'),
  'deposed-again': each('deaf', [[5], [1, 5], [1, 4, 5]]),
  'leaders-listed': each('leaders', [LEADERS, LEADERS.slice(0, 1), []]),
  'leaders-counted': [{ first: LEADERS[0], last: LEADERS[1] }],
  campaigned: each('campaigns', [
    { node: 1, terms: [2], preVotes: 0, denial: 'outdated-log' },
    { node: 1, terms: [2, 3], preVotes: 2 },
  ]),
  'catch-up': each('way', ['entries', 'snapshot', 'behind']),
  behind: each('parts', LAGS),
  stalled: each('stall', ['dropsEntries', 'holdsEntries', 'dropsSnapshots', 'holdsSnapshots', 'snapshot', 'window', 'probe']),
  overwrote: each('parts', [[], [{ ...PART, wasOnMajority: true }], [{ ...PART, isConflict: false }]]),
  repairs: [{}, { overwriters: [2] }, { overwriters: [3] }, { rejecters: [] }],
  acknowledgers: each('reached', [[HALF], JOINT]),
  absent: [{ absences: ABSENCES.map((cause) => ({ cause, nodes: [3] })) }],
  'not-needed': [{ absences: ABSENCES.map((cause) => ({ cause, nodes: [3, 4] })) }],
  stopped: [undefined, 'flush-failed', 'disk-full'].map((cause) => ({ parts: [{ ...PART, cause }] })),
  members: each('learners', [[], [4]]),
  statement: each('statement', [
    ...['no-running-leader', 'no-node-leads', 'majority-down', 'majority-cut', 'not-started', 'joint', 'interrupted', 'no-election'],
    ...['no-vote-left', 'no-commit', 'lacks-acknowledgements', 'leader-stays', 'old-heartbeats-ignored', 'heartbeat-helps'],
    ...['write-commits', 'write-replaces', 'write-confirms'],
  ]),
  rule: each('rule', [
    ...['one-vote', 'better-log', 'needs-timeout', 'awaits-timeout', 'stale-until', 'own-term-only', 'joint-stays', 'sends-entries'],
    'sends-snapshot',
  ]),
  'no-winner': both('isSplit'),
  votes: each('votes', [
    [2, 2],
    [2, 1],
  ]),
  'votes-received': [{ votes: [HALF] }],
  'logs-ahead': each('unreached', [[], [5]]),
  divided: [[], [[1, 2], [3]]].map((sides) => ({ sides, voters: [HALF] })),
  healthy: both('hasSteadyWrites'),
  'entry-uncommitted': each('write', [undefined, ENTRY]),
  lag: ['down', 'paused', 'cut', 'unsent', 'unknown'].map((cause) => ({ cause, lacksEntries: cause !== 'unsent' })),
  service: each('service', ['serving', 'no-leader', 'no-majority']),
  violated: both('isExpected').map((facts) => ({ ...facts, properties: ['fresh-reads'] })),
  fault: each('fault', [
    { type: 'partition', groups: [[1, 2], [3]] },
    { type: 'down', nodes: [1] },
    { type: 'cut', ways: [[1, 2]] },
    { type: 'loss', ways: [] },
  ]),
  remedy: ['commit', 'stepDown', 'catchUp'].map((goal) => ({ goal, repair: { restart: [2], resume: [], heals: true } })),
  leadership: each('leadership', LEADERS),
  status: each('status', ['running', 'paused', 'down', 'stopped']),
  'not-requested': both('isRepeat'),
  'refused-before-win': [undefined, 2].map((term) => ({ term, refusal: { ...COMMITTED, verdict: 'refused' } })),
  'leader-with-writes': [{ leader: { type: 'leads', node: 1 }, writes: { type: 'steady-count', acknowledged: 4, missed: 0 } }],
};

export const SAMPLE_CLAIMS = Object.keys(NARRATOR_EN.claims).flatMap((type) =>
  (VARIANTS[type] ?? [{}]).map((facts) => ({ ...COMMON, ...facts, type })),
);
