/** The checks of claims about requests. */
import { entriesOf } from '#sim';
import { entryOn, hasCommitted, isSame, lastEntryOf, leads, runs } from '../evidence.testkit.ts';
import {
  areSame,
  entryOf,
  hasTwin,
  isCommitted,
  isDiscarded,
  isDoomed,
  isDropped,
  isInNoLog,
  isMajority,
  isOk,
  isRefused,
  isShare,
  isUncommitted,
  messagesWith,
  ofRequest,
  statusOf,
  stepsOf,
} from './shared.testkit.ts';

const isMismatch = (run, request) => run.callOf(request)?.result?.reason === 'cas-mismatch';
const commitBy = (run, request, id) => run.commitsOf(request).find(({ node, step }) => node === id && step > run.from);
/** Like `ofRequest`, for a check that must find the request's entries in the logs. */
const ofEntries = (passes) => ofRequest((run, request, claim) => hasTwin(run, request) || passes(run, request, claim));

export const isHandedOver = (run, { step, kind }) =>
  run.campaigns.some((each) => each.node === kind.to && each.step >= step && each.startedBy && run.hasWon(each.node, each.term));
const isNotHandedOver = (run, request) => hasTwin(run, request) || !isHandedOver(run, request);

const VERDICTS = {
  committed: (run, request) => isCommitted(run, request) && !isMismatch(run, request),
  acknowledged: (run, request) => isCommitted(run, request) && run.callOf(request)?.result?.ok === true,
  awaited: (run, request) => isCommitted(run, request) && (statusOf(run, request) === 'pending' || run.willRetry(request)),
  unconfirmed: (run, request) =>
    isCommitted(run, request) && run.callOf(request)?.result === undefined && statusOf(run, request) !== 'pending',
  uncommitted: isUncommitted,
  doomed: isDoomed,
  discarded: isDiscarded,
  refused: isRefused,
  unsent: (_, request) => request.note === 'node-is-paused',
  mismatch: isMismatch,
  waiting: (run, request) => statusOf(run, request) === 'pending',
  unanswered: (run, request) => statusOf(run, request) === 'unknown',
  transferred: isHandedOver,
  transferring: isNotHandedOver,
  'transfer-failed': isNotHandedOver,
};

/** raftexample answers in the event of the request, without a call. */
export function responseTo(run, { step, kind, call }) {
  const { http, time } = run.frames[step];
  if (http?.frame !== step) return run.calls.get(call);
  return { op: kind.op, endedAt: time, result: { ok: true, value: http.value ?? null, index: run.node(http.node, step).applied } };
}

function returns(run, request, { value, isStale }) {
  const response = responseTo(run, request);
  return response.result.ok && (response.result.value?.replaceAll('\n', '↵') ?? null) === value && (!isStale || run.isStale(response));
}

const hasFact = (run, { step }, id, type) => run.factsOf(type).some((each) => each.step >= step && (id === undefined || each.node === id));
const wasAt = (run, { step }, id, passes) => run.frames.slice(step).some(({ nodes }) => nodes[id - 1] && passes(nodes[id - 1]));
const ignoresChange = (reason) => (run) => run.factsOf('ConfChangeIgnored').some(({ fact }) => fact.reason.type === reason);
const winsLater = (run, { step }, id) => run.leaders.some(({ node, won }) => node === id && won >= step);

/** Makes a check of a transfer's target and its leader, at the step in which the leader has given up. */
export const timedOut =
  (passes) =>
  (run, { step, kind: { to } }) =>
    run.frames.slice(step + 1).some(({ number, nodes }) => {
      const leader = nodes.find((node) => leads(node) && node.leadTransferee !== to && run.node(node.id, number - 1).leadTransferee === to);
      return leader !== undefined && passes(nodes[to - 1], leader, number);
    });

export const REFUSALS = {
  'not-running': (_, request, id) => request.node === id && request.note === 'node-is-down',
  paused: (_, request, id) => request.node === id && request.note === 'node-is-paused',
  'no-leader': (run, request, id) => wasAt(run, request, id, ({ lead }) => lead === 0),
  'not-leader': (run, request, id) =>
    (run.setup.algorithm !== undefined || request.kind.type !== 'read') && wasAt(run, request, id, (node) => !leads(node)),
  transferring: (run, request, id) => hasFact(run, request, id, 'ProposalDroppedInTransfer'),
  'over-limit': (run, request, id) => hasFact(run, request, id, 'ProposalOverLimit'),
  'not-member': (run, request, id) => wasAt(run, request, id, ({ conf }) => ![...conf.voters, ...conf.votersOutgoing].includes(id)),
  // That a node did not take the request says no more than the refusal does.
  other: isRefused,
  'change-pending': ignoresChange('pending'),
  'still-joint': ignoresChange('still-joint'),
  'not-joint': ignoresChange('not-joint'),
  'new-leader': ignoresChange('new-leader'),
  impossible: (run, request) => hasFact(run, request, undefined, 'ConfCancelled'),
  learner: (run, request) => hasFact(run, request, undefined, 'TransferToLearnerIgnored'),
  'already-leader': (run, request) => request.kind.type === 'transfer' && wasAt(run, request, request.kind.to, leads),
  replaced: (run, request) => hasFact(run, request, undefined, 'TransferReplaced'),
  'not-voter': (run, request) =>
    run.leaders.some(({ node }) => wasAt(run, request, node, (each) => leads(each) && !each.conf.voters.includes(request.kind.to))),
  'timed-out': timedOut((target) => !leads(target)),
  'target-not-running': timedOut((target) => !target || !runs(target)),
  'target-behind': timedOut((target, leader) => !hasCommitted(target, lastEntryOf(leader))),
  'other-winner': (run, request, id) => request.kind.to !== id && winsLater(run, request, id),
  'own-election': (run, request, id) => request.kind.to === id && winsLater(run, request, id),
};

function wasRefused(run, request, { cause: { reason, node } }) {
  return (request.kind.type === 'transfer' ? isNotHandedOver : isRefused)(run, request) && REFUSALS[reason](run, request, node);
}

function survives(run, request) {
  const [{ entry, fact }] = run.commitsOf(request);
  const [leader] = run.leading;
  const isKept = run.holdersOf(request).includes(leader.id) || leader.log.snapshot.index >= (entry ?? fact).index;
  return isKept && (request.kind.op.type !== 'cas' || isOk(run, request));
}

/** A voter counts only if it had the entry on disk, even if it has crashed since. */
function wasOnMajority(run, request, { node, majority, isJoint }) {
  const { step, entry } = commitBy(run, request, node);
  const hasStored = (voter) => (entry === undefined ? voter === node : hasCommitted(run.node(voter, step), entry));
  const counts = (voter) => hasStored(voter) && (majority.length === 0 || majority.includes(voter));
  const hasDisk = (voter) => voter === node || run.node(voter, step).durable.last.index >= entry.index;
  const confs = [step - 1, step].map((at) => run.node(node, at).conf).filter((conf) => !isJoint || conf.votersOutgoing.length > 0);
  return majority.every((voter) => hasStored(voter) && hasDisk(voter)) && confs.some((conf) => isMajority(conf, counts));
}

function isInherited(run, request, { node }) {
  const { step, entry } = commitBy(run, request, node);
  const { won, term } = run.leaders.findLast((leader) => leader.node === node && leader.won <= step);
  const hasOwnCommit = run.commits.some((each) => each.step === step && each.entry.term === term);
  return isSame(entryOn(run.node(node, won), entry.index), entry) && hasOwnCommit;
}

function isReplaced(run, request, { entry }) {
  return stepsOf(run).some(({ number, event: { node } }) => {
    // A retried request can have several entries in one log, so the one at the replaced index counts.
    const earlier = run.node(node, number - 1);
    const before = earlier && entryOn(earlier, entry.index);
    if (!before || !run.isEntryOf(request, before)) return false;
    const after = entryOn(run.node(node, number), entry.index);
    return isSame(after, entry) && entry.term !== before.term && run.node(node, number).term > before.term;
  });
}

function isSuperseded(run, request, { isAtIndex }) {
  // A retried request can have several entries in one log.
  const copies = run.last.nodes.flatMap(({ log }) => entriesOf(log).filter((entry) => run.isEntryOf(request, entry)));
  const hasRival = (own) => run.commits.some(({ entry }) => entry.index === own.index && entry.term !== own.term);
  return isDoomed(run, request) && (hasTwin(run, request) || copies.length === 0 || copies.some((own) => hasRival(own) === isAtIndex));
}

function wasUnsaved(run, request, node) {
  const crashes = run.commands.filter(({ step, command }) => step > run.from && command.type === 'crash' && command.node === node);
  return crashes.some(({ step }) => entryOf(run, request, run.node(node, step - 1)) && !entryOf(run, request, run.node(node, step)));
}

export const forwardOf = (run, { step }, id, to) =>
  run.frames[step].flights.findLast(
    ({ message }) => ['MsgProp', 'MsgReadIndex'].includes(message.type) && message.from === id && (to === undefined || message.to === to),
  );

function wasForwardedInVain(run, request, { node, leader, wasDown }) {
  const { id } = forwardOf(run, request, node, leader);
  const isLost = wasDown ? run.node(leader, request.step).health === 'down' : run.losses.some((loss) => loss.id === id);
  return isLost && !run.wasEverStored(request);
}

function crashedFirst(run, request, { node: id }) {
  const { status, node, endedAt } = run.callOf(request);
  const isCrash = ({ time, event: { command } }) => time === endedAt && command?.type === 'crash' && command.node === id;
  return status === 'unknown' && node === id && run.frames.some(isCrash);
}

/** Makes a check of a claim that leaves it to the sentence before it to name the request. */
const ofNamedRequest = (passes) => (run, claim) => run.named.some((request) => passes(run, request, claim));
const isCopyFor = (id, isWanted) => (flight) =>
  flight.message.type === 'MsgApp' && flight.message.to === id && flight.message.entries.some(isWanted);
const lostCopy = (run, isCopy, wereDropped) => run.losses.find((loss) => isCopy(loss) && (!wereDropped || isDropped(loss)));

function wereResent(run, isWanted, { nodes, wereDropped }) {
  return nodes.every((id) => {
    const isCopy = isCopyFor(id, isWanted);
    const lost = lostCopy(run, isCopy, wereDropped);
    const isResent = (flight) => flight.sentIn > lost.sentIn && isCopy(flight) && flight.copyOf !== lost.id;
    return lost !== undefined && run.frames.some(({ event }) => event.type === 'deliver' && isResent(event.flight));
  });
}

function hasDroppedReplies(run, request, { nodes }) {
  const entry = run.frames.flatMap((frame) => frame.nodes.flatMap((node) => entryOf(run, request, node) ?? [])).at(-1);
  const replies = run.losses.filter(isDropped).map(({ message }) => message);
  return nodes.every((id) =>
    replies.some(({ type, from, reject, index }) => type === 'MsgAppResp' && from === id && !reject && index >= entry.index),
  );
}

function isUnacknowledged(run, request, { node }) {
  const leader = run.node(node);
  const { index } = entryOf(run, request, leader);
  return leads(leader) && !isMajority(leader.conf, (voter) => leader.progress.find((peer) => peer.id === voter).match >= index);
}

function isStored(run, request, { nodes, isMinority, isDoomed: cannotCommit }) {
  const isPlaced = areSame(run.holdersOf(request), nodes) && (nodes.length > 0 || messagesWith(run, request).length > 0);
  const isOnFew = !isMinority || run.last.nodes.some(({ conf }) => conf.voters.length > 0 && !isMajority(conf, (id) => nodes.includes(id)));
  return (hasTwin(run, request) || isPlaced) && isOnFew && isUncommitted(run, request) && (!cannotCommit || isDoomed(run, request));
}

const CLIENTS = {
  acknowledged: isOk,
  waiting: VERDICTS.waiting,
  'timed-out': (run, { call }) => run.frames.some(({ event }) => event.type === 'call-timeout' && event.call === call),
  unanswered: VERDICTS.unanswered,
};
const RESPONSES = { none: isCommitted, ok: isOk, mismatch: isMismatch };

/** The requests before the range count only if their fate has changed in it, so the counts are then only bounds. */
function counts(run, type, total, ...tallies) {
  const all = run.requests.filter(({ kind }) => kind.type === type);
  const isExact = all.every(({ step }) => step > run.from);
  const agrees = (count, passes) => (isExact ? all.filter(passes).length === count : all.filter(passes).length >= count);
  return agrees(total, () => true) && tallies.every(([count, passes]) => agrees(count, (request) => passes(run, request)));
}

export const steadyRequests = (run) =>
  [...run.calls.values()]
    .filter(({ askedIn }) => run.frames[askedIn].event.by === 'client')
    .map(({ call, askedIn, op }) => ({ call, step: askedIn, kind: { type: 'write', op } }));
const isSteadyCount = (run, count) =>
  steadyRequests(run).filter((request) => isOk(run, request)).length - (run.frames[run.from].steady?.acknowledged ?? 0) === count;
const hasDiscarded = (run, { count }) => steadyRequests(run).filter((each) => !isOk(run, each) && isDiscarded(run, each)).length >= count;
const isLost = ofRequest((run, request, { isAcknowledged }) => run.isLost(request) && isAcknowledged === isOk(run, request));
const isAnswered = (run, request) => responseTo(run, request)?.result?.ok === true;

export const REQUEST_CHECKS = {
  verdict: (run, { requests, verdict }) => requests.every((request) => VERDICTS[verdict](run, run.request(request))),
  'read-returned': ofRequest(returns),
  survives: ofRequest(survives),
  'write-lost': isLost,
  'won-without': ofRequest((run, request, { node }) => isOk(run, request) && run.wonWithout(node, request)),
  'steady-acknowledged': (run, { count }) => isSteadyCount(run, count),
  'steady-total': (run, { count }) => steadyRequests(run).filter((request) => isOk(run, request)).length === count,
  'steady-discarded': hasDiscarded,

  'committed-by': ofEntries(wasOnMajority),
  'each-committed': (run, { requests, node }) =>
    requests.every((request) => ofEntries(wasOnMajority)(run, { request, node, majority: [], isJoint: false })),
  inherited: ofEntries(isInherited),
  forwarded: ofRequest((run, request, { node, leader }) => forwardOf(run, request, node, leader) !== undefined),
  'copies-resent': (run, claim) =>
    claim.entry === undefined
      ? run.named.some((request) => wereResent(run, (entry) => run.isEntryOf(request, entry), claim))
      : wereResent(run, (entry) => isSame(entry, claim.entry), claim),
  'copies-lost': ofNamedRequest((run, request, { nodes, wereDropped }) =>
    nodes.every((id) =>
      lostCopy(
        run,
        isCopyFor(id, (entry) => run.isEntryOf(request, entry)),
        wereDropped,
      ),
    ),
  ),
  'replies-dropped': ofNamedRequest(hasDroppedReplies),
  'crashed-before-reply': ofRequest(crashedFirst),
  'no-response': ofRequest(
    (run, request, { hadGivenUp }) =>
      VERDICTS.unanswered(run, request) && (!hadGivenUp || run.callOf(request).endedAt <= run.frames[run.commitsOf(request)[0].step].time),
  ),
  'too-early': ofRequest((run, request) => isRefused(run, request) && request.step < run.leaders[0].won),
  'commit-order': ofRequest((run, request, { later, hasWaited }) => {
    const [{ step }] = run.commitsOf(request);
    return hasWaited ? run.commitsOf(run.request(later))[0].step === step : step < run.request(later).step;
  }),
  'client-waits': ofRequest(VERDICTS.waiting),

  'too-few-copies': ofEntries((run, request, { copies }) =>
    run.last.nodes.some((node) => isShare(run, node, ({ id }) => run.holdersOf(request).includes(id), copies)),
  ),
  holders: ofEntries((run, request, { nodes }) => areSame(run.holdersOf(request), nodes)),
  'in-no-log': ofRequest((run, request, { node }) => request.node === node && isInNoLog(run, request)),
  'compared-value': ofRequest((run, request, { key, expected, value }) => {
    const { node, step } = run.factsOf('Applied').find(({ fact }) => fact.call === request.call);
    const values = [step - 1, step].map((at) => run.node(node, at).pairs.get(key) ?? null);
    return isMismatch(run, request) && request.kind.op.expect === expected && value !== expected && values.includes(value);
  }),
  'still-saving': ofEntries((run, request, { nodes }) =>
    nodes
      .map((id) => run.node(id))
      .every((node) => node.durable.last.index < entryOf(run, request, node).index && node.faults.flushLatency > run.setup.flushLatency),
  ),
  unacknowledged: ofNamedRequest(isUnacknowledged),
  'leader-lacks': ofEntries((run, request, { node }) => run.leader.id === node && !run.holdersOf(request).includes(node)),
  'forwarding-lost': ofEntries(wasForwardedInVain),
  'forwarding-queued': ofRequest(
    (run, request, { node, leader }) => forwardOf(run, request, node, leader) && run.node(leader).paused && !run.wasEverStored(request),
  ),
  superseded: ofRequest(isSuperseded),
  replaced: ofRequest(isReplaced),
  unsaved: ofEntries((run, request, { nodes }) => nodes.every((node) => wasUnsaved(run, request, node))),
  'safely-discarded': (run, { requests }) => run.allowsForecast && requests.every((each) => isUncommitted(run, run.request(each))),
  'refused-because': (run, claim) => claim.requests.every((request) => wasRefused(run, run.request(request), claim)),
  'never-written': ofNamedRequest((run, read, { key }) => {
    const writes = [...run.requests, ...steadyRequests(run)].filter(({ kind }) => kind.type === 'write' && kind.op.key === key);
    return writes.every((write) => run.commitsOf(write).every(({ step }) => step > read.step));
  }),

  'fate-asked': ofRequest((_, request, { node }) => request.node === node),
  'fate-committed': ofRequest(
    (run, request, { node, response }) =>
      run.commitsOf(request).some((commit) => commit.node === node) && RESPONSES[response](run, request),
  ),
  'fate-returned': ofRequest((run, request, claim) => request.node === claim.node && returns(run, request, claim)),
  'fate-refused': ofRequest(wasRefused),
  'fate-transferred': ofRequest((run, request, { node }) => request.kind.to === node && isHandedOver(run, request)),
  'fate-transferring': ofRequest(isNotHandedOver),
  'fate-lost': isLost,
  'fate-missed': ofRequest(
    (run, request, { node, isAcknowledged }) => run.wonWithout(node, request) && isAcknowledged === isOk(run, request),
  ),
  'fate-kept': ofRequest((run, request, { node }) => run.leading[0].id === node && run.holdersOf(request).includes(node)),
  'fate-discarded': ofRequest(isDiscarded),
  'fate-not-appended': ofRequest(
    (run, request, { node }) => request.node === node && isInNoLog(run, request) && isUncommitted(run, request),
  ),
  'fate-stored': ofRequest(isStored),
  'fate-client': ofRequest((run, request, { state }) => CLIENTS[state](run, request)),
  'fate-crashed': ofRequest(crashedFirst),

  'write-count': (run, { count, committed, acknowledged, lost, isSafe }) =>
    counts(run, 'write', count, [committed, isCommitted], [acknowledged, isOk]) &&
    (lost === 0 && isSafe ? run.keepsCommits() : run.requests.filter((request) => run.isLost(request)).length >= lost),
  'read-count': (run, { count, answered, stale }) =>
    counts(run, 'read', count, [answered, isAnswered]) &&
    run.requests.filter((each) => each.kind.type === 'read' && isAnswered(run, each) && run.isStale(responseTo(run, each))).length >= stale,
  'steady-count': (run, { acknowledged, missed, isSafe }) =>
    isSteadyCount(run, acknowledged) &&
    (missed === 0
      ? !isSafe || run.keepsCommits()
      : steadyRequests(run).filter((each) => run.last.nodes.some(({ id }) => run.wonWithout(id, each))).length >= missed),
  'steady-unacknowledged': hasDiscarded,

  'only-holder-wins': ofRequest((run, request) => run.allowsForecast && run.commitsOf(request)[0].step < run.leaders.at(-1).won),
  'power-failure': ofRequest((run, request) => {
    const [{ step, entry, node }] = run.commitsOf(request);
    const crashes = (id) => run.frames.slice(step).some(({ nodes }) => nodes[id - 1]?.health !== 'up');
    const isOnDisk = (id) => hasCommitted(run.node(id, step), entry) && run.node(id, step).durable.last.index >= entry.index;
    return run.last.nodes.every(({ id }) => crashes(id)) && isMajority(run.node(node, step).conf, isOnDisk);
  }),
  'commit-forgotten': ofEntries((run, request, { node }) => {
    const leader = run.node(node);
    const hasOwnCommit = entriesOf(leader.log).some(({ term, index }) => term === leader.term && index <= leader.commit);
    return leads(leader) && isCommitted(run, request) && leader.commit < entryOf(run, request, leader).index && !hasOwnCommit;
  }),
};
