/** 6.5840: the form of a line is said once, in plain words, and the incident is read by it. */
import { expect, test } from 'vitest';
import { codesOf, factsOf, logsOf, runOf } from '../lines.testkit.ts';
import { MILLISECOND, SECOND } from '../time.ts';
import { lineForm } from './line-form.ts';

/** Server 0 leads, is cut off, and server 2 takes over. */
const LOG = [
  'Starting three servers',
  '2026/03/02 09:00:01.250000 [server 0, term 1, candidate] timer fired, becomes candidate',
  '2026/03/02 09:00:01.251000 [server 1, term 1, follower] votes for server 0',
  '2026/03/02 09:00:01.251500 [server 2, term 1, follower] votes for server 0',
  '2026/03/02 09:00:01.252000 [server 0, term 1, leader] becomes leader',
  '--- test: disconnect(0)',
  '2026/03/02 09:00:02.100000 [server 2, term 2, candidate] timer fired, becomes candidate',
  '2026/03/02 09:00:02.101000 [server 1, term 2, follower] votes for server 2',
  '2026/03/02 09:00:02.102000 [server 2, term 2, leader] becomes leader',
];

const PLAIN = '{time} [server {member}, term {term}, {role}] {text}';
const EXPRESSION = String.raw`^(?<time>\S+ \S+) \[server (?<member>\d+), term (?<term>\d+), (?<role>\w+)\] (?<text>.*)$`;

test.each([PLAIN, EXPRESSION, `  ${PLAIN} `])('%s', (form) => {
  const run = runOf({ 'test.log': LOG }, lineForm(form));
  expect(run.elections.map(({ term, winner }) => [term, winner.label])).toEqual([
    [1, 'S0'],
    [2, 'S2'],
  ]);
  expect(codesOf(run)[0]).toBe('leader-cut-off');
});

test('without a form, or with one that does not fit, only what the test does to the network is known', () => {
  expect(factsOf(...LOG)).toEqual([]);
  const { streams } = logsOf({ 'test.log': LOG }, lineForm('{time} <{member}> {text}'));
  expect(streams.flatMap(({ facts }) => facts.map(({ type }) => type))).toEqual(['network']);
});

test.each([
  ['10:12:07.368', '10:12:08.868', 1.5 * SECOND],
  ['0.368', '1.868', 1.5 * SECOND],
  ['368', '1868', 1_500 * MILLISECOND],
])('times such as %s', (one, other, apart) => {
  const leads = (time: string, member: string) => `[${time}] ${member}: becomes leader`;
  const { elections } = runOf({ 'test.log': [leads(one, 'S0'), leads(other, 'S1')] }, lineForm('[{time}] {member}: {text}'));
  expect(elections.map(({ at, winner }) => [winner.label, at - (elections[0]?.at ?? 0)])).toEqual([
    ['S0', 0],
    ['S1', apart],
  ]);
});

test.each(['', '{member}', 'S{member} {member} {text}', '(?<member>S\\d+', '{Member} {text}', `{member} {text}${'x'.repeat(300)}`])(
  'no form: %s',
  (written) => expect(lineForm(written)).toBeUndefined(),
);

test('signs that mean something in an expression stand for themselves', () => {
  expect(lineForm('(a|b)* {member}? $^ {text}')?.exec('(a|b)* S1? $^ hello')?.groups).toMatchObject({ member: 'S1', text: 'hello' });
});
