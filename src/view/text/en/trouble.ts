/** English: the short labels for faults and failures, beside a node and in the top bar. */
import type { NodeView } from '#sim';
import type { MachineState } from '../../faults/node-faults.ts';

export const TROUBLE_EN = {
  record: (record: number, offset: number) => `record ${record} corrupt at byte ${offset}`,
  stopped: {
    'log-damaged': 'log damaged',
    'snapshot-unreadable': 'snapshot unreadable',
    'disk-full': 'disk full',
    'flush-failed': 'fsync failed',
    'disk-lost': 'disk lost',
    'member-removed': 'removed',
    'cannot-join': 'cannot join',
    'foreign-disk': 'wrong disk',
    'program-failed': 'program failed',
    'assumption-broken': 'panic',
  } satisfies Record<NonNullable<NodeView['failure']>['code'], string>,
  badge: (word: string, more: number) => (more === 0 ? word : `${word} +${more}`),
  word: {
    'clock-slow': 'slow clock',
    'clock-fast': 'fast clock',
    slow: 'slow disk',
    'fail-flush': 'next fsync fails',
    full: 'disk full',
    limited: 'small disk',
    lying: 'fake fsync',
    muted: 'no snapshot reports',
    damaged: 'bit flipped',
    lost: 'disk lost',
    'beyond-model': 'outside the fault model',
  } satisfies Record<MachineState, string>,
  chip: (text: string, expected: boolean) => (expected ? `${text} (expected)` : text),
};
