/** Pins what frames and their hashes do not show: a run's cost, the bytes on its disks, and the nodes' Ready traces. */
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { LocalHost } from '#node';
import { type ClusterSetup, type Command, DEFAULT_SETUP, type Frame, LocalRun, leaderOf, NEW_REGIONS, nodeConfig } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';

type Script = readonly (Command | ((frame: Frame) => Command))[];

const EVENTS_PER_COMMAND = 40;
const leader = (frame: Frame): number => leaderOf(frame)?.id ?? 1;
const put = (frame: Frame): Command => ({ type: 'request', node: leader(frame), op: { type: 'put', key: 'b', value: `${frame.number}` } });
const toNewestMessage =
  (type: 'drop' | 'hold' | 'duplicate') =>
  ({ flights }: Frame): Command => ({ type, message: flights.at(-1)?.id ?? 1 });

/** Every kind of cluster gets these commands after its own. */
const COMMON: Script = [
  { type: 'heal-all' },
  put,
  toNewestMessage('drop'),
  { type: 'partition', groups: [[1, 2], [3]] },
  put,
  put,
  put,
  put,
  put,
  { type: 'heal-all' },
  toNewestMessage('duplicate'),
  { type: 'crash', node: 2 },
  put,
  { type: 'restart', node: 2 },
  toNewestMessage('hold'),
  { type: 'hold-all', on: true },
  { type: 'add-machine' },
  { type: 'heal-all' },
  { type: 'pause', node: 3 },
  put,
  { type: 'resume', node: 3 },
];

const SNAPSHOTS = { snapshotEvery: 3, catchUpEntries: 0 };
const REGIONS = { ...NEW_REGIONS, ...SNAPSHOTS, voters: 3, regions: ['a', 'm'].map((from) => ({ from, on: [1, 2, 3] })) };
/** The new region inherits the filtered links, but does not filter those of a machine that joins later. */
const SPLIT: Script = [
  { type: 'filter-all', drop: ['MsgTimeoutNow'], hold: [] },
  (frame) => ({ type: 'split', node: leader(frame), key: 'f' }),
  put,
  { type: 'add-machine' },
];
const REFUSE_CERTIFICATE: Script = [
  { type: 'run', node: 1, line: 'etcdctl put a 1' },
  { type: 'crash', node: 1 },
  { type: 'run', node: 1, line: 'etcd --peer-cert-allowed-cn n1,n2' },
];
const MANUAL: Script = [{ type: 'manual', on: true }, put, { type: 'deliver-all' }, put, { type: 'manual', on: false }];

const KINDS: Record<string, readonly [Partial<ClusterSetup>, Script]> = {
  plain: [SNAPSHOTS, []],
  'lossy links': [{ ...SNAPSHOTS, loss: 100, duplicate: 100, bandwidth: 200_000, reportsUnreachable: true }, []],
  'async writes': [{ ...SNAPSHOTS, asyncStorageWrites: true }, []],
  'manual mode and steady writes': [SNAPSHOTS, [{ type: 'write-every', micros: 40_000 }, ...MANUAL]],
  paper: [{ algorithm: 'paper' }, []],
  raftexample: [{ ...SNAPSHOTS, raftexample: true, faithful: true }, []],
  etcd: [{ etcd: true, faithful: true }, REFUSE_CERTIFICATE],
  regions: [REGIONS, SPLIT],
  'regions with shared heartbeats': [{ ...REGIONS, heartbeats: 'shared', loss: 50 }, SPLIT],
};

function digest(value: unknown): string {
  const text = JSON.stringify(value, (_key, part) => (part instanceof Map ? [...part] : part));
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}

/** Gives each node its inputs again, with tracing switched on. Raft programs and regions record no traces. */
function tracesOf({ setup, journals }: LocalRun) {
  return [...journals].flatMap(([node, inputs]) => {
    const host = new LocalHost({ ...nodeConfig(setup, node), traces: true }, undefined, WITH_PROGRAMS.program);
    return inputs.flatMap((input) => host.handle(input).trace ?? []);
  });
}

function hiddenStateOf(setup: Partial<ClusterSetup>, script: Script) {
  const run = new LocalRun({ ...DEFAULT_SETUP, voters: 3, ...setup }, 1, WITH_PROGRAMS);
  const disks = [];
  run.runTo(150);
  for (const command of [...script, ...COMMON]) {
    run.act(typeof command === 'function' ? command(run.head) : command);
    run.runTo(run.head.number + EVENTS_PER_COMMAND);
    disks.push(digest(run.head.nodes.map(({ id }) => run.durableFiles(id))));
  }
  const traces = tracesOf(run);
  return {
    touched: run.cost.touched,
    kept: run.cost.kept,
    distinctDisks: new Set(disks).size,
    disks: digest(disks),
    readys: traces.flatMap(({ readys }) => readys).length,
    traces: digest(traces),
    regions: run.head.regions?.length,
    refusedLinks: run.head.links.filter(({ refusedBy }) => refusedBy !== undefined).length,
  };
}

test('each kind of cluster keeps its cost, the bytes on its disks and its Ready traces', async () => {
  const lines = Object.entries(KINDS).map(([kind, [setup, script]]) => `${kind}: ${JSON.stringify(hiddenStateOf(setup, script))}\n`);
  await expect(lines.join('')).toMatchFileSnapshot('golden/hidden-state.txt');
});
