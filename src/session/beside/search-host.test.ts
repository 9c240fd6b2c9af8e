import { afterEach, expect, test, vi } from 'vitest';
import { FakeWorker, useFakeWorkers } from './fake-worker.testkit.ts';
import { startExploring, startSearch } from './search-host.ts';
import type { ExploreJob, ExploreReport, SearchJob, SearchReport } from './search-protocol.ts';

const JOB: SearchJob = { brokenRules: ['M06'], goal: undefined, seed: 1, events: 1_000, millis: 1_000 };
const EFFORT = { schedules: 1, events: 1, millis: 1, aside: [] };
const SEARCHING: SearchReport = { type: 'searching', effort: EFFORT, strategy: 'swarm' };

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

function begin() {
  const heard: SearchReport['type'][] = [];
  const stop = startSearch(JOB, ({ type }) => heard.push(type));
  return { heard, stop, worker: FakeWorker.started[0] };
}

test('a search that is stopped ends its worker at once, and nothing more is reported', () => {
  vi.useFakeTimers();
  useFakeWorkers();
  const { heard, stop, worker } = begin();
  worker?.says({ type: 'search', report: SEARCHING });
  stop();
  worker?.says({ type: 'search', report: SEARCHING });
  vi.advanceTimersByTime(60_000);
  expect([heard, worker?.isEnded]).toEqual([['searching'], true]);
});

test('a search that ends ends its worker', () => {
  useFakeWorkers();
  const { heard, worker } = begin();
  worker?.says({ type: 'search', report: { type: 'nothing', effort: EFFORT, limit: 'events' } });
  expect([heard, worker?.isEnded]).toEqual([['nothing'], true]);
});

test('a search has a worker a core; what the others make goes to the first, and all end with it', () => {
  useFakeWorkers();
  const heard: SearchReport['type'][] = [];
  startSearch(JOB, ({ type }) => heard.push(type), 3);
  const [main, second, third] = FakeWorker.started;
  expect(FakeWorker.started.map(({ sent }) => sent[0])).toEqual([
    { type: 'search', job: JOB, of: 3 },
    { type: 'help', job: JOB, index: 2, of: 3 },
    { type: 'help', job: JOB, index: 3, of: 3 },
  ]);
  const made = [{ number: 2, events: 10, isHit: false, wrong: undefined }];
  second?.says({ type: 'helped', made });
  expect(main?.sent[1]).toEqual({ type: 'helped', made });
  third?.onerror?.({ message: 'out of memory' });
  main?.says({ type: 'search', report: SEARCHING });
  main?.says({ type: 'search', report: { type: 'nothing', effort: EFFORT, limit: 'events' } });
  expect([heard, FakeWorker.started.map(({ isEnded }) => isEnded)]).toEqual([
    ['searching', 'nothing'],
    [true, true, true],
  ]);
});

test('every behaviour is looked at by a worker a core, that all end with the last report, when one fails, or when it is stopped', () => {
  const job: ExploreJob = { brokenRules: [], bounds: { campaigns: 1, requests: 0, crashes: 0 }, states: 100 };
  const effort = { states: 1, choices: 1, depth: 1, millis: 1 };
  const explored = (end: (stop: () => void, other: FakeWorker, main: FakeWorker) => void) => {
    useFakeWorkers();
    const heard: ExploreReport['type'][] = [];
    const stop = startExploring(job, ({ type }) => heard.push(type), 2);
    const [other, main] = FakeWorker.started;
    if (other === undefined || main === undefined) return expect.unreachable();
    expect(other.sent).toMatchObject([{ type: 'share', job, index: 1, of: 2 }]);
    expect(main.sent).toMatchObject([{ type: 'explore', job, others: [expect.anything()] }]);
    main.says({ type: 'explore', report: { type: 'exploring', effort } });
    expect([other.isEnded, main.isEnded]).toEqual([false, false]);
    end(stop, other, main);
    main.says({ type: 'explore', report: { type: 'exploring', effort } });
    expect([other.isEnded, main.isEnded]).toEqual([true, true]);
    return heard;
  };
  expect(explored((_stop, _other, main) => main.says({ type: 'explore', report: { type: 'unbroken', effort, whole: true } }))).toEqual([
    'exploring',
    'unbroken',
  ]);
  expect(explored((stop) => stop())).toEqual(['exploring']);
  expect(explored((_stop, other) => other.onerror?.({ message: 'out of memory' }))).toEqual(['exploring', 'failed']);
});

test('a worker that dies, says nothing for long, or cannot be started is told as a failure', () => {
  vi.useFakeTimers();
  useFakeWorkers();
  const died = begin();
  died.worker?.onerror?.({ message: 'out of memory' });
  useFakeWorkers();
  const silent = begin();
  silent.worker?.says({ type: 'search', report: SEARCHING });
  vi.advanceTimersByTime(30_000);
  useFakeWorkers(true);
  const none = begin();
  vi.advanceTimersByTime(0);
  expect([died.heard, silent.heard, none.heard]).toEqual([['failed'], ['searching', 'failed'], ['failed']]);
});
