/**
 * The checks of sentences about a cluster that makes no progress. request-checks.testkit.ts explains the rows.
 * They check what the sentences say about the past and the present. scripts/predictions/liveness.test.ts checks the forecasts.
 */
import { lastEntryOf, leads, runs } from './evidence.testkit.ts';
import { eachNode, exactlyNodes, MAJORITY, NODE, NODES, NUMBER, numbersIn, SHARE } from './patterns.testkit.ts';
import { carries, exchanges, isNewer, isShare, mayWin } from './state-checks.testkit.ts';

const ONE_OF = String.raw`(node \d+(?: or node \d+)?|one of nodes \d+(?:(?:, | and |–)\d+)*|one of \d+ nodes)`;
const LOGS_BEHIND = '(?:its log is|their logs are) behind';
const QUIET = `still hears? ${NODES}, and so starts? no election`;

const isHub = (run) => (node) => mayWin(run, node);
const isBehind = (run) => (hub) =>
  run.last.nodes.some((voter) => exchanges(run, hub, voter, 'MsgVote') && isNewer(lastEntryOf(voter), lastEntryOf(hub)));
const isStaleHub = (run) => (node) => isHub(run)(node) && isBehind(run)(node);
const hears = (run, leaders) => (node) =>
  numbersIn(leaders).some(
    (id) => node.lead === id && leads(run.node(id)) && (node.id === id || carries(run, run.node(id), node, 'MsgHeartbeat')),
  );
const isDeaf = (run, node, leader) =>
  runs(node) && node.id !== leader.id && ['MsgHeartbeat', 'MsgApp'].every((type) => !carries(run, leader, node, type));
const hasDeafNode = (run, ids, leader) => /\d nodes/.test(ids) || numbersIn(ids).some((id) => isDeaf(run, run.node(id), leader));

/** Each of the three leaders that fell last was unheard by one of the nodes, which then campaigned. */
function hasDeposed(run, ids) {
  const fallen = run.leaders.filter(({ ended }) => ended !== undefined).slice(-3);
  const hasCampaigned = (id, leader) => run.campaigns.some(({ node, term }) => node === id && term > leader.term);
  const isDeposed = (leader) => numbersIn(ids).some((id) => isDeaf(run, run.node(id), run.node(leader.node)) && hasCampaigned(id, leader));
  return fallen.length === 3 && fallen.every(isDeposed);
}

export const LIVENESS_CHECKS = [
  ['liveness.noneElectable', 'no leader can be elected', (run) => run.allowsForecast && !run.leading.some(runs)],
  [
    'liveness.noSuccessor',
    `${NODES} cannot commit, and no other node can be elected`,
    (run, ids) => run.allowsForecast && exactlyNodes(run, ids, (node) => leads(node) && runs(node)),
  ],
  ['liveness.noMajority', 'no node reaches a majority', (run) => !run.last.nodes.some(isHub(run))],
  [
    'liveness.staleHubs',
    `only ${NODES} reach(?:es)? a majority, and ${LOGS_BEHIND}(?: (?:that|those) of ${NODES})?`,
    (run, ids, ahead = '') =>
      exactlyNodes(run, ids, isHub(run)) &&
      eachNode(run, ids, isBehind(run)) &&
      eachNode(run, ahead, (node) => isNewer(lastEntryOf(node), lastEntryOf(run.node(numbersIn(ids)[0])))),
  ],
  [
    'liveness.quietHubs',
    `only ${NODES} reach(?:es)? a majority, but (?:it|they) ${QUIET}`,
    (run, ids, leaders) => exactlyNodes(run, ids, isHub(run)) && eachNode(run, ids, hears(run, leaders)),
  ],
  [
    'liveness.quiet liveness.quietAndStale',
    `${NODES} ${QUIET}(?:; ${NODES} reach(?:es)? a majority, but ${LOGS_BEHIND})?`,
    (run, ids, leaders, stale = '') => eachNode(run, ids, hears(run, leaders)) && eachNode(run, stale, isStaleHub(run)),
  ],
  ['liveness.alsoStale', `${NODES} also reach(?:es)? a majority, but ${LOGS_BEHIND}`, (run, ids) => eachNode(run, ids, isStaleHub(run))],
  [
    'liveness.ignored',
    `${NODES} still hears? ${NODES}, and so refuses? to vote for (.*)`,
    (run, ids, leaders, hubs) =>
      (run.setup.checkQuorum || run.setup.leaderStickiness) && eachNode(run, ids, hears(run, leaders)) && eachNode(run, hubs, isHub(run)),
  ],
  [
    'liveness.noLeaderLasts',
    `no leader can last: whichever node leads, ${ONE_OF} cannot hear it, times out, and forces an election`,
    (run, ids) => {
      const mayCommit = (leader) =>
        2 * run.last.nodes.filter((node) => exchanges(run, leader, node, 'MsgApp')).length > run.last.nodes.length;
      return (
        run.allowsForecast &&
        run.last.nodes.filter((node) => isHub(run)(node) && mayCommit(node)).every((hub) => hasDeafNode(run, ids, hub))
      );
    },
  ],
  [
    'liveness.leaderFalls liveness.leaderMayFall',
    `${NODE} (?:will|may) not last: ${NODE} cannot hear it, (?:times out, and forces|and can force) an election`,
    (run, id, deaf) => run.allowsForecast && leads(run.node(id)) && isDeaf(run, run.node(deaf), run.node(id)),
  ],
  [
    'liveness.rivals',
    `${NODES} cannot hear each other, so each times out and deposes the other`,
    (run, ids) => {
      const [one, other] = numbersIn(ids).map((id) => run.node(id));
      return hasDeposed(run, ids) && isDeaf(run, one, other) && isDeaf(run, other, one);
    },
  ],
  ['liveness.recurring', `again and again, ${ONE_OF} cannot hear the leader, times out, and forces an election`, hasDeposed],
  [
    'liveness.caughtUpFirst',
    `before that, ${NODE} led term ${NUMBER}, and sent ${NODE} the entries that it lacked`,
    (run, id, term, winner) =>
      run.hasWon(+id, +term) &&
      run.frames.some(({ event: { type, flight } }) => {
        const message = type === 'deliver' ? flight.message : {};
        return message.from === +id && message.to === +winner && message.term === +term && (message.entries.length > 0 || message.snapshot);
      }),
  ],
  ['outcome.notWon', `${NODE} has not won term ${NUMBER}`, (run, id, term) => !run.hasWon(+id, +term)],
  [
    'outcome.votesReceived',
    `it has the votes of ${SHARE}; ${MAJORITY}`,
    (run, ...share) =>
      run.last.nodes.some((node) => isShare(run, node, (voter) => node.votes.some(({ id, granted }) => id === voter.id && granted), share)),
  ],
  [
    'outcome.noVoteLeft',
    'no other vote is in flight, so a node must time out again',
    ({ last }) => {
      const term = Math.max(...last.nodes.map((node) => node.term));
      return !last.flights.some(({ status, message }) => status !== 'lost' && message.term === term && message.type.startsWith('MsgVote'));
    },
  ],
  [
    'outcome.notStarted',
    'the nodes have not yet loaded their configuration',
    ({ last }) => last.nodes.filter(runs).every(({ conf }) => conf.voters.length === 0),
  ],
];
