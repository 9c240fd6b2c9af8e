import { expect, test } from 'vitest';
import { runScenario } from '#scenario';
import { explore } from './search-explore.ts';
import type { ExploreJob, ExploreReport } from './search-protocol.ts';

const JOB: ExploreJob = { brokenRules: ['M17'], bounds: { campaigns: 2, requests: 0, crashes: 0, flights: 3 }, states: 100_000 };

/** A clock that goes on by 50 ms at every look. */
function clock(): () => number {
  let now = 0;
  return () => {
    now += 50;
    return now;
  };
}

async function reportsOf(job: ExploreJob): Promise<readonly ExploreReport[]> {
  const reports: ExploreReport[] = [];
  await explore(job, clock(), (report) => reports.push(report));
  return reports;
}

test('the shortest behaviour that breaks a property is a run that breaks it', async () => {
  const last = (await reportsOf(JOB)).at(-1);
  if (last?.type !== 'reached') return expect.unreachable();
  const { property, scenario, frame, depth } = last.found;
  expect([property, depth]).toEqual(['elected-by-quorum', 4]);
  expect(runScenario(scenario, frame).last.violations.map((violation) => violation.property)).toContain(property);
  expect(runScenario(scenario, frame - 1).last.violations).toEqual([]);
});

test('it reports how far it is, and that nothing breaks, with whether all was looked at', async () => {
  const small: ExploreJob = { brokenRules: [], bounds: { campaigns: 1, requests: 1, crashes: 0, flights: 2 }, states: 100_000 };
  const reports = await reportsOf(small);
  expect(reports.length).toBeGreaterThan(3);
  expect(reports.slice(0, -1).every(({ type }) => type === 'exploring')).toBe(true);
  const states = reports.flatMap((report) => ('effort' in report ? [report.effort.states] : []));
  expect(states).toEqual(states.toSorted((a, b) => a - b));
  expect(reports.at(-1)).toMatchObject({ type: 'unbroken', whole: true });
  expect((await reportsOf({ ...small, states: 20 })).at(-1)).toMatchObject({
    type: 'unbroken',
    whole: false,
    effort: { states: 20 },
  });
});
