/** The entry point of a node's worker: a `NodeWorker` with IndexedDB as its disk and the features' etcd program. */
import { expose } from 'comlink';
import { fetchProgram } from '#programs';
import { IdbPageStore } from '#wal';
import { NodeWorker } from './node/node-worker.ts';

expose(new NodeWorker((database) => (database === null ? undefined : new IdbPageStore(database)), fetchProgram));
