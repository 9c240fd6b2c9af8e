import { expect, test } from 'vitest';
import { demonstrateFuture, demonstrateHistory } from './demonstration.ts';
import { logsOfTerms } from './rows.ts';

const round = (term, leader) => ({ term, leader, voters: [1, 2, 3], appended: 3, appends: [] });
const valuesOf = ({ scenario }) => scenario.acts.flatMap(({ command }) => command.op?.value ?? []);
const LOGS = logsOfTerms([[], [], []]);

test('writes at the same index of different terms get different values', () => {
  const rounds = [round(1, 1), { ...round(2, 2), voters: [2, 3] }];
  expect(valuesOf(demonstrateHistory('test', LOGS, rounds))).toEqual(['1', '2', '3', '4']);
});

test.each([demonstrateHistory, demonstrateFuture])('%o repeats no value of the given logs', (demonstrate) => {
  const logs = LOGS.map((row) => ({ ...row, term: 1, entries: [{ term: 1, command: 'x=3' }] }));
  expect(
    valuesOf(
      demonstrate('test', logs, [
        { ...round(2, 1), appends: [2, 3].map((node) => ({ node, upTo: demonstrate === demonstrateFuture ? 4 : 3 })) },
      ]),
    ),
  ).toEqual(['4', '5']);
});
