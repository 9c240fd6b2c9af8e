import { expect, test } from 'vitest';
import { terminalAt } from './terminal.ts';

const TOLD = [
  { type: 'JobStarted', job: 1, line: 'watch' },
  { type: 'JobStarted', job: 2, line: 'put' },
  { type: 'JobStarted', job: 3, line: 'get' },
  { type: 'Printed', job: 2, text: 'OK' },
  { type: 'JobEnded', job: 2, exit: 0 },
  { type: 'Printed', job: 1, text: 'PUT' },
  { type: 'Printed', job: 3, text: 'Error', isError: true },
  { type: 'JobEnded', job: 3, exit: 1 },
].map((fact, frame) => ({ frame, node: 1, fact }));

test('finished commands have their answers under them, and a running one prints at the end under its name', () => {
  const lines = terminalAt(TOLD, 1, TOLD.length).parts.map(({ text, source }) => (source ? `${source}: ${text}` : text));
  expect(lines).toEqual(['watch', 'put', 'OK', 'get', 'Error', '1', 'watch: PUT']);
});
