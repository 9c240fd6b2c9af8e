import { expect, test } from 'vitest';
import { createTerminal } from './terminal.ts';

test('progress overwrites one line, at a limited rate, and is erased before a result', () => {
  const written: string[] = [];
  const screen = { write: (text: string) => written.push(text), isTTY: true, columns: 8 };
  let now = 0;
  const { say, progress } = createTerminal(screen, screen, () => now);
  progress?.('1 of 3');
  progress?.('2 of 3');
  now = 100;
  progress?.('3 of 3 files');
  say('done');
  progress?.('');
  expect(written).toEqual(['\r\x1b[K1 of 3', '\r\x1b[K3 of 3 ', '\r\x1b[K', 'done\n']);
});

test('a pipe gets no progress', () => {
  const pipe = { write: () => true };
  expect(createTerminal(pipe, pipe).progress).toBeUndefined();
});
