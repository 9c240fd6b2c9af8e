/** The checks of claims about configurations, snapshots and restarts. */
import { changesIn } from '#sim';
import { installersOf, lacks } from '../changes-oracle.testkit.ts';
import { leads, runs } from '../evidence.testkit.ts';
import {
  areSame,
  eachNode,
  exchanges,
  halvesOf,
  isMajorityOfNodes,
  isMemberOf,
  lacksSnapshot,
  ofRequest,
  stepsOf,
} from './shared.testkit.ts';

const keyOf = ({ voters, votersOutgoing, learners }) => JSON.stringify([voters, votersOutgoing, learners]);

/** Returns each applied configuration at the step at which the first node applied it. */
export function configurationsOf(run) {
  const applied = run.factsOf('ConfApplied');
  return applied.filter(({ fact }, position) => applied.slice(0, position).every((earlier) => earlier.fact.index < fact.index));
}

function isNewConfiguration(run, { before, after, count, wasJoint }) {
  const all = configurationsOf(run);
  const own = all.slice(-count);
  const earlier = all.at(-count - 1)?.fact.conf ?? run.node(own[0].node, own[0].step - 1).conf;
  return (
    own.length === count &&
    own[0].step > run.from &&
    keyOf(earlier) === keyOf(before) &&
    keyOf(own.at(-1).fact.conf) === keyOf(after) &&
    wasJoint === own.some(({ fact }) => fact.conf.votersOutgoing.length > 0)
  );
}

function isBlocked(run, { half: { have, voters, needed }, isNew }) {
  const { leader } = run;
  const takesPart = (node) =>
    leader ? exchanges(run, leader, node, 'MsgApp') && !lacksSnapshot(run, leader, node) && node.term <= leader.term : runs(node);
  const isHalf = ({ conf }) => halvesOf(conf).length === 2 && areSame(halvesOf(conf)[isNew ? 0 : 1], voters);
  const able = voters.filter((id) => run.node(id) && takesPart(run.node(id)));
  return run.last.nodes.some(isHalf) && areSame(able, have) && needed === (voters.length >> 1) + 1 && have.length < needed;
}

function isRepeatedChange(run, request, { index }) {
  const indexes = new Set(run.commitsOf(request).map(({ entry }) => entry.index));
  const asked = run.requests.filter((other) => other.step >= request.step && JSON.stringify(other.kind) === JSON.stringify(request.kind));
  const isCopy = ({ event: { flight } }) => flight?.copyOf > 0 && flight.message.entries.some(changesIn);
  return indexes.has(index) && indexes.size > 1 && asked.length > 0 && run.frames.some(isCopy);
}

function areUnaware(run, { nodes, campaigners, effect }) {
  const { conf } = configurationsOf(run).at(-1).fact;
  const campaignsOf = (id) => run.campaigns.filter(({ node }) => node === id && nodes.includes(id));
  const fallen = run.leadersInRange.filter(({ ended }) => ended !== undefined);
  const effects = {
    deposes: () =>
      campaigners.every((id) =>
        fallen.some(({ node, ended }) => campaignsOf(id).some(({ term, step }) => step < ended && term === run.node(node, ended).term)),
      ),
    ignored: () => campaigners.every((id) => campaignsOf(id).length > 0) && fallen.length === 0,
    none: () => true,
  };
  return eachNode(run, nodes, (node) => runs(node) && !isMemberOf(conf, node.id) && isMemberOf(node.conf, node.id)) && effects[effect]();
}

/** Each of the latest snapshots was older than the leader's own when it arrived. */
function isOutrun(run, { node, count }) {
  const installs = run.factsOf('SnapshotInstalled').filter((each) => each.node === node && each.step > run.from);
  const isOutdated = ({ step, fact }) =>
    run.frames[step].nodes.some((other) => leads(other) && other.log.snapshot.index > fact.snapshot.index);
  return installersOf(run).includes(node) && installs.length >= count && installs.slice(-count).every(isOutdated) && lacks(run, node) > 0;
}

const tookSnapshot = (run, id, index) =>
  stepsOf(run).some(
    ({ event, facts }) => event.node === id && facts.some((fact) => fact.type === 'SnapshotTaken' && fact.snapshot.index === index),
  );
const isOutside = (run, id) => run.last.nodes.every(({ conf }) => !isMemberOf(conf, id));
const isRemovedLeader = (run, { node }) => run.leader.id === node && !isMemberOf(run.leader.conf, node);

export const MEMBER_CHECKS = {
  configuration: isNewConfiguration,
  'joint-blocked': isBlocked,
  'change-repeated': ofRequest(isRepeatedChange),
  unaware: areUnaware,
  'change-unknown': (run, { nodes }) =>
    eachNode(run, nodes, (node) => node.commit < configurationsOf(run).at(-1).fact.index && !isMajorityOfNodes(run, node, runs)),
  'left-out': (run, { node, leader }) => run.leader.id === leader && !isMemberOf(run.leader.conf, node),
  'no-machine': (run, { nodes }) =>
    nodes.every((id) => run.node(id) === undefined && run.last.nodes.some(({ conf }) => isMemberOf(conf, id))),
  'removed-still-leads': isRemovedLeader,
  'removed-leader': isRemovedLeader,
  members: (run, { voters, learners }) =>
    run.last.nodes.some(({ conf }) => areSame(conf.voters, voters) && areSame(conf.learners, learners)),
  'not-members': (run, { nodes }) => nodes.every((id) => isOutside(run, id)),
  'took-snapshot': (run, { node, index }) => tookSnapshot(run, node, index),
  'snapshots-taken': (run, { nodes, index }) => nodes.every((id) => tookSnapshot(run, id, index)),
  outrun: isOutrun,
  'snapshot-resent': (run, { node }) => {
    const { step } = run.losses.find(({ message }) => message.type === 'MsgSnap' && message.to === node);
    return (
      run.factsOf('SnapshotSent').some((each) => each.step >= step && each.fact.progress.id === node) && installersOf(run).includes(node)
    );
  },
  recovered: (run, { nodes, snapshot }) =>
    nodes.every((id) =>
      run
        .factsOf('Recovered')
        .some(({ step, node, fact }) => step > run.from && node === id && (snapshot === 0 || fact.snapshot.index === snapshot)),
    ),
  'vote-remembered': (run, { node, term, candidate }) => {
    const { step } = run
      .factsOf('VoteRejected')
      .findLast((each) => each.node === node && each.fact.candidate === candidate && each.fact.term === term);
    const voted = run.frames.find(({ nodes }) => nodes[node - 1]?.term === term && nodes[node - 1].vote !== 0).nodes[node - 1];
    return voted.incarnation < run.node(node, step).incarnation && voted.vote === run.node(node, step).vote;
  },
};
