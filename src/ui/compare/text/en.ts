/** English: what sets a run apart from the other, as a phrase that can stand in a sentence. */
import { capitalized, listed, plural } from '#common';
import type { VirtualTime } from '#sim';
import { duration, lowered } from '#view/text';

const withOrWithout = (thing: string): { on: string; off: string } => ({ on: `with ${thing}`, off: `without ${thing}` });

export const CONDITIONS_EN = {
  switches: {
    preVote: withOrWithout('PreVote'),
    checkQuorum: withOrWithout('CheckQuorum'),
    leaderStickiness: withOrWithout('leader stickiness'),
    leaseReads: { on: 'with lease reads', off: 'with ReadIndex' },
    asyncStorageWrites: { on: 'with asynchronous disk writes', off: 'with synchronous disk writes' },
    disableProposalForwarding: { on: 'without forwarding', off: 'with forwarding' },
    stepDownOnRemoval: withOrWithout('a step-down on removal'),
    reorder: withOrWithout('reordering'),
    algorithm: { on: 'with the paper’s algorithm', off: 'with etcd’s algorithm' },
    membership: { on: 'with the paper’s membership changes', off: 'with etcd’s membership changes' },
    randomTimeouts: withOrWithout('random timeouts'),
    batches: withOrWithout('batching'),
    retries: withOrWithout('retries'),
  },
  voters: (count: number): string => `with ${plural(count, 'node')}`,
  learners: (count: number): string => (count === 0 ? 'without learners' : `with ${plural(count, 'learner')}`),
  electionTimeout: (micros: VirtualTime): string => `with an election timeout of ${duration(micros)}`,
  heartbeat: (micros: VirtualTime): string => `with a heartbeat every ${duration(micros)}`,
  latency: (micros: VirtualTime): string => `with a latency of ${duration(micros)}`,
  jitter: (micros: VirtualTime): string => (micros === 0 ? 'without jitter' : `with ${duration(micros)} of jitter`),
  sites: (counts: readonly number[]): string => (counts.length === 0 ? 'with one site' : `with sites of ${counts.join(' + ')} nodes`),
  roundTrips: (least: VirtualTime, most: VirtualTime): string =>
    `with round trips of ${least === most ? '' : `${duration(least)} to `}${duration(most)}`,
  flushLatency: (micros: VirtualTime): string => `with disk writes of ${duration(micros)}`,
  loss: (percent: number): string => (percent === 0 ? 'without message loss' : `with ${percent}% message loss`),
  duplicate: (percent: number): string => (percent === 0 ? 'without duplicates' : `with ${percent}% duplicates`),
  inflight: (count: number): string => `with a window of ${plural(count, 'request')}`,
  keptEntries: (count: number): string => `with ${count === 1 ? '1 entry' : `${count || 'no'} entries`} kept by compaction`,
  snapshotEvery: (count: number): string =>
    count === 0 ? 'without automatic snapshots' : `with a snapshot ${count === 1 ? 'after each entry' : `every ${count} entries`}`,
  callTimeout: (micros: VirtualTime): string => `with a client timeout of ${duration(micros)}`,
  option: (name: string, value: string): string => `with ${name} set to ${value}`,
  noOp: withOrWithout('a no-op'),
  with: (command: string): string => `with “${command}”`,
  without: (command: string): string => `without “${command}”`,
  branch: (command: string): string => `with “${command}”`,
  branchWithout: (command: string): string => `without “${command}”`,
  branchFirst: (command: string): string => `with “${command}” first`,
  branchAt: (command: string, time: VirtualTime): string => `with “${command}” at ${duration(time)}`,
  plainBranch: 'without further commands',
  raft: 'with correct Raft',
  changedRule: 'with the changed rule',
  namedRule: (rule: string): string => `with the rule “${rule}”`,
  all: (conditions: readonly string[]): string =>
    listed(
      conditions.map((each, at) => (at > 0 && conditions.every((one) => one.startsWith('with ')) ? each.slice('with '.length) : each)),
    ),
  stated: (condition: string, sentence: string): string => `${capitalized(condition)}, ${lowered(sentence)}`,
  bothRuns: (first: string, second: string): string => `The cluster runs twice: once ${first}, and once ${second}.`,
  omitted: (command: string): string => `The second run leaves out “${command}”.`,
  inRun: (isSecond: boolean, sentence: string): string => `In the ${isSecond ? 'second' : 'first'} run, ${lowered(sentence)}`,
  lessonTitle: (condition: string): string => `What changes ${condition}?`,
};
