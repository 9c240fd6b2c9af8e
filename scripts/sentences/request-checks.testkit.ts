/** The checks of sentences about requests, as rows of the catalogue's keys, a pattern, and a test of the evidence and the captured words. */
import { entriesOf } from '#sim';
import { commandName, onOneLine } from '../../src/view/log/cell-text.ts';
import { EN } from '../../src/view/text/en.ts';
import { hasCommitted, isSame, lastEntryOf, leads, requestIn, runs } from './evidence.testkit.ts';
import { exactlyNodes, NAME, NODE, NODES, NUMBER } from './patterns.testkit.ts';

const isOk = (run, request) => run.callOf(request)?.result?.ok === true;
export const isCommitted = (run, request) => run.commitsOf(request).length > 0;
const isMismatch = (run, request) => run.callOf(request)?.result?.reason === 'cas-mismatch';
const hasNoAnswer = (run, request) => run.callOf(request)?.result === undefined;
const isCommittedBy = (run, request, id) => run.commitsOf(request).some(({ node }) => node === +id);
/** Two requests for one membership change cannot be told apart in a log. */
export const hasTwin = (run, request) =>
  request.call === undefined && run.requests.filter(({ label }) => label === request.label).length > 1;
export const isUncommitted = (run, request) => hasTwin(run, request) || !isCommitted(run, request);
export const isInNoLog = (run, request) => hasTwin(run, request) || run.holdersOf(request).length === 0;
const isInMessage = (run, request) =>
  run.last.flights.some(
    ({ status, message }) =>
      status !== 'lost' && message.type === 'MsgApp' && message.entries.some((entry) => run.isEntryOf(request, entry)),
  );

export const isDiscarded = (run, request) =>
  hasTwin(run, request) ||
  (isUncommitted(run, request) && isInNoLog(run, request) && !isInMessage(run, request) && !run.willRetry(request));

export function isRefused(run, request) {
  const isCancelled = request.kind.type === 'change' && run.factsOf('ConfCancelled').length > 0;
  return isCancelled || hasTwin(run, request) || (!isOk(run, request) && !run.wasEverStored(request) && !run.willRetry(request));
}

const isHandedOver = (run, { step, kind }) =>
  run.campaigns.some((each) => each.node === kind.to && each.step >= step && each.startedBy && run.hasWon(each.node, each.term));
const hasLaterTransfer = (run, { step, label }) => run.requests.some((each) => each.label === label && each.step !== step);
const isNotHandedOver = (run, request) => hasLaterTransfer(run, request) || !isHandedOver(run, request);

function returns(run, request, text) {
  const { http } = run.frames[request.step];
  const result = run.callOf(request)?.result ?? (http?.frame === request.step ? { ok: true, value: http.value ?? null } : undefined);
  const value = text.replace(/^(a stale|the stale value) /, '');
  return (
    result?.ok &&
    value === (result.value === null ? '“not found”' : onOneLine(result.value)) &&
    (value === text || run.isStale(run.callOf(request)))
  );
}

/** Returns the entries of the last frame's logs that the words name. */
export function entriesNamed({ last }, name) {
  const isNamed = (entry) => {
    const op = requestIn(entry)?.op;
    return name.toLowerCase() === `entry ${entry.index}` || (op !== undefined && commandName(EN, op) === name);
  };
  return last.nodes.flatMap(({ log }) => entriesOf(log)).filter(isNamed);
}

export const isEntryCommitted = (run, entry) => run.commits.some((each) => each.byLeader && isSame(each.entry, entry));

/** Makes a check of the request that the first captured words name. */
export const named =
  (passes) =>
  (run, name, ...words) =>
    run.requests.some((request) => request.name.toLowerCase().endsWith(name.toLowerCase()) && passes(run, request, ...words));

/** Makes a check of the request to which the line belongs. */
const own =
  (passes) =>
  (run, ...words) =>
    run.subjects.some((request) => passes(run, request, ...words));

const hasFact = (run, { step }, id, ...types) =>
  run.factsOf(...types).some((each) => each.step >= step && (id === undefined || each.node === +id));
const wasAt = (run, { step }, id, passes) => run.frames.slice(step).some(({ nodes }) => passes(nodes[id - 1]));
const ignoresChange = (run, _, reason) => run.factsOf('ConfChangeIgnored').some(({ fact }) => fact.reason.type === reason);
const winsLater = (run, { step }, id) => run.leaders.some(({ node, won }) => node === +id && won >= step);

/** Makes a check of a transfer's target and its leader, at the step in which the leader has given up. */
const timedOut =
  (passes) =>
  (run, { step, kind: { to } }) =>
    run.frames.slice(step + 1).some(({ number, nodes }) => {
      const leader = nodes.find((node) => leads(node) && node.leadTransferee !== to && run.node(node.id, number - 1).leadTransferee === to);
      return leader !== undefined && passes(nodes[to - 1], leader);
    });

/** The reasons after "Refused:" and "Failed:". */
export const REASONS = [
  ['not-running', `${NODE} was not running`, (_, request, id) => request.node === +id && /^node-is-(down|paused)$/.test(request.note)],
  ['no-leader', `${NODE} knew no leader`, (run, request, id) => wasAt(run, request, id, ({ lead }) => lead === 0)],
  [
    'not-leader',
    `${NODE} was not the leader`,
    (run, request, id) =>
      (run.setup.algorithm !== undefined || request.kind.type !== 'read') && wasAt(run, request, id, (node) => !leads(node)),
  ],
  ['transferring', `${NODE} was transferring its leadership`, (run, request, id) => hasFact(run, request, id, 'ProposalDroppedInTransfer')],
  ['over-limit', `${NODE} had too many uncommitted bytes`, (run, request, id) => hasFact(run, request, id, 'ProposalOverLimit')],
  ['other', `${NODE} did not take it`, () => true],
  ['change-pending', 'an earlier change was pending', (run, request) => ignoresChange(run, request, 'pending')],
  ['still-joint', 'the configuration was still joint', (run, request) => ignoresChange(run, request, 'still-joint')],
  ['not-joint', 'the configuration was not joint', (run, request) => ignoresChange(run, request, 'not-joint')],
  ['new-leader', `${NODE} had committed nothing in its term`, (run, request) => ignoresChange(run, request, 'new-leader')],
  ['impossible', 'the change is impossible, so it was cancelled', (run, request) => hasFact(run, request, undefined, 'ConfCancelled')],
  ['learner', 'a learner cannot lead', (run, request) => hasFact(run, request, undefined, 'TransferToLearnerIgnored')],
  [
    'already-leader',
    'the target was already a leader',
    (run, request) => request.kind.type === 'transfer' && wasAt(run, request, request.kind.to, leads),
  ],
  ['replaced', 'a later transfer replaced it', (run, request) => hasFact(run, request, undefined, 'TransferReplaced')],
  [
    'not-voter',
    'the target was not a voter',
    (run, request) =>
      run.leaders.some(({ node }) =>
        wasAt(run, request, node, (each) => each && leads(each) && !each.conf.voters.includes(request.kind.to)),
      ),
  ],
  ['timed-out', 'the target did not take over within an election timeout', timedOut((target) => !leads(target))],
  ['target-not-running', 'it timed out while the target was not running', timedOut((target) => !target || !runs(target))],
  [
    'target-behind',
    'the target did not catch up within an election timeout',
    timedOut((target, leader) => !hasCommitted(target, lastEntryOf(leader))),
  ],
  ['other-winner', `${NODE} won instead`, (run, request, id) => request.kind.to !== +id && winsLater(run, request, id)],
  [
    'own-election',
    `${NODE} won an election without the handover`,
    (run, request, id) => request.kind.to === +id && winsLater(run, request, id),
  ],
].map(([key, pattern, passes]) => [
  `summary.fate.refused summary.fate.because.${key}`,
  `(?:refused|failed): ${pattern}`,
  own((run, request, id) => (request.kind.type === 'transfer' ? isNotHandedOver : isRefused)(run, request) && passes(run, request, id)),
]);

/** The requests of one kind that the range can count. Those before it count only if their fate has changed. */
function counts(run, type, total, ...tallies) {
  const all = run.requests.filter(({ kind }) => kind.type === type);
  const isExact = all.every(({ step }) => step > run.from);
  const agrees = (count, passes) => (isExact ? all.filter(passes).length === +count : all.filter(passes).length >= +count);
  return agrees(total, () => true) && tallies.every(([count, passes]) => agrees(count, passes));
}

const steadyCalls = (run) => [...run.calls.values()].filter(({ askedIn }) => run.frames[askedIn].event.by === 'client');
export function isSteadyCount(run, count) {
  const earlier = run.frames[run.from].steady?.acknowledged ?? 0;
  return steadyCalls(run).filter(({ result }) => result?.ok).length - earlier === +count;
}
export const steadyRequests = (run) =>
  steadyCalls(run).map(({ call, askedIn, op }) => ({ call, step: askedIn, kind: { type: 'write', op } }));

const TRANSFER = String.raw`(the transfer to node \d+)`;

export const REQUEST_CHECKS = [
  ['summary.headline.committedLost', `a committed write is lost: ${NAME}`, named((run, each) => run.isLost(each))],
  [
    'summary.headline.acknowledgedLost',
    `an acknowledged write is lost: ${NAME}`,
    named((run, each) => isOk(run, each) && run.isLost(each)),
  ],
  [
    'summary.headline.wonWithout',
    `${NODE} won without the acknowledged (.+)`,
    (run, id, name) => named((_, each) => isOk(run, each) && run.wonWithout(+id, each))(run, name),
  ],
  [
    'summary.headline.survives',
    `${NAME} survives`,
    named((run, each) => {
      const [commit] = run.commitsOf(each);
      const isKept =
        run.holdersOf(each).includes(run.leading[0].id) || run.leading[0].log.snapshot.index >= (commit?.entry ?? commit?.fact)?.index;
      return commit !== undefined && isKept && (each.kind.op.type !== 'cas' || isOk(run, each));
    }),
  ],
  ['summary.clause.committed', `${NAME} is committed`, named((run, each) => isCommitted(run, each) && !isMismatch(run, each))],
  [
    'summary.clause.unconfirmed',
    `${NAME} is committed, but the client got no response`,
    named((run, each) => isCommitted(run, each) && hasNoAnswer(run, each)),
  ],
  [
    'summary.clause.uncommitted outcome.uncommitted',
    `${NAME} is not committed`,
    (run, name) => named(isUncommitted)(run, name) || entriesNamed(run, name).some((entry) => !isEntryCommitted(run, entry)),
  ],
  ['summary.clause.discarded', `${NAME} was discarded`, named(isDiscarded)],
  ['summary.clause.refused', `${NAME} was refused`, named(isRefused)],
  ['summary.clause.mismatch', `${NAME} failed its comparison`, named(isMismatch)],
  ['summary.clause.waiting', '(the read of .*?) is still waiting', named((run, each) => run.callOf(each)?.status === 'pending')],
  ['summary.clause.unanswered', `${NAME} got no response`, named((run, each) => run.callOf(each)?.status === 'unknown')],
  ['summary.clause.returned', '(the read of .*?) returned (.*)', named(returns)],
  ['summary.clause.transfer.done', `${TRANSFER} succeeded`, named(isHandedOver)],
  ['summary.clause.transfer.open summary.clause.transfer.failed', `${TRANSFER} (?:has not finished|failed)`, named(isNotHandedOver)],

  ['summary.fate.committed', `committed by ${NODE}`, own(isCommittedBy)],
  [
    'summary.fate.acknowledged',
    `committed by ${NODE}, and acknowledged`,
    own((run, each, id) => isCommittedBy(run, each, id) && isOk(run, each)),
  ],
  [
    'summary.fate.mismatch',
    `committed by ${NODE}, but the comparison failed`,
    own((run, each, id) => isCommittedBy(run, each, id) && isMismatch(run, each)),
  ],
  ['summary.fate.wronglyAcknowledged', 'yet the client got ok', own(isOk)],
  [
    'summary.fate.lost',
    '(acknowledged|committed), then lost',
    own((run, each, word) => run.isLost(each) && /^a/i.test(word) === isOk(run, each)),
  ],
  [
    'summary.fate.missed',
    `(acknowledged|committed), but ${NODE} won without it`,
    own((run, each, word, id) => run.wonWithout(+id, each) && /^a/i.test(word) === isOk(run, each)),
  ],
  [
    'summary.fate.kept',
    `the present leader, ${NODE}, has it`,
    own((run, each, id) => run.leading[0].id === +id && run.holdersOf(each).includes(+id)),
  ],
  ['summary.fate.discarded', 'never committed, and now discarded', own(isDiscarded)],
  [
    'summary.fate.notAppended',
    `sent to ${NODE}, but in no log`,
    own((run, each, id) => each.node === +id && isInNoLog(run, each) && isUncommitted(run, each)),
  ],
  [
    'summary.fate.stored',
    `(?:only in a message|(?:only )?on ${NODES}), (not committed|and can never commit)`,
    own((run, each, ids, verdict) => {
      const holders = run.holdersOf(each);
      const isPlaced =
        ids === undefined ? holders.length === 0 && isInMessage(run, each) : exactlyNodes(run, ids, ({ id }) => holders.includes(id));
      return (
        (hasTwin(run, each) || isPlaced) &&
        isUncommitted(run, each) &&
        (verdict === 'not committed' || (run.allowsForecast && !run.willRetry(each)))
      );
    }),
  ],
  ['summary.fate.waiting', 'the client is still waiting', own((run, each) => run.callOf(each)?.status === 'pending')],
  [
    'summary.fate.timedOut',
    'the client got no response before its timeout',
    own((run, each) => run.frames.some(({ event }) => event.type === 'call-timeout' && event.call === run.callOf(each)?.call)),
  ],
  [
    'summary.fate.askedCrashed',
    `the client got no response, because ${NODE} crashed before it could reply`,
    own((run, each, id) => {
      const { status, node, endedAt } = run.callOf(each) ?? {};
      const isCrash = ({ time, event: { command } }) => time === endedAt && command?.type === 'crash' && command.node === node;
      return status === 'unknown' && node === +id && run.frames.some(isCrash);
    }),
  ],
  ['summary.fate.unanswered', 'the client got no response', own((run, each) => run.callOf(each)?.status === 'unknown')],
  ['summary.fate.askedAt', `sent to ${NODE}`, own((_, each, id) => each.node === +id)],
  [
    'summary.fate.returned',
    `sent to ${NODE}, and returned (.*)`,
    own((run, each, id, value) => each.node === +id && returns(run, each, value)),
  ],
  ['summary.fate.transferred', `${NODE} became the leader`, own((run, each, id) => each.kind.to === +id && isHandedOver(run, each))],
  ['summary.fate.transferOpen', 'not finished', own(isNotHandedOver)],
  ...REASONS,

  [
    'summary.writes',
    String.raw`of ${NUMBER}, ${NUMBER} committed, ${NUMBER} acknowledged(?:, (none|\d+) lost)?`,
    (run, total, committed, acknowledged, lost) =>
      counts(run, 'write', total, [committed, (each) => isCommitted(run, each)], [acknowledged, (each) => isOk(run, each)]) &&
      (lost === 'none' ? run.keepsCommits() : run.requests.filter((each) => run.isLost(each)).length >= (lost ?? 0)),
  ],
  [
    'summary.reads',
    `of ${NUMBER}, ${NUMBER} answered(?:, ${NUMBER} stale)?`,
    (run, total, answered, stale = 0) =>
      counts(run, 'read', total, [answered, (each) => isOk(run, each) || run.frames[each.step].http?.frame === each.step]) &&
      run.requests.filter((each) => each.kind.type === 'read' && isOk(run, each) && run.isStale(run.callOf(each))).length >= stale,
  ],
  [
    'summary.steady',
    `${NUMBER} writes? acknowledged(, none lost)?`,
    (run, count, isSafe) => isSteadyCount(run, count) && (!isSafe || run.keepsCommits()),
  ],
  [
    'summary.steadyMissed',
    `${NUMBER} writes? acknowledged, and a later leader lacked ${NUMBER}`,
    (run, count, missed) =>
      isSteadyCount(run, count) &&
      steadyRequests(run).filter((each) => run.last.nodes.some(({ id }) => run.wonWithout(id, each))).length >= +missed,
  ],
  [
    'summary.steadyDiscarded',
    `${NUMBER} unacknowledged writes? discarded`,
    (run, count) => steadyRequests(run).filter((each) => !isOk(run, each) && isDiscarded(run, each)).length >= +count,
  ],
  ['compare.absent.request', 'not given in this run', (run) => run.subjects.length < run.linesWithLabel],
  ['compare.absent.steady', 'no steady writes', (run) => steadyCalls(run).length === 0],
];
