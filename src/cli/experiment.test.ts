import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { decodeLink, runScenario } from '#scenario';
import { flotilla, folderWith } from './cli.testkit.ts';

const ELECTION =
  'scenario: t\nruns: 3\ncompare:\n  "a, b": voters 3\n  "lost": loss 1000\nsteps:\n  when leader within 1s: measure elected = time\n';
const run = (source, ...args) => flotilla(['experiment', join(folderWith({ 'e.raft': source }), 'e.raft'), '--threads', '1', ...args]);

function lastFrame(link) {
  const { scenario, step } = decodeLink(link, () => undefined).value;
  return runScenario(scenario, step).last;
}

test('it prints the table, and writes a row for each run and the plot', async () => {
  const [csv, svg] = ['o.csv', 'o.svg'].map((name) => join(folderWith(), name));
  const { code, out, progress } = await run(ELECTION, '--runs', '2', '--csv', csv, '--svg', svg);
  expect([code, progress[0]]).toEqual([0, '4 of 4 runs']);
  expect(out).toMatch(/lost( +more than 1,000){3} +2\n.*median: #v1\/.*longest: #v1\//s);
  expect(readFileSync(csv, 'utf8')).toMatch(
    /^variant,seed,elected,elected outcome\n"a, b",1,[\d.]+,finished\n"a, b",2,[\d.]+,finished\nlost,1,,waiting\nlost,2,,waiting\n$/,
  );
  expect(readFileSync(svg, 'utf8')).toContain('>a, b</text>');
});

test('the links open the median and the longest run at their measurements', async () => {
  const { median, longest } = JSON.parse((await run(ELECTION, '--json')).out).measures[0].variants[0];
  for (const { link, value } of [median, longest]) expect(lastFrame(link).time / 1_000).toBe(value);
});

test('`flotilla scenario` plays the first variant with the first seed', async () => {
  const { median } = JSON.parse((await run(ELECTION, '--runs', '1', '--json')).out).measures[0].variants[0];
  expect((await flotilla(['scenario', folderWith({ 'e.raft': ELECTION })])).out).toContain(`elected = ${median.value}`);
});

test('a violation comes before the table, with a link to it, and gives exit code 1', async () => {
  const { code, out } = await run(
    `cluster:\n  brokenRules: M06\n  electionSpread: 20\n${ELECTION}`.replace('voters 3', 'voters 5'),
    '--runs',
    '10',
  );
  expect(code).toBe(1);
  expect(lastFrame(/^t\n✗ Violations in .*\n✗ Violated .*\n +(#\S+)/.exec(out)[1]).violations).not.toEqual([]);
});

test.each([
  ['scenario: t\nsteps:\n  wait', [], 1, 'e.raft:3:1 An experiment needs'],
  [`${ELECTION}  expect false`, [], 1, 'Line 8, in 3 runs'],
  ['scenario: t\nsteps:\n  crash 9\n  measure t = time', [], 1, 'Node 9 does not exist'],
  [ELECTION, ['--runs', '100001'], 2, 'the limit is 100000'],
  [ELECTION, ['--measure', 'x'], 2, 'the file measures elected'],
  [ELECTION, ['--csv', '/no/such/folder/o.csv'], 1, 'cannot be written'],
])('failure %# is named', async (source, args, code, cause) => {
  const outcome = await run(source, ...args);
  expect([outcome.code, outcome.out + outcome.errors]).toEqual([code, expect.stringContaining(cause)]);
});

test('an etcd experiment that omits the program’s options fails, and names both sets of lines', async () => {
  const text = 'scenario: x\ncluster:\n  voters: 3\n  etcd: on\nruns: 2\nsteps:\n  when leader: measure elected = time\n';
  const { code, out } = await flotilla(['experiment', '--threads', '1', folderWith({ 'a.raft': text })]);
  expect(code).toBe(1);
  expect(out).toMatch(/✗ .*“faithful: on”.*“faithful: off”/);
});
