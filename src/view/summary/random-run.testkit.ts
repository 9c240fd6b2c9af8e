/** Seeded runs with every kind of fault and request that a summary or an outcome describes. */
import { Random } from '#raft';
import { type ClusterSetup, type Command, type Frame, isFigure2Command, leaderOf } from '#sim';
import { LINK_FAULTS, linkFaultsOf } from '../faults/link-faults.ts';
import { MACHINE_FAULTS, machineFaultsOf } from '../faults/node-faults.ts';
import { needsDownNode } from '../faults/offers.ts';
import { SettlingRun } from '../narrator/range/outcome.testkit.ts';

const OPTIONS: readonly Partial<ClusterSetup>[] = [
  {},
  { algorithm: 'paper' },
  { preVote: true, checkQuorum: true },
  { voters: 3 },
  { algorithm: 'paper', voters: 4 },
  { voters: 3, clientRetries: 2, callTimeout: 300_000 },
  { snapshotEvery: 3, catchUpEntries: 1 },
];

type Pick = <Item>(items: readonly Item[]) => Item;

/** Even seeds use manual mode. The run has not settled after its last command. */
export function randomRun(seed: number, options: Partial<ClusterSetup> = {}): SettlingRun {
  const random = new Random(seed, 1);
  const pick: Pick = (items) => items[random.below(items.length)] as (typeof items)[number];
  const run = new SettlingRun({ ...OPTIONS[seed % OPTIONS.length], ...options }, seed);
  const isManual = seed % 2 === 0;
  run.settle();
  if (isManual) run.give({ type: 'manual', on: true });
  else if (seed % 5 === 0) run.give({ type: 'write-every', micros: 50_000 });
  for (let round = 2 + random.below(7); round > 0; round -= 1) {
    const isCore = run.world.setup.algorithm === undefined;
    if (random.below(2) === 0) run.give(randomRequest(run.world.head, round, isCore, pick));
    const fault = randomFault(run.world.head, run.world.setup, pick);
    const node = pick(run.world.head.nodes).id;
    run.give(isManual ? pick<Command>([fault, fault, { type: 'timeout', node }, { type: 'timeout', node }, { type: 'drop-all' }]) : fault);
    if (!isManual) run.wait(pick([0, 10_000, 300_000, 600_000]));
    else if (random.below(2) === 0) run.give({ type: 'deliver-all' });
  }
  return run;
}

function randomRequest(frame: Frame, round: number, isCore: boolean, pick: Pick): Command {
  const other = pick(frame.nodes).id;
  const leader = pick(frame.nodes.filter(({ state }) => state === 'StateLeader'))?.id ?? other;
  const node = pick([leader, leader, other]);
  const write: Command = { type: 'request', node, op: { type: 'put', key: 'x', value: `${round}` } };
  const swap: Command = { type: 'request', node, op: { type: 'cas', key: 'x', expect: pick([null, `${round + 1}`]), value: `${round}` } };
  const read: Command = { type: 'request', node, op: { type: 'get', key: 'x' } };
  const changes = [
    { type: pick(['ConfChangeRemoveNode', 'ConfChangeRemoveNode', 'ConfChangeAddNode'] as const), nodeId: pick(frame.nodes).id },
  ];
  const change: Command = { type: 'conf-change', node, changes, transition: 'ConfChangeTransitionAuto', v1: false };
  return pick([write, write, write, swap, read, ...(isCore ? [change, { type: 'transfer-leader', node, to: other } as const] : [])]);
}

function randomFault(frame: Frame, setup: ClusterSetup, pick: Pick): Command {
  const ids = frame.nodes.map(({ id }) => id);
  const node = pick([pick(ids), leaderOf(frame)?.id ?? 1]);
  const link = { from: node, to: pick(ids), both: pick([true, false]) };
  const side = ids.filter(() => pick([true, false]));
  const cut = pick(frame.links) ?? link;
  const faults: readonly Command[] = [
    { type: 'crash', node },
    { type: 'restart', node: pick(frame.nodes.filter(({ health }) => health !== 'up'))?.id ?? node },
    { type: pick(['pause', 'resume'] as const), node },
    { type: 'partition', groups: [side, ids.filter((id) => !side.includes(id))] },
    { type: 'cut', ...link },
    pick<Command>([{ type: 'heal', from: cut.from, to: cut.to, both: link.both }, { type: 'heal-all' }]),
    pick<Command>([
      { type: 'filter-all', drop: [pick(['MsgApp', 'MsgVoteResp', 'MsgHeartbeatResp'] as const)], hold: [] },
      { type: 'link', ...link, latency: 20_000 },
      ...Object.values(LINK_FAULTS).map((row) => row.command(link)),
    ]),
    pick(machineFaults(frame, setup, node, pick)),
    pick(repairs(frame, setup)) ?? { type: 'crash', node },
  ];
  return pick(faults);
}

/** Returns a command for each row of the table that the cluster accepts. */
function machineFaults({ nodes, number }: Frame, setup: ClusterSetup, node: number, pick: Pick): readonly Command[] {
  const down = pick(nodes.filter(({ health }) => health !== 'up'));
  return Object.values(MACHINE_FAULTS)
    .filter((row) => down !== undefined || !needsDownNode(row))
    .map((row) => row.command(needsDownNode(row) ? down.id : node, pick(row.choices?.all ?? []), number))
    .filter(({ type }) => setup.algorithm === undefined || isFigure2Command(type));
}

function repairs({ nodes, links }: Frame, setup: ClusterSetup): readonly Command[] {
  return [
    ...nodes.flatMap((node) => machineFaultsOf(node, setup).flatMap(({ row }) => row.repair?.(node.id, setup) ?? [])),
    ...links.flatMap(({ from, to }, position) =>
      linkFaultsOf(links[position], setup).map((name) => LINK_FAULTS[name].repair({ from, to, both: true }, setup)),
    ),
  ];
}
