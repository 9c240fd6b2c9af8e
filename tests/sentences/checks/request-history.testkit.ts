/** The checks of claims about retries, repeated entries, and how a read was served. */

import { entriesOf } from '#sim';
import { entryOn, isSame, leads, requestIn } from '../evidence.testkit.ts';
import { forwardOf, isHandedOver, REFUSALS, responseTo, timedOut } from './requests.testkit.ts';
import { isDiscarded, isOk, isSlowLink, ofRequest } from './shared.testkit.ts';

export const retriesOf = (run, { call }) => run.frames.filter(({ event }) => event.type === 'retry' && event.call === call);
const appliedAt = (run, { call }, type) => [...new Set(run.factsOf(type).flatMap(({ fact }) => (fact.call === call ? fact.index : [])))];

/** Counts the different entries that any log has had for the request. */
export function entryCountOf(run, request) {
  const logs = new Set(run.frames.slice(request.step).flatMap(({ nodes }) => nodes.map(({ log }) => log)));
  const entries = [...logs].flatMap((log) => entriesOf(log).filter((entry) => run.isEntryOf(request, entry)));
  return new Set(entries.map(({ index, term }) => `${index} ${term}`)).size;
}

function hadCause(run, request, cause, retry) {
  const between = run.frames.slice(request.step, retry.number + 1);
  const asked = between.map(({ nodes }) => nodes[request.node - 1]);
  if (cause.type === 'refused') return REFUSALS[cause.refusal.reason](run, request, cause.refusal.node);
  if (cause.type === 'unanswered') return retry.time - between[0].time >= run.setup.callTimeout;
  if (cause.node !== request.node) return false;
  if (cause.type === 'lost') return run.losses.some(({ id }) => id === forwardOf(run, request, request.node).id);
  return cause.type === 'down' ? asked.some(({ health }) => health !== 'up') : asked.at(-1).paused;
}

/** Returns the states in which the node has held the read. */
const waitsAt = (run, { call, step }, id) =>
  run.frames.slice(step).flatMap(({ nodes }) => nodes[id - 1]?.reads?.filter((read) => read.call === call) ?? []);
const wasConfirmedBy = (run, request, id) => waitsAt(run, request, id).some(({ waitsFor }) => waitsFor === 'majority');

function wasServed(run, request, { service: { way, node, leader }, isRaftexample }) {
  if (isRaftexample) return run.frames[request.step].http.node === node && request.call === undefined;
  const served = run.factsOf(way === 'local' ? 'LocalReadServed' : 'ReadServed').find(({ fact }) => fact.call === request.call);
  if (
    !isOk(run, request) ||
    !run.facts.some((each) => each.fact.type === served.fact.type && each.fact.call === request.call && each.node === node)
  )
    return false;
  if (way === 'local') return request.kind.op.local === true;
  if (way === 'read-index') return wasConfirmedBy(run, request, leader);
  const hasLed = run.frames.slice(request.step, served.step + 1).some(({ nodes }) => leads(nodes[leader - 1]));
  return run.setup.leaseReads && hasLed && !wasConfirmedBy(run, request, leader);
}

function hasWaited(run, request, { node, waitsFor, index, isOver }) {
  const isWait = (read) => read.call === request.call && read.waitsFor === waitsFor && (waitsFor === 'commit' || read.index === index);
  return isOver ? isOk(run, request) && waitsAt(run, request, node).some(isWait) : run.node(node).reads.some(isWait);
}

function wasForgotten(run, request, { node }) {
  const holds = (step) => run.node(node, step).reads?.some(({ call }) => call === request.call);
  return (
    !isOk(run, request) &&
    run.leaders.some((leader) => leader.node === node && leader.ended && holds(leader.ended - 1) && !holds(leader.ended))
  );
}

function wasSlow(run, request, { node, time }) {
  const isCopy = ({ message, due, sentAt }) =>
    message.to === node && due - sentAt === time && message.entries.some((entry) => run.isEntryOf(request, entry));
  const { number, event } = run.frames.find((frame) => frame.event.type === 'deliver' && isCopy(frame.event.flight));
  return number > run.from && isSlowLink({ ...run, last: run.frames[event.flight.sentIn] }, event.flight.message.from, node);
}

export const REQUEST_HISTORY_CHECKS = {
  retried: ofRequest((run, request, { nodes, cause }) => {
    const retries = retriesOf(run, request);
    return `${retries.map(({ event }) => event.node)}` === `${nodes}` && hadCause(run, request, cause, retries[0]);
  }),
  repeated: ofRequest(
    (run, request, { indexes, isRetry }) =>
      `${appliedAt(run, request, 'RequestRepeated')}` === `${indexes}` &&
      appliedAt(run, request, 'Applied').length === 1 &&
      isRetry === retriesOf(run, request).length > 0,
  ),
  'executed-twice': ofRequest((run, request, { isRetry, effect }) => {
    const executions = run.factsOf('Applied').filter(({ fact }) => JSON.stringify(fact.op) === JSON.stringify(request.kind.op));
    const hasValue = ({ node, step }) => run.node(node, step).pairs.get(effect.key) === effect.value;
    const isShown = effect === undefined || (executions.some(hasValue) && effect.instead + request.kind.op.value === effect.value);
    return new Set(executions.map(({ fact }) => fact.index)).size > 1 && isRetry === retriesOf(run, request).length > 0 && isShown;
  }),
  'logged-twice': ofRequest(
    (run, request, { isRetry }) => entryCountOf(run, request) > 1 && isRetry === retriesOf(run, request).length > 0,
  ),
  'first-attempt': ofRequest(
    (run, request, { wasRetried }) => (wasRetried ? retriesOf(run, request).length : entryCountOf(run, request) >> 1) === 0,
  ),
  'read-served': ofRequest(wasServed),
  'read-waited': ofRequest(hasWaited),
  'read-forgotten': ofRequest(wasForgotten),
  'read-was-earlier': ofRequest((run, read, { write, value }) => {
    const { kind } = run.request(write);
    const [{ step }] = run.commitsOf(run.request(write));
    return responseTo(run, read).result.value === value && read.step < step && kind.op.key === read.kind.op.key;
  }),
  'late-handover': (run, { node, to }) => {
    const handovers = run.campaigns.filter((each) => each.node === to && each.startedBy === node);
    const gaveUpFirst = timedOut((_, leader, step) => leader.id === node && handovers.some((handover) => handover.step > step));
    return run.requests.some((request) => request.kind.to === to && isHandedOver(run, request) && gaveUpFirst(run, request));
  },
  'slow-copy': ofRequest(wasSlow),
  'awaited-newcomer': ofRequest((run, request, { node, time }) => {
    const [{ step, entry }] = run.commitsOf(request);
    const appended = run.frames.find(({ nodes }) => nodes.some((each) => isSame(entryOn(each, entry.index), entry)));
    const isDecisive = run.frames[step].event.flight.message.from === node && run.frames[step].time - appended.time === time;
    return (
      isDecisive && !run.node(request.node, run.from).conf.voters.includes(node) && run.node(node, appended.number).commit < entry.index - 1
    );
  }),
  'on-learners': ofRequest((run, request, { nodes }) =>
    nodes.every((id) => run.holdersOf(request).includes(id) && run.last.nodes.some(({ conf }) => conf.learners.includes(id))),
  ),
  'configuration-in-use': ofRequest(
    (run, request, { nodes }) => run.setup.membership === 'paper' && nodes.every((id) => run.holdersOf(request).includes(id)),
  ),
  'configuration-undone': ofRequest((run, request) => run.setup.membership === 'paper' && isDiscarded(run, request)),
  'target-caught-up': (run, { node, to }) =>
    run.factsOf('TimeoutNowAfterCatchUp').some((each) => each.node === node && each.fact.transferee === to),
  'read-timed-out': ofRequest(
    (run, { call, node, step }, claim) =>
      node === claim.node && step <= run.from && run.frames.some(({ event }) => event.type === 'call-timeout' && event.call === call),
  ),
  'sent-as-new': ofRequest((run, request) => {
    const equals = run.requests.filter(({ kind }) => JSON.stringify(kind) === JSON.stringify(request.kind));
    return equals.filter((each) => appliedAt(run, each, 'Applied').length > 0).length > 1;
  }),
  'keeps-tail': (run, { node, index }) => {
    const entry = entryOn(run.node(node), index);
    return run.node(node).commit < index && requestIn(entry) !== undefined && entryOn(run.leader, index) === undefined;
  },
};
