import { expect, test } from 'vitest';
import { spokenLines } from './spoken-lines.ts';

test.each([
  [['A leader is elected', 'Three votes.'], 'A leader is elected.\nThree votes.'],
  [['“Who wins?”', 'Node 1.'], '“Who wins?”\nNode 1.'],
  [['选出领导者', '三票。'], '选出领导者。\n三票。'],
])('%j are spoken as separate sentences', (lines, spoken) => expect(spokenLines(lines)).toBe(spoken));
