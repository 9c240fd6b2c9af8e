/**
 * The checks of claims about a cluster that makes no progress. They check what the claims say about the past and the present.
 * tests/predictions/liveness.test.ts checks the forecasts.
 */
import { lastEntryOf, leads, runs } from '../evidence.testkit.ts';
import { areSame, carries, eachNode, exchanges, halvesOf, idsWith, isMajorityOfNodes, isNewer, mayWin } from './shared.testkit.ts';

const hears = (run, leaders) => (node) =>
  leaders.some((id) => node.lead === id && leads(run.node(id)) && (node.id === id || carries(run, run.node(id), node, 'MsgHeartbeat')));
const isDeaf = (run, node, leader) =>
  runs(node) && node.id !== leader.id && ['MsgHeartbeat', 'MsgApp'].every((type) => !carries(run, leader, node, type));
const deafTo = (run, leader) => idsWith(run, (node) => halvesOf(node.conf).flat().includes(node.id) && isDeaf(run, node, leader));

/** The obstacles that keep a node from winning although it reaches a majority. */
const OBSTACLES = {
  leads: (_, hub) => leads(hub),
  follows: (run, hub, { leaders }) => hears(run, leaders)(hub),
  ignored: (run, _, { voters, leaders }) =>
    (run.setup.checkQuorum || run.setup.leaderStickiness) && eachNode(run, voters, hears(run, leaders)),
  log: (run, hub, { voters }) => voters.length > 0 && eachNode(run, voters, (voter) => isNewer(lastEntryOf(voter), lastEntryOf(hub))),
};

function areHubs(run, { impasse: { hubs } }) {
  const ids = hubs.map(({ node }) => node);
  return (
    areSame(
      ids,
      idsWith(run, (node) => mayWin(run, node)),
    ) && hubs.every((hub) => OBSTACLES[hub.obstacle](run, run.node(hub.node), hub))
  );
}

/** Each of the three leaders that fell last was unheard by one of the nodes, which then campaigned. */
function haveDeposed(run, ids) {
  const fallen = run.leaders.filter(({ ended }) => ended !== undefined).slice(-3);
  const hasCampaigned = (id, leader) => run.campaigns.some(({ node, term }) => node === id && term > leader.term);
  const isDeposed = (leader) => ids.some((id) => isDeaf(run, run.node(id), run.node(leader.node)) && hasCampaigned(id, leader));
  return fallen.length === 3 && fallen.every(isDeposed);
}

/** True if every other node hears some node that can be elected, so that the trouble can end without the culprits. */
const endsWithout = (run, culprits) =>
  run.last.nodes.some((node) => (leads(node) || mayWin(run, node)) && deafTo(run, node).every((id) => culprits.includes(id)));

export const LIVENESS_CHECKS = {
  impasse: (run, { impasse: { leaders } }) =>
    run.allowsForecast &&
    areSame(
      leaders,
      idsWith(run, (node) => leads(node) && runs(node)),
    ),
  'impasse-reason': areHubs,
  'no-leader-lasts': (run, { deaf }) => {
    const mayCommit = (leader) => mayWin(run, leader) && isMajorityOfNodes(run, leader, (node) => exchanges(run, leader, node, 'MsgApp'));
    return run.allowsForecast && run.last.nodes.filter(mayCommit).every((leader) => deafTo(run, leader).some((id) => deaf.includes(id)));
  },
  'will-fall': (run, { leader, deaf }) =>
    run.allowsForecast && leads(run.node(leader)) && eachNode(run, deaf, (node) => isDeaf(run, node, run.node(leader))),
  duel: (run, { nodes }) => {
    const [one, other] = nodes.map((id) => run.node(id));
    return haveDeposed(run, nodes) && isDeaf(run, one, other) && isDeaf(run, other, one);
  },
  'deposed-again': (run, { deaf }) => haveDeposed(run, deaf) && endsWithout(run, deaf),
};
