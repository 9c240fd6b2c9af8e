/** Clients type at the members of an etcd cluster while machines crash and the network comes apart; then all is well for a while. */
import type { Operation } from '#proof';
import { type NodeId, Random } from '#raft';
import { type Command, DEFAULT_SETUP, LocalRun, leaderOf } from '#sim';
import { PROGRAM } from '../program.ts';
import { Clients, LEASED, LOCK } from './clients.testkit.ts';

const SETUP = { ...DEFAULT_SETUP, voters: 3, electionTick: 1_000, heartbeatTick: 100, preVote: true, checkQuorum: true, etcd: true };
/** Virtual microseconds. */
const SECOND = 1_000_000;
const STORM = 20 * SECOND;
/** Everybody hears of everything, and every lease ends: it takes at most so long. */
const CALM = { least: 2 * SECOND, most: 15 * SECOND } as const;
const KEYS = ['x', 'y'] as const;

/** Seconds of a lease that nobody renews; the shortest that there is. */
const TTL = 2;

function commandOf(node: NodeId, op: Operation['op']): Command {
  if (op.type === 'get') return { type: 'run', node, line: `etcdctl get ${op.key}` };
  if (op.type === 'put') return { type: 'run', node, line: `etcdctl put ${op.key} ${op.value} --prev-kv` };
  if (op.type !== 'cas') throw new Error('clients here delete nothing');
  return { type: 'run', node, line: `etcdctl txn\n< value("${op.key}") = "${op.expect}"\n<\n< put ${op.key} ${op.value}\n<\n<` };
}

/** The same for the same seed, on every machine. */
export function storm(seed: number): Clients {
  const clients = new Clients(new LocalRun(SETUP, seed, { forgets: true, program: PROGRAM }));
  const { run } = clients;
  const chance = new Random(seed);
  const nodes = () => run.head.nodes;
  let value = 0;
  const draw = (): Operation['op'] => {
    const key = KEYS[chance.below(KEYS.length)] ?? 'x';
    value += 1;
    const known = nodes()[0]?.pairs.get(key);
    const kind = chance.below(5);
    if (kind < 2) return { type: 'get', key };
    return kind < 4 || known === undefined
      ? { type: 'put', key, value: `${value}` }
      : { type: 'cas', key, expect: known, value: `${value}` };
  };
  const trouble = (): Command => {
    const node = 1 + chance.below(3);
    const view = nodes()[node - 1];
    if (view?.health !== 'up') return { type: 'restart', node };
    if (view.paused) return { type: 'resume', node };
    const to = 1 + (node % 3);
    const kinds: readonly Command[] = [
      { type: 'crash', node },
      { type: 'pause', node },
      { type: 'cut', from: node, to, both: true },
      { type: 'cut', from: to, to: node, both: false },
      { type: 'heal-all' },
      { type: 'heal-all' },
    ];
    return kinds[chance.below(kinds.length)] ?? { type: 'heal-all' };
  };
  /** Locks are asked for, held and given back; leases are granted and left alone. */
  const lease = (node: NodeId): void => {
    const [holder] = clients.busy('lock', node);
    if (holder !== undefined) clients.act({ type: 'interrupt', node, job: holder.job });
    else if (chance.below(3) > 0) clients.act({ type: 'run', node, line: `etcdctl lock ${LOCK} --ttl=${TTL}` }, { type: 'lock' });
    else {
      const granted = `$(etcdctl lease grant ${TTL} | sed 's/lease \\(.*\\) granted.*/\\1/')`;
      const line = `L=${granted}; etcdctl put ${LEASED}${value} 1 --lease=$L`;
      clients.act({ type: 'run', node, line }, { type: 'lease' });
    }
  };
  while ((leaderOf(run.head) === undefined || run.head.time < 2 * SECOND) && clients.step());
  for (let next = run.head.time; run.head.time < STORM && clients.step();) {
    if (run.head.time < next) continue;
    next = run.head.time + 10_000 + chance.below(300_000);
    const node = 1 + chance.below(3);
    if (chance.below(8) === 0) clients.act(trouble());
    else if (nodes()[node - 1]?.health === 'up') {
      if (clients.busy('watch', node).length === 0 && chance.below(3) === 0)
        clients.act({ type: 'run', node, line: 'etcdctl watch x --rev=2' }, { type: 'watch' });
      if (chance.below(4) === 0) lease(node);
      const op = draw();
      clients.act(commandOf(node, op), { type: 'call', op });
    }
  }
  clients.act({ type: 'heal-all' });
  for (const { id, health, paused } of nodes()) {
    if (health !== 'up') clients.act({ type: 'restart', node: id });
    if (paused) clients.act({ type: 'resume', node: id });
  }
  for (const { node, job } of clients.busy('lock')) clients.act({ type: 'interrupt', node, job });
  const began = run.head.time;
  const isCalm = () => {
    const [first] = nodes();
    return nodes().every(({ server }) => server?.leases.length === 0 && server.revision === first?.server?.revision);
  };
  while (run.head.time < began + (isCalm() ? CALM.least : CALM.most) && clients.step());
  return clients;
}
