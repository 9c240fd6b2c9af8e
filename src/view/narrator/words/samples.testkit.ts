/** Sample claims of every type. A new type gets the common facts, and needs a row in `VARIANTS` only for its other wordings. */
import { entryAt } from '#sim';
import { EVENT_TABLE, FACT_TABLE } from '../../summary/fact-table.ts';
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
  ...[
    'not-running',
    'paused',
    'no-leader',
    'not-leader',
    'transferring',
    'over-limit',
    'not-member',
    'other',
    'change-pending',
    'still-joint',
    'not-joint',
  ],
  ...['new-leader', 'impossible', 'learner', 'already-leader', 'replaced', 'not-voter', 'timed-out', 'target-not-running'],
  ...['target-behind', 'other-winner', 'own-election'],
];

const COMMON = {
  ...{ node: 1, leader: 2, follower: 3, sender: 3, candidate: 3, winner: 4, to: 2 },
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

const share = (kind, length, ...places) => ({ kind, length, places });
const each = (name, values) => values.map((value) => ({ [name]: value }));
const both = (name) => each(name, [false, true]);
const LAGS = [
  [PART],
  [{ ...PART, cause: { type: 'window', size: 1 } }],
  ...['slow-link', 'lossy-link', 'slow-disk'].map((type) => [PART, { ...PART, node: 3 }].map((part) => ({ ...part, cause: { type } }))),
];

const confOf = (voters, others) => ({ voters, votersOutgoing: [], learners: [], ...others });
const [THREE, IN_JOINT] = [confOf([1, 2, 3]), confOf([2, 3, 4], { votersOutgoing: [1, 2, 3] })];
const FACT = {
  candidate: 4,
  from: 4,
  reason: 'learner',
  index: 4,
  first: 3,
  op: PUT,
  setAside: [],
  compactedTo: 3,
  snapshot: { index: 0 },
};
const FAILURES = [
  ...[
    'flush-failed',
    'disk-full',
    'log-damaged',
    'foreign-disk',
    'snapshot-unreadable',
    'program-failed',
    'member-removed',
    'cannot-join',
  ].map((code) => ({ code })),
  ...['tocommit(4) is out of range', 'other'].map((detail) => ({ code: 'assumption-broken', detail })),
];
const arrivalsOf = (arrival, type) => ({ arrival, subject: { flight: { message: { type, from: 1 } } } });
const NOTES = {
  Stopped: [
    ...FAILURES.map((failure) => ({ subject: { failure } })),
    ...['isRestart', 'isAgain'].map((flag) => ({ subject: { failure: FAILURES[1] }, [flag]: true })),
  ],
  Recovered: [{ subject: FACT }, { subject: { ...FACT, setAside: ['snapshot'] } }],
  deliver: [...['stand-in', 'effective', 'idle'].map((arrival) => arrivalsOf(arrival, 'MsgApp')), arrivalsOf('idle', 'MsgVoteResp')],
};
const OF_ONE_NODE = ['Unpromotable', 'HupIgnored'];
const NOTE_KINDS = Object.entries({ ...FACT_TABLE, ...EVENT_TABLE }).flatMap(([kind, row]) => (typeof row === 'string' ? [] : kind));

/** Each kind of note is sampled for none, for one, and for several. */
function notesOf(kind) {
  const some = (NOTES[kind] ?? [{ subject: FACT }]).flatMap((note) =>
    (OF_ONE_NODE.includes(kind) ? [[2]] : [[2], [2, 3]]).map((nodes) => nodes.map((node) => ({ ...note, node }))),
  );
  return [[], ...some].map((parts) => ({ kind, parts, total: parts.length }));
}

const VARIANTS = {
  configuration: [
    ...[confOf([1, 2, 3, 4]), confOf([1], { learners: [2] }), confOf([1, 2, 3], { learners: [4] }), IN_JOINT, THREE].map((after) => ({
      after,
    })),
    { after: THREE, count: 2 },
    { after: confOf([1, 4, 5]), wasJoint: true },
    { before: IN_JOINT, after: confOf([2, 3, 4]) },
  ].map((facts) => ({ before: THREE, count: 1, ...facts })),
  'joint-blocked': both('isNew').map((facts) => ({ ...facts, half: HALF })),
  'change-repeated': [{ request: REMOVAL }],
  unaware: ['deposes', 'ignored', 'none'].flatMap((effect) => [
    { effect, campaigners: [2, 3] },
    { effect, campaigners: [3] },
    { effect, nodes: [3], campaigners: [3] },
  ]),
  retried: [
    ...['lost', 'down', 'paused', 'unanswered'].map((type) => ({ nodes: [3], cause: { type, node: 2 } })),
    { cause: { type: 'refused', refusal: { node: 2, reason: 'no-leader' } } },
  ],
  repeated: [{ indexes: [4], isRetry: true }, { indexes: [4] }, { indexes: [4, 5] }],
  'read-served': [
    ...['local', 'lease', 'read-index'].flatMap((way) => [1, 2].map((leader) => ({ service: { way, node: 1, leader } }))),
    { service: { node: 1 }, isRaftexample: true },
  ],
  'read-waited': ['commit', 'apply'].flatMap((waitsFor) => both('isOver').map((facts) => ({ ...facts, waitsFor }))),
  recovered: [{ nodes: [2] }, { snapshot: 0 }],
  'read-was-earlier': [{ write: WRITE, value: '0' }],
  notes: [...NOTE_KINDS.flatMap(notesOf), { ...notesOf('SnapshotTaken')[1], isEarlier: true }],
  'disjoint-majorities': [undefined, 4].map((index) => ({ index, other: 1, majority: [1, 2], votes: [3, 4, 5] })),
  'voted-for-both': [{ winners: [2, 3] }],
  'voted-despite-entry': both('isOlderTerm'),
  'read-outdated': both('hasLease').map((facts) => ({ ...facts, other: 2, readIndex: 2 })),
  'executed-twice': [{ isRetry: true, effect: { key: 'x', value: 'aa', instead: 'a' } }, {}],
  'logged-twice': both('isRetry'),
  verdict: [
    ...each('verdict', [
      'committed',
      'acknowledged',
      'awaited',
      'unconfirmed',
      'uncommitted',
      'doomed',
      'discarded',
      'refused',
      'unsent',
      'mismatch',
    ]),
    ...['waiting', 'unanswered'].map((verdict) => ({ verdict, requests: [READ] })),
    ...['transferred', 'transferring', 'transfer-failed'].map((verdict) => ({ verdict, requests: [TRANSFER] })),
    ...[[WRITE, REMOVAL], Array(3).fill(WRITE)].map((requests) => ({ verdict: 'committed', requests })),
  ],
  'read-returned': [
    { request: READ },
    ...[{ node: 2 }, { position: 2, count: 2 }, { position: 4, count: 5 }].map((which) => ({ request: { ...READ, which } })),
    { request: READ, value: null, isStale: true },
  ],
  'write-lost': both('isAcknowledged'),
  'committed-by': [...each('majority', [[], [1, 3]]), { isJoint: true }],
  'copies-resent': [{ wereDropped: true }, { entry: undefined, nodes: [2] }],
  superseded: [...both('isFirst').map((facts) => ({ ...facts, isAtIndex: true })), { isAtIndex: false }],
  unsaved: each('nodes', [[1], [1, 2, 3]]),
  'safely-discarded': each('requests', [[WRITE], [WRITE, REMOVAL]]),
  'compared-value': [{ expected: null }, { expected: '0', value: null }],
  'no-response': both('hadGivenUp'),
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
  'timed-out': each('cause', ['cut', 'dropped', 'lost', 'held', 'late', 'behind-snapshot', 'slow-disk', 'clock-skew']),
  'learned-term': both('isTold'),
  'lost-quorum': both('isTold'),
  'writes-go-on': [{ absences: [] }, { absences: [], wereStuck: true }, {}],
  'client-stalled': [{}, { time: undefined }],
  'own-disk-last': [{ commit: 23_000, time: 100_000 }],
  'steady-total': both('isOver'),
  'heard-nothing': both('isLatest'),
  'leader-stopped': both('isDiskFull'),
  'requests-dropped': [{ areAll: true }, { isPreVote: true }],
  'will-fall': [{ deaf: [5], isCertain: true }, { deaf: [1, 5] }],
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
  members: each('learners', [[], [4]]),
  statement: each('statement', [
    ...['no-running-leader', 'no-node-leads', 'majority-down', 'majority-cut', 'not-started', 'joint', 'interrupted', 'no-election'],
    ...['no-vote-left', 'no-commit', 'lacks-acknowledgements', 'leader-stays', 'old-heartbeats-ignored', 'heartbeat-helps'],
    ...['write-commits', 'write-replaces', 'write-confirms', 'between-leaders', 'majority-gone'],
  ]),
  rule: each('rule', [
    ...['one-vote', 'better-log', 'needs-timeout', 'awaits-timeout', 'stale-until', 'own-term-only', 'joint-stays'],
    ...['sends-snapshot', 'commit-beyond-log', 'joins-by-change', 'replays-log'],
  ]),
  'no-winner': both('isSplit'),
  votes: each('votes', [
    [2, 2],
    [2, 1],
  ]),
  'votes-received': [{ votes: [HALF] }],
  'logs-ahead': each('unreached', [[], [5]]),
  divided: [{ sides: [] }, { sides: [[1, 2], [3]] }, { sides: [[1, 2], [3]], sideSites: [['East'], ['West']] }].map((facts) => ({
    ...facts,
    voters: [HALF],
  })),
  healthy: both('hasSteadyWrites'),
  'entry-uncommitted': each('write', [undefined, ENTRY]),
  lag: ['down', 'paused', 'cut', 'unsent', 'unknown'].map((cause) => ({
    cause,
    lacksEntries: cause !== 'unsent',
    first: cause === 'down' ? 2 : 4,
  })),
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
  took: [[], [share('network', 1_190_000, [1, 2])], [share('disk', 700_000, [1]), share('network', 400_000, [1, 2], [1, 3])]].map(
    (shares) => ({ shares }),
  ),
  'writes-take': [
    { time: 22_400, shares: [], isUnchanged: true },
    { time: 80_000, before: 22_000, shares: [], isApproximate: true },
    { time: 3_640, shares: [share('disk', 2_650, [2], [3]), share('apply', 990, [1])] },
    { time: 80_000, before: 22_000, shares: [share('paused', 80_000, [1])] },
    { time: 90_000, shares: [share('unsent', 50_000, [2]), share('outage', 30_000)] },
    { time: 90_000, shares: [share('retry', 50_000), share('waiting', 30_000)] },
  ],
  outages: [
    { count: 0, time: 0, shares: [], isOver: true },
    {
      count: 1,
      time: 211_000,
      shares: [share('timeout', 163_600), share('election', 24_700), share('first-commit', 22_700)],
      isOver: true,
    },
    { count: 1, shares: [share('no-majority', 1_200_000)], isOver: false },
    { count: 2, shares: [share('stall', 800_000), share('transfer', 380_000), share('election', 20_000)], isOver: true },
  ],
  'site-commit': [
    { time: 3_400, site: { name: 'East' } },
    { time: 22_000, site: { name: 'Central', roundTrip: 20_000 } },
    { time: 95_000, site: { name: 'Central', roundTrip: 20_000 }, forwardedFrom: { name: 'West', roundTrip: 70_000 } },
    { time: 44_000, site: { name: 'Central', roundTrip: 20_000 }, forwardedFrom: { name: 'Central', roundTrip: 20_000 } },
  ],
  running: each('downSites', [undefined, ['East'], ['East', 'West']]),
  'slow-voters': [{ areNeeded: false }, { areNeeded: true }, { areNeeded: true, nodes: [2] }, { areNeeded: true, nodes: [2, 3, 4] }],
  'first-attempt': both('wasRetried'),
  'commit-order': both('hasWaited').map((facts) => ({ ...facts, later: READ })),
  'not-requested': both('isRepeat'),
  'refused-before-win': [undefined, 2].map((term) => ({ term, refusal: { ...COMMITTED, verdict: 'refused' } })),
  'leader-with-writes': [{ leader: { type: 'leads', node: 1 }, writes: { type: 'steady-count', acknowledged: 4, missed: 0 } }],
};

export const SAMPLE_CLAIMS = Object.keys(NARRATOR_EN.claims).flatMap((type) =>
  (VARIANTS[type] ?? [{}]).map((facts) => ({ ...COMMON, ...facts, type })),
);
