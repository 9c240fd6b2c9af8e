/** Finds what membership changes have brought about: the resulting voters, and the nodes that have not understood their removal. */
import type { NodeId } from '#raft';
import { decides, halvesOf, hasMajority, isRunning, leaderOf, Reach } from '#sim';
import { configurationOf, isVoter } from '../../network/reach.ts';
import { unawareOfRemoval } from '../../step/configurations/marks.ts';
import { historyAt, type NarratedRun } from '../../step/run.ts';
import type { Reconfiguration } from '../../summary/configurations.ts';
import { candidaciesBetween, hasOutcomes, reconfigurationsBetween, summarize } from '../../summary/summary.ts';
import { type Candidate, type Claim, found } from '../claims/claim.ts';
import { type Instance, nodesOf, OUTAGE } from '../claims/instances.ts';
import { coverOfNotes } from './notes.ts';
import { hasRunningLeader, isServing, isSound, type Range } from './range.ts';

/** Sums up the membership changes that were committed in the range. */
export function newConfiguration({ run, from, to }: Range): Candidate {
  const changes = reconfigurationsBetween(run, from, to);
  const [first, last] = [changes[0], changes.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  const wasJoint = changes.some(({ after }) => after.votersOutgoing.length > 0);
  const covers = changes.map(({ index }): Instance => `configuration ${index}`);
  return { type: 'configuration', before: first.before, after: last.after, count: changes.length, wasJoint, covers, isPoint: true };
}

/** Finds a change that was committed a second time, because the network duplicated its proposal. */
function repeatedChange({ run, from, to }: Range): Candidate {
  const changes = reconfigurationsBetween(run, from, to).filter((each) => each.changes.length > 0);
  const requests = changes.length === 0 ? [] : summarize(run, 0, to).requests;
  const byChanges = Map.groupBy(requests, ({ kind }) => (kind.type === 'change' ? JSON.stringify(kind.changes) : ''));
  const originalOf = (change: Reconfiguration): Candidate => {
    const alike = byChanges.get(JSON.stringify(change.changes)) ?? [];
    const request = alike.findLast(({ committed }) => committed !== undefined && committed.frame < change.frame);
    if (request === undefined || alike.some(({ entry }) => entry?.index === change.index)) return undefined;
    return { type: 'change-repeated', request, index: change.index, covers: [`repeat ${change.index}`, 'copied-proposal'], isPoint: true };
  };
  return found(...changes.map(originalOf)).at(-1);
}

/** Says which half of a joint configuration lacks its majority. */
export function blockedHalf({ run, frame }: Range): Candidate {
  const leader = leaderOf(frame);
  const conf = isRunning(leader) ? leader.conf : configurationOf(frame);
  const able = isRunning(leader) ? new Reach(frame, run.setup()).acknowledgersOf(leader) : frame.nodes.filter(isRunning);
  const halves = halvesOf(conf, (id) => able.some((node) => node.id === id));
  const half = halves.find((each) => !decides([each]));
  return halves.length > 1 && half !== undefined
    ? { type: 'joint-blocked', half, isNew: half === halves[0], covers: OUTAGE, isPoint: true }
    : undefined;
}

export function removedLeader({ state }: Range): Candidate {
  return state?.type === 'leader-removed'
    ? { type: 'removed-still-leads', node: state.leader.id, covers: OUTAGE, isPoint: true }
    : undefined;
}

/** Says that a node which the present leader has left out of its configuration hears nothing from it. */
export function leftOut({ frame }: Range, node: NodeId): Candidate {
  const leader = leaderOf(frame);
  if (!isRunning(leader) || leader.id === node || leader.progress.some(({ id }) => id === node)) return undefined;
  return { type: 'left-out', node, leader: leader.id };
}

/** Finds a cluster without a leader whose latest voters could elect one, if they knew that the change is committed. */
export function outdatedVoters(range: Range): Candidate {
  const { run, frame, to } = range;
  const change = hasRunningLeader(range) ? undefined : reconfigurationsBetween(run, 0, to).at(-1);
  if (change === undefined || !isSound(range) || run.setup().membership === 'paper') return undefined;
  const running = frame.nodes.filter(isRunning);
  const runs = (id: NodeId): boolean => running.some((node) => node.id === id);
  const voters = running.filter(({ id }) => isVoter(change.after, id));
  if (!hasMajority(change.after, runs) || voters.some(({ commit, conf }) => commit >= change.index || hasMajority(conf, runs)))
    return undefined;
  return { type: 'change-unknown', nodes: voters.map(({ id }) => id), covers: OUTAGE, isPoint: true };
}

function unawareAt({ run }: Pick<Range, 'run'>, step: number): readonly NodeId[] {
  if (reconfigurationsBetween(run, 0, step).length === 0) return [];
  const unaware = unawareOfRemoval(run.frame(step), historyAt(run, step));
  return unaware.filter((node) => isRunning(node) && node.state !== 'StateLeader').map(({ id }) => id);
}

/** Names the removed nodes that have started an election since their removal. Playback says so long before the run has an outcome. */
export function campaigningOutsiders(run: NarratedRun, step: number): Candidate {
  if (!hasOutcomes(run.setup()) || run.hidesOutcomes === true) return undefined;
  const unaware = unawareAt({ run }, step);
  const since = unaware.length === 0 ? step : (reconfigurationsBetween(run, 0, step).at(-1)?.frame ?? step);
  const nodes = nodesOf(candidaciesBetween(run, since, step)).filter((id) => unaware.includes(id));
  return nodes.length === 0 ? undefined : { type: 'unaware', nodes, campaigners: nodes, effect: 'none' };
}

/** Names the removed nodes that still count themselves as members, and says what their elections do. That is old news unless they depose. */
export function unawareNodes(range: Range): (Claim & { readonly type: 'unaware' }) | undefined {
  const { run, from, to, summary } = range;
  const nodes = unawareAt(range, to);
  if (nodes.length === 0) return undefined;
  const theirs = candidaciesBetween(run, 0, to).filter(({ node }) => nodes.includes(node));
  const falls = summary.leaders.flatMap(({ end }) => (end?.cause === 'later-term' ? end : []));
  const deposers = nodesOf(theirs.filter(({ term, frame }) => falls.some((end) => end.term === term && frame < end.frame)));
  const hasDeposed = deposers.length > 0;
  const campaigners = hasDeposed ? deposers : nodesOf(summary.campaigns.filter(({ node }) => nodes.includes(node)));
  const isIgnored = campaigners.length > 0 && summary.leaders.every(({ end }) => end === undefined);
  const effect = hasDeposed ? 'deposes' : isIgnored ? 'ignored' : 'none';
  const earlier = unawareAt(range, from);
  return {
    type: 'unaware',
    nodes,
    campaigners,
    effect,
    about: { nodes },
    covers: ['unaware', ...coverOfNotes(range, effect === 'deposes' ? ['HigherTermReceived', 'VoteIgnored'] : ['VoteIgnored'])],
    isMinor: !hasDeposed && nodes.every((id) => earlier.includes(id)),
    isPoint: true,
  };
}

/** A membership change may add a node that was never started. That matters for as long as no leader serves. */
function membersWithoutMachine(range: Range): Candidate {
  const { frame, run, from, to } = range;
  const { voters, learners } = configurationOf(frame);
  const nodes = [...voters, ...learners].filter((id) => id > frame.nodes.length);
  const isMinor = isServing(range) && reconfigurationsBetween(run, from, to).length === 0;
  return nodes.length === 0 || isMinor ? undefined : { type: 'no-machine', nodes, covers: ['no-machine'], isPoint: true };
}

/** All that a range has to say about its members, the most important first. */
export function memberChanges(range: Range): readonly Claim[] {
  const configuration = newConfiguration(range);
  const isNew = configuration !== undefined;
  return found(
    repeatedChange(range),
    configuration,
    outdatedVoters(range),
    membersWithoutMachine(range),
    isNew && blockedHalf(range),
    isNew && removedLeader(range),
    unawareNodes(range),
  );
}
