/** For each unsafe change, a short run that violates a safety property. The checker found and shortened them; changes.test.ts replays them. */
import type { ClusterSetup } from '#sim';
import type { Retry } from '../check/check.ts';

/** `cluster` holds only what differs from three nodes with the default options. */
export const PINNED_RUNS: Readonly<Record<string, Omit<Retry, 'cluster'> & { readonly cluster: Partial<ClusterSetup> }>> = {
  'commit-any-term': {
    cluster: {},
    seed: 1270331969,
    timed: [
      { time: 0, after: 3, command: { type: 'campaign', node: 2 } },
      { time: 81747, after: 1, command: { type: 'campaign', node: 1 } },
      { time: 103054, after: 1, command: { type: 'crash', node: 1 } },
      { time: 103054, after: 1, command: { type: 'restart', node: 1 } },
      { time: 392901, after: 1, command: { type: 'partition', groups: [[2], [1, 3]] } },
      { time: 482542, after: 1, command: { type: 'request', node: 2, op: { type: 'put', key: 'x', value: '2' } } },
      { time: 519180, after: 1, command: { type: 'campaign', node: 3 } },
      { time: 531430, after: 1, command: { type: 'heal-all' } },
      { time: 555690, after: 1, command: { type: 'campaign', node: 2 } },
      { time: 555690, after: 1, command: { type: 'request', node: 3, op: { type: 'put', key: 'x', value: '4' } } },
      { time: 575482, after: 1, command: { type: 'campaign', node: 3 } },
      { time: 591502, after: 1, command: { type: 'partition', groups: [[3], [1, 2]] } },
      { time: 827542, after: 1, command: { type: 'heal-all' } },
      { time: 827542, after: 1, command: { type: 'campaign', node: 3 } },
    ],
    stage: 5,
    steps: 97,
  },
  'longer-log-wins': {
    cluster: {},
    seed: 1068855692,
    timed: [
      { time: 0, after: 3, command: { type: 'campaign', node: 3 } },
      { time: 22609, after: 1, command: { type: 'campaign', node: 1 } },
      { time: 22609, after: 1, command: { type: 'partition', groups: [[3], [1, 2]] } },
      { time: 41288, after: 1, command: { type: 'request', node: 1, op: { type: 'put', key: 'x', value: '2' } } },
      { time: 41288, after: 1, command: { type: 'heal-all' } },
      { time: 41288, after: 1, command: { type: 'request', node: 3, op: { type: 'put', key: 'x', value: '3' } } },
      { time: 62774, after: 1, command: { type: 'campaign', node: 3 } },
    ],
    stage: 3,
    steps: 26,
  },
  'check-index-only': {
    cluster: {},
    seed: 1707893815,
    timed: [
      { time: 0, after: 3, command: { type: 'campaign', node: 1 } },
      { time: 21881, after: 1, command: { type: 'partition', groups: [[1], [2, 3]] } },
      { time: 21881, after: 1, command: { type: 'request', node: 1, op: { type: 'put', key: 'x', value: '1' } } },
      { time: 21881, after: 1, command: { type: 'campaign', node: 2 } },
      { time: 39974, after: 1, command: { type: 'request', node: 2, op: { type: 'put', key: 'x', value: '5' } } },
      { time: 53936, after: 1, command: { type: 'campaign', node: 3 } },
      { time: 77098, after: 1, command: { type: 'heal-all' } },
      { time: 77098, after: 1, command: { type: 'request', node: 3, op: { type: 'put', key: 'x', value: '6' } } },
    ],
    stage: 3,
    steps: 26,
  },
  'vote-in-memory': {
    cluster: {},
    seed: 3433179473,
    timed: [
      { time: 174158, after: 1, command: { type: 'campaign', node: 2 } },
      { time: 174158, after: 1, command: { type: 'drop', message: 6 }, about: { from: 3, to: 2, type: 'MsgHeartbeat', nth: 0 } },
      { time: 201559, after: 1, command: { type: 'crash', node: 2 } },
      { time: 201559, after: 1, command: { type: 'restart', node: 2 } },
      { time: 201559, after: 1, command: { type: 'campaign', node: 1 } },
      { time: 201559, after: 1, command: { type: 'campaign', node: 2 } },
      { time: 212696, after: 1, command: { type: 'crash', node: 3 } },
      { time: 212696, after: 1, command: { type: 'restart', node: 3 } },
    ],
    stage: 5,
    steps: 33,
  },
  'always-truncate': {
    cluster: { voters: 5, reorder: true, duplicate: 300 },
    seed: 545092384,
    timed: [
      { time: 0, after: 5, command: { type: 'campaign', node: 4 } },
      { time: 142853, after: 1, command: { type: 'request', node: 4, op: { type: 'put', key: 'x', value: '6' } } },
      { time: 142853, after: 1, command: { type: 'request', node: 4, op: { type: 'put', key: 'x', value: '7' } } },
      { time: 156547, after: 1, command: { type: 'campaign', node: 5 } },
      { time: 164590, after: 1, command: { type: 'partition', groups: [[4], [1, 2, 3, 5]] } },
    ],
    stage: 5,
    steps: 85,
  },
};
