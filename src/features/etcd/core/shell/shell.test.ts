import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { typed } from './typed.testkit.ts';

test('a pattern that cannot be read ends the line with a word', () => {
  const job = typed("echo a | grep -E '('; echo b");
  expect(job.exit).toBe(2);
  expect(job.stderr.take()).toBe('sh: 1: Invalid regular expression: (\n');
});

test.each([
  ["echo aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa! | grep -cE '^(a+)+$'", '0\n', ''],
  ['s=$(seq 10000); for i in $s; do for j in $s; do a=$i; done; done', '', 'sh: 1: Too many commands without a pause\n'],
  ['a=xx; for i in $(seq 64); do a=$a$a; done; echo $a', '', 'sh: 1: Argument list too long\n'],
])('a line that would never end does: %s', (line, out, err) => {
  const job = typed(line);
  expect([job.stdout.take(), job.stderr.take()]).toEqual([out, err]);
});

test.each([
  ["echo 'a.b.c' | sed 's/\\./-/g'", 'a-b-c'],
  ["echo 'revision 12 of 3' | sed -E 's/([0-9]+) of ([0-9]+)/\\2: $1 &/'", 'revision 3: $1 12 of 3'],
  ["echo 'abcd' | sed 's/\\(b\\)\\(c\\)/[\\2\\1\\&]/'", 'a[cb&]d'],
  ["echo 'one,two' | grep -oE '[[:alpha:]]+|one,t'", 'one,t\nwo'],
  ['echo \'{"key":"Zm9v"}\' | grep -o \'"key":"[^"]*"\'', '"key":"Zm9v"'],
])('expressions are those of POSIX: %s', (line, out) => {
  expect(typed(line).stdout.take()).toBe(`${out}\n`);
});

const WORDS = [
  "'('",
  '[',
  ']',
  '-n',
  '0',
  '-1',
  '-d',
  '-f',
  '-c',
  '-w',
  'x',
  '""',
  "'{print $1}'",
  "'s/(/x/g'",
  '%99d',
  '|',
  ';',
  '&&',
  '$((1/0))',
];
const PROGRAMS = [
  'awk',
  'base64',
  'cat',
  'curl',
  'cut',
  'echo',
  'etcdctl get',
  'grep',
  'head',
  'printf',
  'sed',
  'seq',
  'sort',
  'tail',
  'tr',
  'uniq',
  'wc',
];

test('no line brings the shell to an exception', async () => {
  const word = fc.constantFrom(...WORDS, ...PROGRAMS, 'xargs');
  await fc.assert(
    fc.property(fc.constantFrom(...PROGRAMS, 'xargs'), fc.array(word, { maxLength: 6 }), (program, words) => {
      expect(() => typed([program, ...words].join(' '))).not.toThrow();
    }),
  );
});
