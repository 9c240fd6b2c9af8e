import { expect, test } from 'vitest';
import { decodeLink, encodeLink, presetScenario } from '#scenario';
import { NEW_CLUSTER } from '#sim';
import { MOST_GROUPS, ONE_GROUP, setupOf } from './even-regions.ts';

test('groups are spread over nodes, and neighbours share a zone', () => {
  expect(setupOf({ count: 4, hibernate: false, placement: true, zones: 3 }, 6)).toMatchObject({
    regions: [
      { from: 'a', on: [1, 2, 3] },
      { from: 'g', on: [2, 3, 4] },
      { from: 'n', on: [3, 4, 5] },
      { from: 't', on: [4, 5, 6] },
    ],
    zones: [1, 1, 2, 2, 3, 3],
    hotMembers: true,
  });
  expect(setupOf({ ...ONE_GROUP, placement: true, hibernate: true }, 5)).toEqual({});
});

test('whatever is chosen is a cluster that a link can hold', async () => {
  for (const count of [1, 2, MOST_GROUPS])
    for (const voters of [1, 2, 9])
      for (const on of [false, true]) {
        const cluster = { ...NEW_CLUSTER, voters, ...setupOf({ count, hibernate: on, placement: on, zones: voters }, voters) };
        const scenario = { version: 1, name: 'new', seed: 1, cluster, acts: [] } as const;
        const read = await decodeLink(await encodeLink({ scenario, step: undefined }, presetScenario), presetScenario);
        expect(read).toMatchObject({ ok: true, value: { scenario } });
      }
});
