import { expect, test } from 'vitest';
import { LocalRun } from '../local-run.ts';
import { leaderOf } from '../role.ts';
import { DEFAULT_SETUP, NEW_REGIONS } from '../setup.ts';

test('a client whose region has a member on no machine is told so, and others are asked', async () => {
  const cluster = { ...DEFAULT_SETUP, ...NEW_REGIONS, voters: 4, regions: [{ from: 'a', on: [1, 2, 3] }] };
  const run = new LocalRun(cluster, 1);
  while (leaderOf(run.head) === undefined) run.step();
  const changes = [{ type: 'ConfChangeAddNode', nodeId: 9 }] as const;
  run.act({ type: 'conf-change', node: leaderOf(run.head)?.id ?? 0, changes, transition: 'ConfChangeTransitionAuto', v1: false });
  while (run.head.keys?.[0]?.on.length !== 4) run.step();
  const put = (node: number) => run.act({ type: 'request', node, op: { type: 'put', key: 'b', value: '1' } });
  expect(put(4).event).toMatchObject({ note: 'no-such-node' });
  put(1);
  while (run.head.calls.at(-1)?.result?.ok !== true) run.step();
  expect(leaderOf(run.head)?.pairs.get('b')).toBe('1');
});
