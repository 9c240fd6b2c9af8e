import { expect, test } from 'vitest';
import { convertPasted } from './pasted-text.ts';

test.each([
  ['1.\tA\r\na.\tB\r\ni.\tC\r\nii.\tD\r\nb.\tE\r\n2.\tF', '1. A\n   - a. B\n      - i. C\n      - ii. D\n   - b. E\n2. F'],
  ['h)\tA\ni)\tB', '- h) A\n- i) B'],
  ['(1)\tA\n1.1\tB\n(2)\tC', '- (1) A\n   - 1.1 B\n- (2) C'],
  ['➢\tA\n■\tB\n➢\tC', '- A\n   - B\n- C'],
  ['+\tA\n-\tB\n\n✓\tC\n✗\tD', '+ A\n- B\n\n- ✓ C\n- ✗ D'],
  ['\tRaft\nQuorum\t|Q|\n', '|  | Raft |\n| --- | --- |\n| Quorum | \\|Q\\| |\n'],
  ['Step\t# of votes\n1.\t2', '| Step | # of votes |\n| --- | --- |\n| 1. | 2 |'],
  [
    'Role\tSends\r\nLeader\t"AppendEntries\nInstallSnapshot"\r\nCandidate\tRequestVote\r\n',
    '| Role | Sends |\n| --- | --- |\n| Leader | AppendEntries InstallSnapshot |\n| Candidate | RequestVote |\n',
  ],
  ['"a\n\n""b"""\tc\nd\te\nafter', '| a "b" | c |\n| --- | --- |\n| d | e |\nafter'],
  ['"a"\t"b" or "c"\n"d\te\nf\tg', '| "a" | "b" or "c" |\n| --- | --- |\n| "d | e |\n| f | g |'],
  ['term++\t// a\nvote()\t// b', 'term++  // a\nvote()  // b'],
])('%j becomes markup, which a second paste leaves alone', (pasted, expected) => {
  expect(convertPasted(pasted, '', '')).toBe(expected);
  expect(convertPasted(expected, '', '')).toBeUndefined();
});

test.each(['a\tb', '"A quotation\nof two lines"', 'if a:\n\tb\n\tc', '```\na\tb\nc\td\n```'])('%j is not converted', (pasted) => {
  expect(convertPasted(pasted, '', '')).toBeUndefined();
});

test('a paste into a block of code is not converted', () => {
  expect(convertPasted('a\tb\nc\td', '```\n', '\n```')).toBeUndefined();
});

test('a list that is pasted inside a line gets lines of its own', () => {
  expect(convertPasted('•\tA', 'before', 'after')).toBe('\n- A\n');
});
