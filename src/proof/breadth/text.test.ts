import { expect, test } from 'vitest';
import { DEFAULT_SETUP } from '#sim';
import { Life, START } from './life.ts';
import { machineText } from './text.ts';

test.each(['raw', 'journal', 'machine', 'reads', 'isBlocked', 'batches', 'latestIndex'])(
  'the text of a process includes %s once',
  (field) => {
    const life = new Life({ ...DEFAULT_SETUP, voters: 3, asyncStorageWrites: true }, 1);
    life.ask(START);
    const { process, left } = life.end();
    expect(machineText(process, left, [0, 1, 2, 3]).match(new RegExp(`\\b${field}:`, 'g'))).toHaveLength(1);
  },
);
