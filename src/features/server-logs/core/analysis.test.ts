/** Reading, quoting and sharing logs, as the page's worker does it. */
import { expect, test } from 'vitest';
import { Analysis } from './analysis.ts';
import { A, NOON } from './lines.testkit.ts';

const analysis = new Analysis();
const read = (text, format = '', onPercent = () => undefined) =>
  analysis.read([{ path: 'a.log', blob: new File([text], 'a.log') }], format, NOON, onPercent);

const LAB = '10:12:07.370 <0> becomes leader\n--- test: disconnect(0)\n';
const ETCD = `Dec 17 12:00:00 host-1 etcd[812]: ${A} became leader at term 7\n`;

test('lines of a lab are read by the given format', async () => {
  expect(await read(LAB, '{time} <{member}> {text}')).toMatchObject({ members: [{ label: 'S0' }] });
});

test('a format that fits no line is a different problem from having no format', async () => {
  expect(await read(LAB, '{time} ({member}) {text}')).toEqual({ code: 'no-fit' });
  expect(await read(LAB)).toMatchObject({ code: 'refused', report: { members: [] } });
});

test('a format that would also fit lines of etcd does not apply to them', async () => {
  const plain = await read(ETCD);
  expect(plain).toMatchObject({ members: [{ label: 'host-1' }] });
  expect(await read(ETCD, '{time} {member} {text}')).toEqual(plain);
});

test('a log in UTF-16, as PowerShell writes it, is read and quoted', async () => {
  const utf16 = (text) => new Uint16Array([0xfeff, ...Array.from(text, (letter) => letter.charCodeAt(0))]);
  expect(await read(utf16(`\n${ETCD}`))).toMatchObject({ members: [{ label: 'host-1' }] });
  expect(await analysis.quotes([{ file: 0, line: 2 }], 0)).toMatchObject([{ first: 2, lines: [ETCD.trim()] }]);
});

test('a line between very long ones is quoted, and those are truncated', async () => {
  await read(`${'x'.repeat(200_000)}\n${ETCD}${'y'.repeat(200_000)}`);
  expect(await analysis.quotes([{ file: 0, line: 2 }], 1)).toMatchObject([
    { first: 1, lines: ['x'.repeat(2_000), ETCD.trim(), 'y'.repeat(2_000)] },
  ]);
});

test('progress rises to 100, and quoting reports none', async () => {
  const percents = [];
  await read(ETCD + `${'x'.repeat(999)}\n`.repeat(5_000), '', (percent) => percents.push(percent));
  await analysis.quotes([{ file: 0, line: 1 }], 0);
  expect(percents).toEqual([...new Set(percents)].sort((a, b) => a - b));
  expect(percents.at(-1)).toBe(100);
});

test('a link opens the report, with or without its names', async () => {
  await read(ETCD);
  const opened = async (isNeutral) => new Analysis().open((await analysis.share(isNeutral)).link).members[0].label;
  expect(await opened(false)).toBe('host-1');
  expect(await opened(true)).not.toContain('host');
  expect(analysis.open('damaged')).toEqual({ code: 'bad-link' });
});
