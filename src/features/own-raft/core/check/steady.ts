/** A leader on a healthy network must keep its term, both idle and under steady writes. */
import type { Frame, NodeView } from '#sim';
import { departure } from '../referee/rules.ts';
import { agreedLeader } from './progress.ts';
import { finding, type Trial } from './trial.ts';

/** For how many election timeouts the leader must keep its term. */
const STEADY_FOR = 4;
/** The most timed events of an idle period, and the most events under load. Only a program that polls or sends very often reaches them. */
const MOST_IDLE = 30_000;
const MOST_LOADED = 15_000;
/** A rate keeps growing if each part of the idle period has this many more requests for each follower than the part before. */
const LEAST_GROWTH = 10;

function checkTerm(trial: Trial, leader: NodeView | undefined, rule: 'unsteady' | 'unsteady-under-load'): void {
  const { event, number, nodes } = trial.head;
  if (agreedLeader(trial, nodes)?.id !== leader?.id) trial.fail(finding(rule, number, event.type === 'origin' ? 0 : event.node));
}

/** Leaves the cluster idle, and measures its requests. */
export function holdSteady(trial: Trial): void {
  const { time, nodes, number } = trial.head;
  const first = trial.timedEvents;
  const leader = agreedLeader(trial, nodes);
  while (trial.head.time < time + STEADY_FOR * trial.timeout && trial.timedEvents < first + MOST_IDLE && trial.step()) {
    checkTerm(trial, leader, 'unsteady');
  }
  if (trial.head.time > time && !trial.isOver) measureRate(trial, trial.frames.slice(number + 1), time);
}

function requestsIn({ handled = [] }: Frame): number {
  return handled.flatMap((call) => (call.problem === undefined ? call.effects.filter((effect) => 'args' in effect) : [])).length;
}

function measureRate(trial: Trial, frames: readonly Frame[], begun: number): void {
  const part = (trial.head.time + 1 - begun) / STEADY_FOR;
  const counts = Array.from({ length: STEADY_FOR }, (_, at) =>
    frames.reduce((sum, frame) => sum + (Math.floor((frame.time - begun) / part) === at ? requestsIn(frame) : 0), 0),
  );
  const perSecond = (count: number): number => Math.round((count * 1_000_000) / part);
  trial.idleRate ??= perSecond(counts.reduce((sum, count) => sum + count) / STEADY_FOR);
  const growth = LEAST_GROWTH * Math.max(1, trial.head.nodes.length - 1);
  if (counts.slice(1).some((count, at) => count < (counts[at] as number) + growth)) return;
  const senders = frames.filter((frame) => requestsIn(frame) > 0);
  const { number, event } = senders.find((frame) => frame.event.type === 'deliver') ?? (senders[0] as Frame);
  const found = departure('request-rate', 'requests / s', counts.map(perSecond).join(' → '), `≤ ${perSecond(counts[0] as number)}`);
  trial.depart({ ...found, node: event.type === 'origin' ? 0 : event.node, frame: number }, number);
}

/** Gives the leader `writes` commands in each election timeout, at equal intervals. */
export function holdUnderLoad(trial: Trial, writes: number): void {
  const { time, nodes, number } = trial.head;
  const leader = agreedLeader(trial, nodes);
  const interval = Math.round(trial.timeout / writes);
  for (let write = 1; leader !== undefined && write <= STEADY_FOR * writes && !trial.isOver && trial.head.number < number + MOST_LOADED;) {
    const at = time + write * interval;
    if ((trial.run.due() ?? Number.POSITIVE_INFINITY) <= at) trial.step();
    else trial.run.act({ type: 'request', node: leader.id, op: { type: 'put', key: 'load', value: `${write++}` } }, at);
    checkTerm(trial, leader, 'unsteady-under-load');
  }
}
