/** Says which claims tell each kind of change that the oracle sees. */

const namesOf = ({ node, nodes, parts, leader, absences, overwriters, fault, leaders }) =>
  [
    node,
    nodes,
    leader,
    overwriters,
    fault?.nodes,
    absences?.flatMap((each) => each.nodes),
    [parts, leaders].flat().map((each) => each?.node),
  ].flat();

const isWay =
  (...ways) =>
  (claim) =>
    claim.type === 'catch-up' && ways.includes(claim.way);
const isVerdict =
  (...verdicts) =>
  (claim) =>
    verdicts.includes(claim.verdict);
const isNote =
  (...kinds) =>
  (claim) =>
    claim.type === 'notes' && kinds.includes(claim.kind);
const isStatement =
  (...statements) =>
  (claim) =>
    statements.includes(claim.statement);
const isStopped = ({ absences, fault }) => fault?.type === 'stopped' || absences?.some(({ cause }) => cause === 'stopped');

/** A claim under `named` must name the node of the change. A string is a type of claim. */
const TELLINGS = {
  stop: { named: [isNote('Stopped', 'DiskLost'), 'leader-stopped', isStopped] },
  lag: { named: ['behind', 'followers-behind', 'outrun', isWay('behind')] },
  'past lag': { named: ['fell-behind', 'outrun', isWay('entries', 'snapshot')] },
  'catch-up': { named: [isWay('entries', 'snapshot')], any: ['leader-in-between'] },
  snapshot: { named: ['installed', 'outrun', isWay('snapshot', 'behind')] },
  overwrite: {
    named: ['overwrote', 'repairs'],
    any: [isVerdict('discarded'), 'steady-discarded', 'fate-discarded', 'steady-unacknowledged'],
  },
  leader: {
    named: [
      'took-over',
      'elected',
      'reelected',
      'wins',
      'stepped-down',
      'refused-before-win',
      'result-before-win',
      'leader-in-between',
      'leaders-listed',
    ],
    any: ['many-leaders', 'leaders-counted', ({ type, parts }) => type === 'wins' && parts.length > 2],
  },
  'lost majority': {
    any: [
      ...['service', 'alone', 'impasse', 'no-leader-after', 'outages', 'joint-blocked', 'removed-still-leads', 'removed-leader'],
      ...[
        'stepped-down',
        'stale-leader',
        'cut-off-leader',
        'paused-leader',
        'entry-uncommitted',
        'entry-on-majority',
        'change-stuck',
        'many-leaders',
      ],
      isStatement('no-running-leader', 'no-node-leads', 'majority-down', 'majority-cut', 'no-commit', 'between-leaders', 'majority-gone'),
      isVerdict('uncommitted', 'doomed', 'refused', 'waiting', 'unanswered'),
    ],
  },
  'regained majority': {
    any: [
      'serves-again',
      'took-over',
      'elected',
      'reelected',
      'wins',
      'many-leaders',
      'refused-before-win',
      'result-before-win',
      'steady-total',
      'writes-go-on',
      'outages',
      isVerdict('committed'),
    ],
  },
  outage: { any: ['outages'] },
  retry: { any: ['retried', isNote('retry')] },
  repeat: { any: ['repeated', isNote('RequestRepeated')] },
  configuration: { any: ['configuration'] },
};

export function tells(claims, { kind, node }) {
  const { named = [], any = [] } = TELLINGS[kind];
  const isAmong = (tellings, claim) => tellings.some((telling) => (typeof telling === 'string' ? claim.type === telling : telling(claim)));
  return claims.some((claim) => isAmong(any, claim) || (isAmong(named, claim) && namesOf(claim).includes(node)));
}
