import { expect, test } from 'vitest';
import type { Breadth, BreadthReport } from './breadth.ts';
import { parallelBreadthSearch, type RemoteShare } from './parallel.ts';
import { BreadthShare, searchUntilShared } from './share.ts';

const SMALL: Breadth = { voters: 3, brokenRules: [], bounds: { depth: 6, campaigns: 2, requests: 1, crashes: 1 }, states: 1_000_000 };

const alone = (options: Breadth): BreadthReport => searchUntilShared(options, Number.POSITIVE_INFINITY).report;

/** Shared from `enough` states on, and ordered every `window`. `looked`: how often others were asked. */
async function together(options: Breadth, of: number, enough: number, window: number) {
  let looked = 0;
  const others = Array.from({ length: of - 1 }, (_, i): RemoteShare => {
    const it = new BreadthShare(options, i + 1, of, searchUntilShared(options, enough));
    const look = async (depth: number, to: number) => {
      looked += 1;
      return it.expand(depth, to);
    };
    return { expand: look, assignPositions: async (places) => it.assignPositions(places) };
  });
  return { report: await parallelBreadthSearch(options, others, { minStatesToShare: enough, window }), looked };
}

test.each([
  [1, 30, 10],
  [2, 30, 10],
  [2, 30, 1_000_000],
  [3, 100, 40],
] as const)('%i that share from %i states on, ordered every %i, look at all that one looks at', async (of, enough, window) => {
  const report = alone(SMALL);
  expect(report.exhausted).toBe(true);
  const all = await together(SMALL, of, enough, window);
  expect(all.report).toEqual(report);
  expect(all.looked > 0).toBe(of > 1);
});

test.each(['M02', 'M03', 'M06', 'M13', 'M14', 'M17', 'M30'] as const)('they find the same way to break %s as one', async (rule) => {
  const options = { ...SMALL, brokenRules: [rule] };
  const report = alone(options);
  expect(report.found).toBeDefined();
  expect((await together(options, 2, 5, 10)).report).toEqual(report);
  expect((await together(options, 3, 20, 50)).report).toEqual(report);
});

test('with a limit of messages on their way, and of states, they end where one ends', async () => {
  const options = { ...SMALL, bounds: { ...SMALL.bounds, depth: 9, flights: 2 } };
  for (const states of [100, 1_777, 3_000]) {
    const report = alone({ ...options, states });
    expect(report.states).toBe(states);
    expect((await together({ ...options, states }, 2, 40, 33)).report).toEqual(report);
  }
});

test('what ends before there is enough to share is not shared', async () => {
  expect(await together({ ...SMALL, brokenRules: ['M06'] }, 2, 1_000, 10)).toMatchObject({ looked: 0, report: { found: { depth: 3 } } });
});
