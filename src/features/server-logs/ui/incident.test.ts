/** The page's calls to the log worker, over a real message channel. */
import { readFileSync } from 'node:fs';
import { expose } from 'comlink';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import * as keptFiles from '#page/kept-files.ts';
import * as route from '#page/route.ts';
import { Analysis } from '../core/analysis.ts';
import { LEADER_KILLED } from '../core/incident.testkit.ts';
import { loadFrames, openOtherLogs, quote, readSources, useIncident } from './incident.ts';

const SOURCES = Object.entries(LEADER_KILLED).map(([path, lines]) => ({ path, blob: new Blob([lines.join('\n')]) }));
const reached = (state) => vi.waitFor(() => expect(useIncident.getState()).toMatchObject(state), 10_000);
const failing = () => Promise.reject(new RangeError('out of memory'));

function read(analysis, sources = SOURCES) {
  const { port1, port2 } = new MessageChannel();
  expose(analysis, port2);
  vi.stubGlobal('Worker', function fakeWorker() {
    return Object.assign(port1, { terminate: () => port1.close() });
  });
  readSources(sources);
  return port1;
}

beforeEach(() => {
  vi.spyOn(route, 'currentRoute').mockReturnValue({});
  vi.spyOn(route, 'navigate').mockReturnValue();
  vi.spyOn(keptFiles, 'keepFiles').mockResolvedValue(false);
});

afterEach(() => {
  openOtherLogs();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

test('logs are kept for a reload, but not together with a database', async () => {
  const database = { path: 'db', blob: new Blob([readFileSync('src/features/etcd/core/real/recorded-restored/backup.db')]) };
  read(new Analysis(), [...SOURCES, database]);
  await reached({ link: expect.any(String), isKept: false });
  expect(keptFiles.keepFiles).not.toHaveBeenCalled();
  read(new Analysis(), [...SOURCES, { path: 'notes.md', blob: new Blob(['notes']) }]);
  await reached({ link: expect.any(String), isKept: false });
  expect(keptFiles.keepFiles).toHaveBeenCalledOnce();
});

test('lines that are requested together are quoted in one pass', async () => {
  const analysis = new Analysis();
  const passes = vi.spyOn(analysis, 'quotes');
  read(analysis);
  await reached({ link: expect.any(String), isKept: false, progress: undefined });
  const firstLine = async (file) => (await quote({ file, line: 1 })).lines[0];
  const expected = Object.values(LEADER_KILLED).map(([first]) => first);
  expect(await Promise.all([0, 1, 2].map(firstLine))).toEqual(expected);
  expect(passes).toHaveBeenCalledTimes(1);
  expect(await firstLine(1)).toBe(expected[1]);
});

test('an error while reading ends the wait', async () => {
  read({ read: failing });
  await reached({ problem: { code: 'stopped' } });
  expect(useIncident.getState().progress).toBeUndefined();
});

test('an error in a later call is reported', async () => {
  read(Object.assign(new Analysis(), { frames: failing }));
  await reached({ link: expect.any(String) });
  loadFrames(0);
  await reached({ problem: { code: 'stopped' } });
});

test('a worker that cannot load is reported, unless it has been replaced', () => {
  const [replaced, current] = [read(new Analysis()), read(new Analysis())];
  replaced.dispatchEvent(new Event('error'));
  expect(useIncident.getState().problem).toBeUndefined();
  current.dispatchEvent(new Event('error'));
  expect(useIncident.getState().problem).toEqual({ code: 'stopped' });
});
