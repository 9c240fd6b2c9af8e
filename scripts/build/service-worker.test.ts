/** The built service worker keeps its three invariants over random visits, deploys and faults. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { beforeAll, expect, test } from 'vitest';
import { BrowserModel, type Build, SCOPE } from './browser-model.testkit.ts';
import { writeServiceWorker } from './service-worker-plugin.ts';

const builds: Build[] = [];
const ONLINE = Number.POSITIVE_INFINITY;

async function buildSite(version: number): Promise<Build> {
  const sources = {
    'index.html': `<html><head></head>page ${version}</html>`,
    'manual/index.html': '<html><head></head>manual</html>',
    'first-visit.js': `same name in every build ${version}`,
    'assets/shared.js': 'same in every build',
    [`assets/main-${version}.js`]: `main ${version}`,
    [`assets/engine-${version}.wasm`]: `wasm ${version}`,
  };
  const folder = mkdtempSync(join(tmpdir(), 'flotilla-worker-'));
  for (const [name, text] of Object.entries(sources)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  await writeServiceWorker(folder);
  const read = (name: string) => readFileSync(join(folder, name), 'utf8');
  const files = new Map(Object.keys(sources).map((name) => [SCOPE + (name === 'index.html' ? '' : name), read(name)]));
  const worker = new Function('{ self, caches, fetch, crypto, setTimeout, clearTimeout }', read('service-worker.js')) as Build['worker'];
  rmSync(folder, { recursive: true });
  return { files, worker };
}

beforeAll(async () => {
  for (const version of [0, 1, 2]) builds.push(await buildSite(version));
});

function holds(cache: ReadonlyMap<string, string>, { files }: Build): boolean {
  return [...files].every(([url, text]) => cache.get(url)?.startsWith(text));
}

function completeBuilds(model: BrowserModel, except = ''): readonly Build[] {
  return builds.filter((build) => [...model.caches].some(([name, cache]) => name !== except && holds(cache, build)));
}

/** Loads a page and its files. Returns the build if every file has arrived and belongs to it. */
async function load(model: BrowserModel, query = ''): Promise<Build | undefined> {
  const page = await model.request(SCOPE + query, 'navigate');
  const build = builds.find(({ files }) => page?.startsWith(files.get(SCOPE) ?? '-'));
  if (build === undefined) return undefined;
  model.openPages += 1;
  const assets = [...build.files].filter(([url]) => url.includes('/assets/'));
  const arrived = await Promise.all(assets.map(async ([url, text]) => (await model.request(url, 'cors'))?.startsWith(text)));
  return arrived.every(Boolean) ? build : undefined;
}

/** Opens a page. Only the laboratory, which has no query here, talks to the worker (src/session/offline/watcher.ts). */
async function visit(model: BrowserModel, query = ''): Promise<Build | undefined> {
  const build = await load(model, query);
  if (query === '' || model.registration.active !== null) await model.update();
  if (query === '') await model.send('complete the copy');
  return build;
}

const query = fc.constantFrom('', '', '?speaker=a', '?card', '?embed=1');
const action = fc.oneof(
  { weight: 6, arbitrary: fc.record({ type: fc.constant('visit'), queries: fc.array(query, { minLength: 1, maxLength: 2 }) }) },
  { weight: 2, arbitrary: fc.record({ type: fc.constant('deploy'), version: fc.nat(2) }) },
  { weight: 3, arbitrary: fc.record({ type: fc.constantFrom('close all pages', 'close all pages', 'accept the update') }) },
  { weight: 2, arbitrary: fc.record({ type: fc.constant('network'), requests: fc.constantFrom(0, 0, 3, 7, ONLINE, ONLINE, ONLINE) }) },
  {
    weight: 2,
    arbitrary: fc.record({
      type: fc.constant('storage'),
      fault: fc.constantFrom('none', 'none', 'none', 'full', 'full', 'rejects', 'hangs'),
    }),
  },
  fc.record({ type: fc.constant('host'), fault: fc.constantFrom('none', 'edits HTML', 'edits scripts', 'lacks a file') }),
  fc.record({ type: fc.constant('damage'), cache: fc.nat(2), file: fc.nat(5), kind: fc.constantFrom('empty', 'remove') }),
);
type Action = typeof action extends fc.Arbitrary<infer Value> ? Value : never;

/** Counts the situations that the runs have reached, so that no invariant holds only because it was never exercised. */
const reached = { offlineLoads: 0, loadsWithoutStorage: 0, removals: 0, repairs: 0 };

async function visitAndCheck(model: BrowserModel, queries: readonly string[]): Promise<void> {
  const withPage = [...model.caches.values()].filter((cache) => cache.has(SCOPE));
  const isUndamaged = withPage.every((cache) => builds.some((build) => holds(cache, build)));
  const isReadable = model.storage === 'none' || model.storage === 'full';
  const isOnline = model.requestsLeft === ONLINE;
  const hasCopy = model.requestsLeft === 0 && isReadable && withPage.length > 0;
  const loads = Promise.all(queries.map((each) => visit(model, each)));
  await model.settle(loads);
  if (!isUndamaged || !(isOnline || hasCopy)) return;
  expect(await loads, 'invariant 1: the page loads from the network or the copy').not.toContain(undefined);
  if (hasCopy) reached.offlineLoads += 1;
  if (model.storage !== 'none') reached.loadsWithoutStorage += 1;
}

async function perform(model: BrowserModel, step: Action): Promise<void> {
  if (step.type === 'visit') return visitAndCheck(model, step.queries);
  if (step.type === 'deploy') model.deployed = builds[step.version] as Build;
  if (step.type === 'network') model.requestsLeft = step.requests;
  if (step.type === 'storage') model.storage = step.fault;
  if (step.type === 'host') model.host = step.fault;
  if (step.type === 'close all pages') model.openPages = 0;
  if (step.type === 'damage') {
    const cache = [...model.caches.values()][step.cache];
    if (step.kind === 'empty') cache?.clear();
    else cache?.delete([...cache.keys()][step.file] ?? '');
  }
  const isAccepted = step.type === 'accept the update' && model.registration.waiting !== null;
  await model.settle(isAccepted ? model.send('give the page') : Promise.resolve());
}

/** Once the faults are over, one visit completes the copy, and the next session has the host's build offline and no other. */
async function checkRecovery(model: BrowserModel, editsHtml: boolean): Promise<void> {
  Object.assign(model, { storage: 'none', host: editsHtml ? 'edits HTML' : 'none', requestsLeft: ONLINE });
  const newest = model.registration.waiting ?? model.registration.active;
  if (newest?.build === model.deployed && !completeBuilds(model).includes(model.deployed)) reached.repairs += 1;
  await model.settle(visit(model));
  expect(completeBuilds(model), 'invariant 3: missing files are fetched again').toContain(model.deployed);
  await perform(model, { type: 'close all pages' });
  model.requestsLeft = 0;
  const offline = Promise.all([load(model, '?layout=lab'), model.request(`${SCOPE}manual/`, 'navigate')]);
  await model.settle(offline);
  expect(await offline).toEqual([model.deployed, expect.stringContaining('</head>manual')]);
  expect(model.caches.size).toBe(1);
}

test('random visits, deploys, network loss and storage faults keep the three invariants', async () => {
  const steps = fc.array(action, { minLength: 5, maxLength: 40, size: 'max' });
  const property = fc.property(
    steps,
    fc.noShrink(fc.iterator(fc.noBias(fc.nat(99)), { minLength: Number.POSITIVE_INFINITY })),
    fc.boolean(),
    async (actions, delays, editsHtml) => {
      const model = new BrowserModel(builds[0] as Build, () => delays.next().value / 100);
      const earlyRemovals: string[] = [];
      model.onDelete = (name) => {
        const newest = model.registration.installing ?? model.registration.waiting ?? model.registration.active;
        reached.removals += 1;
        if (newest === null || !completeBuilds(model, name).includes(newest.build)) earlyRemovals.push(name);
      };
      for (const step of actions) {
        const hadCopy = completeBuilds(model).length > 0;
        await perform(model, step);
        if (hadCopy && step.type !== 'damage') expect(completeBuilds(model), 'invariant 2: a complete copy remains').not.toEqual([]);
      }
      await checkRecovery(model, editsHtml);
      expect(model.isUnregistered).toBe(false);
      expect(earlyRemovals, 'invariant 2: a copy is removed only when the newest one is complete').toEqual([]);
    },
  );
  await fc.assert(property, { numRuns: Number(process.env.WORKER_RUNS ?? 200) });
  for (const [situation, count] of Object.entries(reached)) expect(count, situation).toBeGreaterThan(10);
});

async function modelWithCopy(): Promise<BrowserModel> {
  const model = new BrowserModel(builds[0] as Build, () => 0);
  await model.settle(visit(model));
  return model;
}

async function loaded(model: BrowserModel): Promise<Build | undefined> {
  const build = visit(model);
  await model.settle(build);
  return build;
}

test.each([
  ['none', 'none', undefined],
  ['none', 'edits HTML', undefined],
  ['none', 'edits scripts', { cause: 'host', file: expect.stringMatching(/\.js$/) }],
  ['none', 'lacks a file', { cause: 'host', file: 'manual/index.html' }],
  ['full', 'none', { cause: 'storage' }],
] as const)('an update waits for the user and then loads; storage fault: %s, host fault: %s', async (storage, host, problem) => {
  const model = await modelWithCopy();
  Object.assign(model, { storage, host, deployed: builds[1] });
  expect([await loaded(model), await loaded(model)]).toEqual([builds[0], builds[0]]);
  expect(await model.send('complete the copy')).toMatchObject({ problem, hasOlderCopy: problem !== undefined });
  await perform(model, { type: 'accept the update' });
  expect(await loaded(model)).toBe(builds[1]);
  model.requestsLeft = 0;
  expect(await loaded(model)).toBe(builds[problem === undefined ? 1 : 0]);
});

test('a corrupt file in the copy is served from the network and stored again', async () => {
  const model = await modelWithCopy();
  for (const cache of model.caches.values()) cache.set(`${SCOPE}assets/main-0.js`, 'garbage');
  expect(await loaded(model)).toBe(builds[0]);
  expect(completeBuilds(model)).toEqual([builds[0]]);
});

test('a held copy downloads nothing, and completes by itself afterwards', async () => {
  const model = await modelWithCopy();
  model.caches.clear();
  model.requestsLeft = 100;
  const requests = Promise.all([model.send('hold the copy'), model.send('complete the copy')]);
  await new Promise(setImmediate);
  expect(model.requestsLeft).toBe(100);
  await model.settle(requests);
  expect(completeBuilds(model)).toEqual([builds[0]]);
});

const HTML = { headers: { 'content-type': 'text/html' } };
const OTHER_SITE = { files: new Map([[SCOPE, 'another site']]) };

test.each([
  ['404', true, { scriptResponse: { status: 404 } }],
  ['410', true, { scriptResponse: { status: 410 } }],
  ['the start page of another site', true, { scriptResponse: HTML, deployed: OTHER_SITE }],
  ['its own start page', false, { scriptResponse: HTML }],
  ['a redirect', false, { scriptResponse: { ...HTML, status: 302 }, deployed: OTHER_SITE }],
  ['403', false, { scriptResponse: { status: 403 } }],
  ['503', false, { scriptResponse: { ...HTML, status: 503 }, deployed: OTHER_SITE }],
  ['no answer', false, { scriptResponse: { status: 404 }, requestsLeft: 0 }],
])('a request for the script gets %s; the worker unregisters: %s', async (_, isUnregistered, host) => {
  const model = Object.assign(await modelWithCopy(), host);
  await model.settle(load(model));
  expect(model.isUnregistered).toBe(isUnregistered);
  expect(completeBuilds(model)).toEqual([builds[0]]);
});
