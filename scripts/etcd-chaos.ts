/**
 * Clients of etcd clusters in bad weather, for so many events:
 *
 *     npm run etcd-chaos -- [events] [seed]
 */
import { storm } from '../src/features/etcd/core/chaos/storm.ts';
import { complaintsAbout, watched } from '../src/features/etcd/core/chaos/verdict.ts';

const wanted = Number(process.argv[2] ?? 3_000_000);
const first = Number(process.argv[3] ?? 1);

const began = performance.now();
let [events, calls, told, locked, leases, wrong] = [0, 0, 0, 0, 0, 0];
let seed = first;
for (; events < wanted; seed += 1) {
  const clients = storm(seed);
  events += clients.run.head.number;
  calls += clients.history.filter(({ ended }) => Number.isFinite(ended)).length;
  told += watched(clients).length;
  locked += clients.locked;
  leases += clients.leases;
  for (const complaint of complaintsAbout(clients)) {
    wrong += 1;
    console.log(`seed ${seed}: ${complaint}`);
  }
}
const seconds = Math.round((performance.now() - began) / 1_000);
console.log(`${seed - first} clusters, seeds ${first} to ${seed - 1}, ${events} events, ${seconds} s`);
console.log(`${calls} calls answered, ${told} writes watched, ${locked} locks given, ${leases} leases ended, ${wrong} wrong`);
process.exitCode = wrong === 0 ? 0 : 1;
