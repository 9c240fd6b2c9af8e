import { expect, test } from 'vitest';
import { openInput } from '#input';
import { LEADER_KILLED } from '../incident.testkit.ts';
import { NOON } from '../lines.testkit.ts';
import { readInput } from '../log-input.ts';
import { quotesOf } from '../quotes.ts';
import { LogReader } from '../reader.ts';
import { reportOf } from '../report.ts';

async function analysisOf(lineEnd: string, wrap: (line: string) => string) {
  const sources = Object.entries(LEADER_KILLED).map(([path, lines]) => ({
    path,
    blob: new Blob(lines.map((line) => wrap(line) + lineEnd)),
  }));
  const { logs, files } = await readInput(await openInput(sources), NOON);
  const report = reportOf(logs, undefined, { hasReplay: false });
  return { report, quotes: await quotesOf(files, report.findings[0].proof, 2) };
}

test.each([
  ['JSON', (line) => line],
  ['a journal', (line) => `Dec 17 12:00:00 host etcd[812]: ${line}`],
])('%s with bare carriage returns gives the same report and quotes', async (_form, wrap) => {
  const clean = await analysisOf('\n', wrap);
  expect(clean.report.findings[0].code).toBe('leader-died');
  for (const lineEnd of ['\r', '\r\n']) expect(await analysisOf(lineEnd, wrap)).toEqual(clean);
});

function storyOf(texts: readonly string[]) {
  const reader = new LogReader(NOON);
  for (const [at, text] of texts.entries()) {
    reader.open(`m${at + 1}.log`);
    reader.feed(text);
  }
  const { members, findings, events } = reportOf(reader.end(), undefined, { hasReplay: false });
  return { members: members.length, findings: findings.map(({ code }) => code), events: events.length };
}

test.each([
  ['JSON', (line) => line],
  ['a journal', (line) => `Dec 17 12:00:00 host etcd[812]: ${line}`],
])('%s that is pasted again after a cut line has no further member or event', (_form, wrap) => {
  const [first, ...others] = Object.values(LEADER_KILLED).map((lines) => `${lines.map(wrap).join('\n')}\n`);
  const clean = storyOf([first, ...others]);
  const cut = first.indexOf('published local member');
  for (let end = first.lastIndexOf('\n', cut) + 1; end <= first.indexOf('\n', cut); end++)
    expect(storyOf([first.slice(0, end) + first, ...others]), first.slice(end - 40, end)).toEqual(clean);
});

function lineCount(pieces: readonly string[]): number {
  const reader = new LogReader(NOON);
  reader.open('m1.log');
  for (const piece of pieces) reader.feed(piece);
  return reader.end().lines;
}

test('bare returns end lines throughout a long file, also where a piece ends within a Windows line end', () => {
  expect(lineCount(['a line\r'.repeat(5_000), 'one\rtwo\r', '\nthree\r'])).toBe(5_003);
});

test('a stray return within ordinary lines does not change their numbers', () => {
  expect(lineCount(['one\n10%\r20%\nthree\n'])).toBe(3);
});
