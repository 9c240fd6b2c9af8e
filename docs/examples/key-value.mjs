// @ts-check
/** A three-node key-value store on RawNode. It elects a leader, replicates writes, and survives the loss of that leader. */
import { decodeConfChange, MemoryStorage, NO_LIMIT, Random, RawNode } from 'flotilla/raft';

const IDS = [1, 2, 3];

/** @type {import('flotilla/raft').Message[]} Messages in flight. A real program would use sockets. */
const network = [];

class Server {
  /** @type {Map<string, string>} The state machine. */
  store = new Map();
  storage = new MemoryStorage();

  /** @param {number} id */
  constructor(id) {
    const random = new Random(id);
    this.node = new RawNode({
      id,
      storage: this.storage,
      electionTick: 10,
      heartbeatTick: 1,
      maxSizePerMsg: NO_LIMIT,
      maxInflightMsgs: 256,
      random: (n) => random.below(n),
      report: () => {},
    });
    this.node.bootstrap(IDS.map((peer) => ({ id: peer, context: undefined })));
  }

  /** The Ready loop: save, then send, then apply, then advance. This store never compacts its log, so it gets no snapshots. */
  handleReady() {
    while (this.node.hasReady()) {
      const ready = this.node.ready();
      this.storage.append(ready.entries);
      if (ready.hardState !== undefined) this.storage.setHardState(ready.hardState);
      network.push(...ready.messages);
      for (const entry of ready.committedEntries) this.apply(entry);
      this.node.advance();
    }
  }

  /** @param {import('flotilla/raft').Entry} entry */
  apply(entry) {
    if (entry.type !== 'EntryNormal') {
      const change = decodeConfChange(entry);
      if (change !== undefined) this.node.applyConfChange(change);
    } else if (entry.data?.length) {
      // Entries without data are the no-ops of new leaders.
      const { key, value } = JSON.parse(new TextDecoder().decode(entry.data));
      this.store.set(key, value);
    }
  }
}

const servers = new Map(IDS.map((id) => [id, new Server(id)]));

/** Ticks every server and delivers messages until `find` returns a result. @template T @param {() => T | undefined | false} find */
function runUntil(find) {
  for (let tick = 0; tick < 1000; tick++) {
    const found = find();
    if (found) return found;
    for (const server of servers.values()) server.node.tick();
    for (const message of network.splice(0)) servers.get(message.to)?.node.step(message);
    for (const server of servers.values()) server.handleReady();
  }
  throw new Error('No result after 1000 ticks.');
}

/** Writes through the leader, waits until every running server has applied the write, and returns the leader's id. @param {string} key @param {string} value */
function put(key, value) {
  const { node } = runUntil(() => [...servers.values()].find((server) => server.node.state === 'StateLeader'));
  const result = node.propose(new TextEncoder().encode(JSON.stringify({ key, value })));
  if (!result.ok) throw new Error(result.reason);
  runUntil(() => [...servers.values()].every((server) => server.store.get(key) === value));
  return node.id;
}

const leader = put('x', '1');
servers.delete(leader);
put('y', '2');
for (const [id, { store }] of servers) console.log(`node ${id}: ${JSON.stringify(Object.fromEntries(store))}`);
