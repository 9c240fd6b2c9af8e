/** Databases and archives that hold files. */
import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { openDB } from 'idb';
import { expect, onTestFinished, vi } from 'vitest';
import { listKeys } from '#features/etcd/core/real/listing.ts';
import { openSources } from '#features/etcd/core/real/sources.ts';
import { openInput, sourceOf } from '#input';
import { keptFiles } from '#page/kept-files.ts';
import { decodeLink, presetScenario, readScenarioFile, runScenario } from '#scenario';
import { readDisk } from '#session';
import { LocalRun, lastIdOf } from '#sim';
import { Disk, decodeMetadata, recover } from '#wal';
import { IdbPageStore } from '../../src/wal/idb-page-store.ts';
import { browserProfile, golden, storedBytes, testFormats } from './released.testkit.ts';

/** Replaces the browser's databases by one with a single store. */
async function installDatabase({ name, version }, store, records) {
  vi.stubGlobal('indexedDB', new IDBFactory());
  const database = await openDB(name, version, { upgrade: (created) => void created.createObjectStore(store) });
  for (const { key, value } of records) await database.put(store, value, key);
  database.close();
}

/** Decodes a value of Playwright's `storageState`: an object, an array, bytes or a primitive. */
function decodeValue(value) {
  if (value.o) return Object.fromEntries(value.o.map(({ k, v }) => [k, decodeValue(v)]));
  if (value.a) return value.a.map(decodeValue);
  if (value.ta) return new Uint8Array(Buffer.from(value.ta.b, 'base64'));
  return value;
}

const archive = (name) => sourceOf(name, storedBytes(`tests/released/golden/${name}.gz`));

testFormats([
  {
    format: 'node database, version 1',
    async open() {
      const tab = browserProfile('ff16131-live');
      const [database] = tab.indexedDB;
      const [{ name, records }] = database.stores;
      const decoded = records.map(({ key, valueEncoded }) => ({ key, value: decodeValue(valueEncoded) }));
      await installDatabase(database, name, decoded);
      const store = new IdbPageStore(database.name);
      const { image } = await store.load();
      store.close();
      const { metadata, hardState, entries } = recover(Disk.load(image), { segmentBytes: 4_096 });
      const { scenario, step } = decodeLink(tab.fragment, presetScenario).value;
      expect(runScenario(scenario, step).last.nodes[0].durable, 'the database agrees with the tab’s run').toMatchObject(hardState);
      return { node: decodeMetadata(metadata).nodeId, hardState, terms: entries.map(({ term }) => term) };
    },
    means: { node: 1, hardState: { term: 1, vote: 1, commit: 0 }, terms: [1] },
  },
  {
    format: 'a node’s disk as a tar file',
    async open() {
      // The disk comes from the end of this scenario. Here a node of the same cluster starts from it before any election.
      const { cluster, seed } = readScenarioFile(golden('scenario.raft')).file;
      const run = new LocalRun(cluster, seed);
      run.runTo(3);
      run.act({ type: 'crash', node: 2 });
      run.act({ type: 'load-disk', node: 2, files: (await readDisk([archive('node-2.tar')])).files });
      const { health, term, vote, commit, log } = run.act({ type: 'restart', node: 2 }).nodes[1];
      return { health, term, vote, commit, last: lastIdOf(log) };
    },
    means: { health: 'up', term: 2, vote: 2, commit: 2, last: { term: 2, index: 3 } },
  },
  {
    format: 'data directories for a real etcd as a tar file',
    async open() {
      const { files } = await openInput([archive('etcd-members.tar')]);
      const members = {};
      for (const file of files) {
        const { size, read } = await file.randomAccess();
        const { store } = await openSources([sourceOf(file.name, await read(0, size))], {});
        const { keys } = await listKeys(store, { revision: store.revision, prefix: '', limit: 10, valueBytes: 100 });
        members[/n\d\/member\/wal/.exec(file.path)] = keys.map(({ key, value }) => `${key}=${value}`);
      }
      return members;
    },
    means: { 'n1/member/wal': ['city=Berlin'], 'n2/member/wal': ['city=Berlin'], 'n3/member/wal': ['city=Berlin'] },
  },
  {
    format: 'opened files, version 1',
    async open() {
      const { store, key, savedAt, files, ...database } = JSON.parse(golden('opened-files-v1.json'));
      const value = files.map(({ path, text }) => ({ path, blob: new Blob([text]) }));
      await installDatabase(database, store, [{ key, value }]);
      // The copies expire after a day.
      const clock = vi.spyOn(Date, 'now').mockReturnValue(savedAt + 60_000);
      onTestFinished(() => clock.mockRestore());
      const [{ path, blob }] = await keptFiles(key);
      return [path, await blob.text()];
    },
    means: ['logs/n1.log', 'became leader at term 2\n'],
  },
]);
