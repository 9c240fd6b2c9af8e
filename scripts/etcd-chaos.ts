/** `npm run etcd-chaos`: clients of etcd clusters under random faults. */
import { atMost, runCommand, wholeNumber } from '../src/cli/command.ts';
import { processTerminal } from '../src/cli/terminal.ts';
import { storm } from '../src/features/etcd/core/chaos/storm.testkit.ts';
import { complaintsAbout, watched } from '../src/features/etcd/core/chaos/verdict.testkit.ts';
import { ETCD_CHAOS } from './campaign-commands.ts';

const terminal = processTerminal();
process.exitCode = await runCommand(ETCD_CHAOS, process.argv.slice(2), terminal, ({ values, positionals }) => {
  atMost(2, positionals);
  const wanted = wholeNumber(positionals[0] ?? '3000000', 'EVENTS', 1);
  const first = wholeNumber(positionals[1] ?? '1', 'SEED', 0);
  const say = values.json ? () => {} : terminal.say;

  const began = performance.now();
  const failures: { readonly seed: number; readonly message: string }[] = [];
  let [events, calls, writes, locks, leases] = [0, 0, 0, 0, 0];
  let seed = first;
  for (; events < wanted; seed += 1) {
    terminal.progress?.(`${events} of ${wanted} events`);
    const clients = storm(seed);
    events += clients.run.head.number;
    calls += clients.history.filter(({ ended }) => Number.isFinite(ended)).length;
    writes += watched(clients).length;
    locks += clients.locked;
    leases += clients.leases;
    for (const message of complaintsAbout(clients)) {
      failures.push({ seed, message });
      say(`seed ${seed}: ${message}`);
    }
  }
  const seconds = Math.round((performance.now() - began) / 1_000);
  say(`${seed - first} clusters, seeds ${first} to ${seed - 1}, ${events} events, ${seconds} s`);
  say(`${calls} calls answered, ${writes} writes watched, ${locks} locks given, ${leases} leases ended, ${failures.length} wrong`);
  if (values.json) terminal.say(JSON.stringify({ clusters: seed - first, events, seconds, calls, writes, locks, leases, failures }));
  return failures.length === 0 ? 0 : 1;
});
