/** Files that are opened: what becomes of them, and of those that others take the place of. */
import { readFileSync } from 'node:fs';
import { afterEach, expect, test } from 'vitest';
import { openInput, sourceOf, sourcesOfFiles } from '#input';
import { Random } from '#raft';
import { memoryFile } from '../core/real/bbolt.testkit.ts';
import { linkOf, unlinked } from './log-link.ts';
import { closeLog, openLog, takeFiles, useOpenedLog } from './opened-log.ts';

const NAME = '0000000000000000-0000000000000000.wal';
const LOG = new File([readFileSync(new URL(`../core/real/recorded/${NAME}`, import.meta.url))], NAME);
const OTHER = new File(['x'], 'db');

afterEach(closeLog);

test('a log is opened and closed; files that are none are refused', async () => {
  await openLog(sourcesOfFiles([LOG]));
  expect(useOpenedLog.getState()).toMatchObject({ done: undefined, problem: undefined, files: { log: { commit: 16, isWhole: true } } });
  await openLog(sourcesOfFiles([OTHER]));
  expect(useOpenedLog.getState()).toMatchObject({ done: undefined, problem: { code: 'no-segment' }, files: undefined });
  const text = [sourceOf('m1.log', 'x')];
  expect(await takeFiles(text, await openInput(text))).toBe(false);
});

test('what was opened last is shown, and nothing that was closed', async () => {
  const first = openLog(sourcesOfFiles([OTHER]));
  const second = openLog(sourcesOfFiles([LOG]));
  await Promise.all([first, second]);
  expect(useOpenedLog.getState().files?.log?.steps).toHaveLength(16);
  const third = openLog(sourcesOfFiles([LOG]));
  closeLog();
  await third;
  expect(useOpenedLog.getState()).toEqual({ done: undefined, files: undefined, problem: undefined });
});

test('a file that the browser cannot read is told', async () => {
  const gone = Object.assign(new File(['x'.repeat(100)], NAME), {
    slice: () => ({ arrayBuffer: () => Promise.reject(new Error('gone')) }),
  });
  await openLog(sourcesOfFiles([gone]));
  expect(useOpenedLog.getState().problem?.code).toBe('unreadable');
});

test('a small log goes into a link as a whole; one that is cut off or too large does not', async () => {
  await openLog(sourcesOfFiles([LOG]));
  const log = useOpenedLog.getState().files?.log ?? expect.unreachable();
  const [, text = ''] = /^#.*etcd=(.*)$/.exec((await linkOf(log, 7)) ?? '') ?? [];
  expect(text.length).toBeLessThan(1_500);
  const { file, index } = unlinked(text) ?? expect.unreachable();
  await openLog(sourcesOfFiles([file]), index);
  const { files, index: shown } = useOpenedLog.getState();
  const again = files?.log;
  expect([again?.steps, again?.states, shown]).toEqual([log.steps, log.states, 7]);
  expect([unlinked(text.slice(0, -20)), unlinked('x')]).toEqual([undefined, undefined]);
  const random = new Random(1);
  const noise = Uint8Array.from({ length: 300_000 }, () => random.below(256));
  expect((await linkOf({ parts: [{ file: memoryFile(NAME, noise), bytes: noise.length }] }, 1)) === undefined).toBe(true);
});
