import { expect, test } from 'vitest';
import { DEFAULT_SETUP } from '#sim';
import { ReplayedNode, START } from './replayed-node.ts';
import { machineText } from './text.ts';

test.each(['raw', 'journal', 'machine', 'reads', 'isBlocked', 'batches', 'latestIndex'])(
  'the text of a process includes %s once',
  (field) => {
    const replayed = new ReplayedNode({ ...DEFAULT_SETUP, voters: 3, asyncStorageWrites: true }, 1);
    replayed.run(START);
    const { process, afterCrash: left } = replayed.end();
    expect(machineText(process, left, [0, 1, 2, 3]).match(new RegExp(`\\b${field}:`, 'g'))).toHaveLength(1);
  },
);
