/** What the worker makes of files, and of a form that somebody has given for the lines of a lab. */
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { A } from './lines.testkit.ts';
import type { LogsReply, LogsRequest } from './protocol.ts';

let hear: (event: { readonly data: LogsRequest }) => Promise<void>;
let replies: LogsReply[] = [];
const errors: unknown[] = [];

beforeAll(async () => {
  vi.stubGlobal('addEventListener', (_: string, listener: typeof hear) => {
    hear = listener;
  });
  vi.stubGlobal('postMessage', (reply: LogsReply) => replies.push(reply));
  vi.stubGlobal('reportError', (error: unknown) => errors.push(error));
  await import('./logs-worker.ts');
});
afterAll(() => vi.unstubAllGlobals());

/** Its last answer. */
async function read(text: BlobPart, format: string): Promise<LogsReply | undefined> {
  replies = [];
  await hear({ data: { type: 'read', sources: [{ path: 'a.log', blob: new File([text], 'a.log') }], format } });
  return replies.at(-1);
}

const LAB = '10:12:07.370 <0> becomes leader\n--- test: disconnect(0)\n';
const ETCD = `Dec 17 12:00:00 host-1 etcd[812]: ${A} became leader at term 7\n`;

test('lines of a lab are read by the form that was given', async () => {
  expect(await read(LAB, '{time} <{member}> {text}')).toMatchObject({ type: 'report', report: { members: [{ label: 'S0' }] } });
});

test('a form that fits no line is a problem of its own; without one there is nobody in the report', async () => {
  expect(await read(LAB, '{time} ({member}) {text}')).toMatchObject({ type: 'problem', problem: 'no-fit' });
  expect(await read(LAB, '')).toMatchObject({ type: 'report', report: { members: [] } });
});

test('a form that would fit lines of etcd, too, leaves them as they are', async () => {
  const plain = await read(ETCD, '');
  expect(plain).toMatchObject({ type: 'report', report: { members: [{ label: 'host-1' }] } });
  expect(await read(ETCD, '{time} {member} {text}')).toEqual(plain);
});

test('a log in UTF-16, as PowerShell writes it, is read and quoted as any other', async () => {
  const utf16 = (text: string) => new Uint16Array([0xfeff, ...Array.from(text, (letter) => letter.charCodeAt(0))]);
  expect(await read(utf16(`\n${ETCD}`), '')).toMatchObject({ type: 'report', report: { members: [{ label: 'host-1' }] } });
  await hear({ data: { type: 'quote', id: 1, place: { file: 0, line: 2 }, around: 0 } });
  expect(replies.at(-1)).toMatchObject({ quote: { first: 2, lines: [ETCD.trim()] } });
});

test('a line is quoted whatever the length of those before it; of a long one its beginning', async () => {
  await read(`${'x'.repeat(200_000)}\n${ETCD}${'y'.repeat(200_000)}`, '');
  await hear({ data: { type: 'quote', id: 1, place: { file: 0, line: 2 }, around: 1 } });
  expect(replies.at(-1)).toMatchObject({ quote: { first: 1, lines: ['x'.repeat(2_000), ETCD.trim(), 'y'.repeat(2_000)] } });
});

test('what fails is an error that the page hears of: a promise that breaks in a worker would leave it waiting', async () => {
  vi.stubGlobal('postMessage', () => {
    throw new Error('cannot be cloned');
  });
  await read(ETCD, '');
  expect(errors).toMatchObject([{ message: 'cannot be cloned' }]);
});
