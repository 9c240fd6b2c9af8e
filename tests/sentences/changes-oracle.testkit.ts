/**
 * Sees what has changed in a range of steps, by reading every frame. It shares no code with the account, whose claims it checks.
 * Each function takes the `Evidence` of a run.
 */
import { entriesOf } from '#sim';
import { leads, runs } from './evidence.testkit.ts';

export const shortestTimeout = ({ setup }) => setup.tick * setup.electionTick;
export const longestTimeout = ({ setup }) => setup.tick * (setup.electionTick + (setup.electionSpread ?? setup.electionTick));
export const inRange = (run) => run.frames.slice(run.from + 1);
export const siteNameOf = ({ setup }, id) => setup.sites.find(({ nodes }) => nodes.includes(id)).name;

export function roundTripOf({ setup: { roundTrips } }, one, other) {
  return one === other ? roundTrips.inside : roundTrips.between.find((trip) => trip.includes(one) && trip.includes(other))[2];
}

export function healthyLink(run, from, to) {
  const link = { ...run.setup, drops: [], holds: [] };
  if (link.sites === undefined) return link;
  const latency = roundTripOf(run, siteNameOf(run, from), siteNameOf(run, to)) / 2;
  return { ...link, latency, jitter: Math.min(link.jitter, Math.floor(latency / 10)) };
}

export const linkAt = (run, { links }, from, to) =>
  links.find((link) => link.from === from && link.to === to) ?? healthyLink(run, from, to);

const isClosed = ({ cut, hold, loss }) => cut || hold || loss >= 1_000;
const membersOf = ({ conf }) => [...conf.voters, ...conf.votersOutgoing, ...conf.learners];
const termIn = ({ log }, index) => entriesOf(log)[index - log.snapshot.index - 1]?.term;

const COMMITTED = new WeakMap();

/** Returns the first commit of each index, ascending. A given log can start with committed entries. */
function committedEntries(run) {
  if (!COMMITTED.has(run.frames)) {
    const given = run.frames[0].nodes.flatMap(({ log, commit }) => entriesOf(log).filter(({ index }) => index <= commit));
    const all = [...given.map((entry) => ({ entry, step: 0 })), ...run.commits];
    const first = new Map(all.toReversed().map(({ entry: { index, term }, step }) => [index, { index, term, step }]));
    COMMITTED.set(
      run.frames,
      [...first.values()].sort((a, b) => a.index - b.index),
    );
  }
  return COMMITTED.get(run.frames);
}

/** Counts the entries that had been committed by the step, and that the node does not have then. */
export function lacks(run, id, step = run.to) {
  const node = run.node(id, step);
  if (node === undefined) return 0;
  const own = entriesOf(node.log);
  const base = node.log.snapshot.index;
  return committedEntries(run).filter((each) => each.step <= step && each.index > base && own[each.index - base - 1]?.term !== each.term)
    .length;
}

/** True if the node is a running follower whose links to the running leader are open. */
function isInTouch(run, frame, id) {
  const leader = frame.nodes.filter(leads).sort((a, b) => b.term - a.term)[0];
  const node = frame.nodes[id - 1];
  if (leader === undefined || node === undefined || node === leader || !runs(leader) || !runs(node) || !membersOf(leader).includes(id))
    return false;
  return !isClosed(linkAt(run, frame, leader.id, id)) && !isClosed(linkAt(run, frame, id, leader.id));
}

/** Returns the times for which a node in touch with one leader lacked at least `least` entries, as `{ length, most, isOpen }`. */
export function lagsOf(run, id, least) {
  const lags = [];
  for (const { number, time } of inRange(run)) {
    const count = isInTouch(run, run.frames[number], id) ? lacks(run, id, number) : 0;
    const isLagging = count >= least && !run.leaders.some(({ won }) => won === number);
    const latest = lags.at(-1);
    if (latest?.isOpen && isLagging) Object.assign(latest, { length: time - latest.start, most: Math.max(latest.most, count) });
    else if (latest?.isOpen) latest.isOpen = false;
    else if (isLagging) lags.push({ start: time, length: 0, most: count, isOpen: true });
  }
  return lags;
}

/**
 * Returns `{ node, step, indexes, isReplaced }` for each time that a running node lost entries. A snapshot keeps only the committed ones.
 * Under a changed rule, a node can also delete entries without putting others in their place.
 */
export function overwritesOf(run) {
  return inRange(run).flatMap(({ number: step, nodes }) =>
    nodes.flatMap((after) => {
      const before = run.node(after.id, step - 1);
      if (before?.health !== 'up' || after.health !== 'up' || before.log === after.log) return [];
      const committedTerm = (index) => committedEntries(run).find((each) => each.index === index)?.term;
      const isGone = ({ index, term }) =>
        (index <= after.log.snapshot.index ? (committedTerm(index) ?? term) : termIn(after, index)) !== term;
      const indexes = entriesOf(before.log).flatMap((entry) => (isGone(entry) ? entry.index : []));
      const isReplaced = indexes[0] <= after.log.snapshot.index || termIn(after, indexes[0]) !== undefined;
      return indexes.length === 0 ? [] : { node: after.id, step, indexes, isReplaced };
    }),
  );
}

export function isStoredByMajority(run, { node, step, indexes }) {
  const { voters } = run.node(node, step - 1).conf;
  const has = (id) =>
    indexes.every((index) => run.node(id, step - 1) && termIn(run.node(id, step - 1), index) === termIn(run.node(node, step - 1), index));
  return voters.filter(has).length > voters.length / 2;
}

export const installersOf = (run) => run.factsOf('SnapshotInstalled').flatMap(({ node, step }) => (step > run.from ? node : []));
export const winsOf = (run) => run.leaders.filter(({ won }) => won > run.from);

function reachesMajority(run, frame, own, highestTerm) {
  const passes = (from, to, type) => {
    const link = linkAt(run, frame, from, to);
    return !isClosed(link) && !link.drops.includes(type) && !link.holds.includes(type);
  };
  const answers = (id) => {
    const other = frame.nodes[id - 1];
    const isReached = id === own.id || (passes(own.id, id, 'MsgApp') && passes(id, own.id, 'MsgAppResp'));
    return other !== undefined && runs(other) && other.term <= highestTerm && isReached;
  };
  const { voters, votersOutgoing } = own.conf;
  const isMajority = (half) => half.filter(answers).length > half.length / 2;
  return runs(own) && isMajority(voters) && (votersOutgoing.length === 0 || isMajority(votersOutgoing));
}

export const hasMajority = (run, frame) => frame.nodes.some((node) => reachesMajority(run, frame, node, Number.POSITIVE_INFINITY));

/** Returns the leader that can commit new writes. */
export function serverAt(run, frame) {
  const takesWrites = (node) => leads(node) && (membersOf(node).includes(node.id) || run.setup.membership === 'paper');
  return frame.nodes.find((node) => takesWrites(node) && reachesMajority(run, frame, node, node.term));
}

/** Adds up the time in which the frames do not pass. A comparison sets `end`, the time until which the last frame lasts. */
export function timeWithout(run, passes) {
  const lengthOf = ({ number, time }) => (run.frames[number + 1]?.time ?? run.end ?? time) - time;
  return run.frames.slice(run.from).reduce((sum, frame) => (frame.manual || passes(run, frame) ? sum : sum + lengthOf(frame)), 0);
}

/** Every node reports such a fact about an entry, but only the first report is news. */
function isNew(run, type) {
  const highest = (last) => Math.max(0, ...run.factsOf(type).flatMap(({ step, fact }) => (step <= last ? fact.index : [])));
  return highest(run.to) > highest(run.from);
}

/**
 * Lists the changes that a scene must tell, as `{ kind, node, term }`. `margin` scales the times beyond which they are important: above 1
 * it finds only clear cases, and below 1 also those at the edge of a tolerance.
 */
export function changesIn(run, margin) {
  const [first, last] = [run.frames[run.from], run.last];
  const least = margin > 1 ? 3 : 1;
  const ofNode = ({ id, health }) => {
    const lags = lagsOf(run, id, least).filter(({ length }) => length >= margin * shortestTimeout(run));
    const lackedBefore = lacks(run, id, run.from);
    const wasBehind = lackedBefore >= least && (margin < 1 || first.manual || !isInTouch(run, first, id) || lackedBefore > 2 * least);
    const kinds = {
      stop: health === 'stopped' && run.node(id, run.from)?.health !== 'stopped',
      lag: lags.some(({ isOpen }) => isOpen) && (margin < 1 || lackedBefore === 0),
      'past lag': lags.some(({ isOpen }) => !isOpen) && (margin < 1 || (lackedBefore === 0 && lacks(run, id) === 0)),
      'catch-up': wasBehind && isInTouch(run, last, id) && lacks(run, id) < (margin > 1 ? 1 : 3) && !leads(run.node(id)),
      snapshot: installersOf(run).includes(id),
      overwrite: overwrites.some(({ node }) => node === id),
    };
    return Object.keys(kinds).flatMap((kind) => (kinds[kind] ? { kind, node: id } : []));
  };
  const overwrites = overwritesOf(run);
  const [served, serves] = [first, last].map((frame) => serverAt(run, frame) !== undefined);
  const ofCluster = {
    'lost majority': served && !serves,
    'regained majority': !served && serves,
    retry: inRange(run).some(({ event }) => event.type === 'retry'),
    repeat: isNew(run, 'RequestRepeated'),
    configuration: isNew(run, 'ConfApplied') && run.frames[run.from].nodes.some(({ commit }) => commit > 0),
    outage: served && serves && timeWithout(run, margin > 1 ? hasMajority : serverAt) > margin * longestTimeout(run),
  };
  return [
    ...last.nodes.flatMap(ofNode),
    ...winsOf(run).map(({ node, term }) => ({ kind: 'leader', node, term })),
    ...Object.keys(ofCluster).flatMap((kind) => (ofCluster[kind] ? { kind } : [])),
  ];
}

/** Names the clear differences between the results of two runs. Between branches, the commands' own effects count too. */
export function differencesOf(sides, isBranch, omitsCommand = false) {
  const isFar = (amountOf, chance) => {
    const [small, large] = sides.map(amountOf).sort((a, b) => a - b);
    return large - small > Math.max(chance, large / 2);
  };
  const differs = (read) => `${read(sides[0])}` !== `${read(sides[1])}`;
  const timeout = Math.max(...sides.map(longestTimeout));
  const commandsOf = (run, type) => run.commands.filter(({ command }) => command.type === type).length;
  // Under the same commands, another winner explains why another follower is behind.
  const isChance = !isBranch && !omitsCommand && differs((run) => run.leaders.map(({ node }) => node));
  const shared = sides[0].last.nodes.map(({ id }) => id).filter((id) => !isChance && sides.every((run) => isInTouch(run, run.last, id)));
  const isBehind = (run, id) => lagsOf(run, id, 3).some(({ isOpen, length }) => isOpen && length > timeout);
  const writesOf = (run) =>
    run.requests.filter((each) => each.kind.type === 'write' && run.commitsOf(each).length > 0).map(({ name }) => name);
  const size = Math.min(...sides.map(({ last }) => last.nodes.length));
  const kinds = {
    steady: (isBranch || !differs((run) => commandsOf(run, 'write-every'))) && isFar(({ last }) => last.steady?.acknowledged ?? 0, 12),
    service: differs((run) => serverAt(run, run.last) !== undefined),
    outage: isFar((run) => timeWithout(run, hasMajority), 2 * timeout),
    leaders: differs((run) => run.leaders.length),
    overwrite: differs((run) => overwritesOf(run).length > 0),
    snapshot: shared.some((id) => differs((run) => installersOf(run).includes(id))),
    lag: shared.some((id) => sides.some((run, side) => isBehind(run, id) && lacks(sides[1 - side], id) === 0)),
    stop: differs(({ last }) => last.nodes.slice(0, size).map(({ health }) => health === 'stopped')),
    writes: isBranch && differs((run) => writesOf(run).sort()),
    status: isBranch && differs(({ last }) => last.nodes.flatMap((node) => (runs(node) ? [] : node.id))),
  };
  return Object.keys(kinds).filter((kind) => kinds[kind]);
}
