import { expect, test } from 'vitest';
import { typed } from './typed.testkit.ts';

const BYTES = 'sh: the command line handled more than 128 MiB and was stopped\n';
const WORK = 'sh: the command line did too much work and was stopped\n';

test.each([
  ['for i in $(seq 100); do head -c 16000000 /dev/zero; done | wc -c', BYTES],
  ['a=$(for i in $(seq 100); do head -c 16000000 /dev/zero; done)', BYTES],
  ['for i in $(seq 100); do sh -c "head -c 16000000 /dev/zero" >/dev/null 2>&1; done', BYTES],
  [`head -c 16000000 /dev/zero ${'| base64 '.repeat(14)}| wc -c`, BYTES],
  [`seq 10000 ${'| sed "s/./&&&&&&&&&&/g" '.repeat(5)}| wc -c`, WORK],
  [`head -c 1000000 /dev/zero | sed 's/.*/${'&'.repeat(1_000)}/'`, BYTES],
  [`head -c 1000000 /dev/zero | xargs -I{} echo ${'{}'.repeat(1_000)}`, BYTES],
  [`head -c 1000000 /dev/zero | awk '{print ${'$0'.repeat(600)}}'`, WORK],
  ["head -c 1000000 /dev/zero | grep -oE '.|.*b'", WORK],
  ['a=$(seq 10000); for i in $a; do for j in $a; do done; done', WORK],
  ['seq 999999999999999', WORK],
  [`a='sh -c "$a"'; sh -c "$a"`, 'sh: programs are nested too deeply; the command line was stopped\n'],
])('a line that multiplies its data or work ends: case %#', (line, message) => {
  const job = typed(`${line}; true`);
  expect([job.stderr.take(), job.exit]).toEqual([message, 2]);
});

test.each([
  ['head -c 16000000 /dev/zero | base64 | wc -c', '21614038\n'],
  ['a=$(seq 10000); echo $(for i in $(seq 30); do echo $a; done) | wc -w', '300000\n'],
  ['i=0; while [ $i -lt 5000 ]; do i=$((i+1)); done; echo $i', '5000\n'],
])('a large but reasonable line runs: %s', (line, output) => {
  expect(typed(line, '', 2).stdout.take()).toBe(output);
});
