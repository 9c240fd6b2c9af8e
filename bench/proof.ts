/** What proving costs: runs of chaos, and the check of a long history of one key. */
import { BreadthSearch, chaosRun, checkLinearizable, type Operation, STRATEGIES } from '#proof';
import { type Context, cpuMillis, type Figure, figure } from './benchmark.ts';

/** Events a second of chaos, both phases, over `runs` runs; as many before it only warm up. */
export function measureChaos(runs: number): number {
  let events = 0;
  let began = 0;
  for (let i = 0; i < 2 * runs; i++) {
    if (i === runs) began = cpuMillis();
    const made = chaosRun(1 + i, { strategy: STRATEGIES[i % STRATEGIES.length] ?? 'swarm' }).events;
    if (i >= runs) events += made;
  }
  return Math.round((events / (cpuMillis() - began)) * 1_000);
}

/** States a second of the breadth-first search: three members, two campaigns, one request, one crash. */
export function measureBreadth(states: number): number {
  const began = cpuMillis();
  const bounds = { depth: 12, campaigns: 2, requests: 1, crashes: 1 };
  const search = new BreadthSearch({ voters: 3, brokenRules: [], bounds, states });
  search.advanceUntil();
  if (search.found !== undefined) throw new Error(`a sound cluster breaks ${search.found.property}`);
  return Math.round((search.progress.states / (cpuMillis() - began)) * 1_000);
}

/** Calls at the same time, of one key. */
const CLIENTS = 5;

/** Milliseconds to check a history of so many calls whose order in the log is not known: every call meets CLIENTS - 1 others. */
export function measureHistory(calls: number): number {
  const history = Array.from({ length: calls }, (_, i): Operation => {
    const value = (at: number) => (at < 0 ? null : `${at}`);
    // Each takes effect in the middle of its time; every other one reads.
    const writes = i % 2 === 0;
    const before = value(writes ? i - 2 : i - 1);
    return {
      call: i,
      op: writes ? { type: 'put', key: 'x', value: `${i}` } : { type: 'get', key: 'x' },
      asked: 10 * i - 5 * CLIENTS,
      ended: 10 * i + 5 * CLIENTS,
      result: { type: 'found', value: before },
    };
  });
  let best = Number.POSITIVE_INFINITY;
  for (let round = 0; round < 5; round++) {
    const began = cpuMillis();
    if (checkLinearizable(history).verdict !== 'linearizable') throw new Error('the history is linearizable');
    best = Math.min(best, cpuMillis() - began);
  }
  return best;
}

export function benchmark({ isSmoke }: Context): readonly Figure[] {
  return [
    figure('chaos events, both phases', measureChaos(isSmoke ? 2 : 300), '/CPU s'),
    figure('states of the breadth-first search', measureBreadth(isSmoke ? 500 : 200_000), '/CPU s'),
    figure('linearizability of 10,000 calls to one key: CPU time', measureHistory(isSmoke ? 100 : 10_000), 'ms'),
  ];
}
