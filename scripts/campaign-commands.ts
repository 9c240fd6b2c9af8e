/** The arguments and help texts of the test campaigns that only a checkout has. */
import { type CommandSpec, JSON_OPTION } from '../src/cli/command.ts';

export const CRASH_POINTS = {
  name: 'crash-points',
  summary: 'Crashes a write-ahead log at every point of a workload, damages it at random, and checks each recovery.',
  forms: ['[options] [SEED [STEPS]]'],
  options: { json: JSON_OPTION },
  details: () => 'SEED defaults to 1. STEPS, the number of log operations, defaults to 800.',
  exitCodes: { 0: 'every recovery is correct', 1: 'data was lost, or damage was accepted' },
} as const satisfies CommandSpec;

export const ETCD_CHAOS = {
  name: 'etcd-chaos',
  summary: 'Runs clients of etcd clusters under random faults and checks calls, watches, locks and leases.',
  forms: ['[options] [EVENTS [SEED]]'],
  options: { json: JSON_OPTION },
  details: () => 'Runs one cluster per seed, from SEED (default: 1) on, until EVENTS events (default: 3000000) have happened.',
  exitCodes: { 0: 'every check passed', 1: 'a check failed' },
} as const satisfies CommandSpec;

export const REGIONS_CHAOS = {
  name: 'regions-chaos',
  summary: 'Runs regions that split, move and sleep under random faults, and checks their properties.',
  forms: ['[options] [EVENTS [SEED [STEP]]] [RULE…]'],
  options: { json: JSON_OPTION },
  details: () => `Runs the seeds SEED, SEED + STEP, … (defaults: 1 and 1) until EVENTS events (default: 1000000) have happened.
RULE, such as M49, is a rule to break. The last line is a JSON summary; --json adds the failing seeds to it.`,
  exitCodes: { 0: 'no run failed', 1: 'a run failed' },
} as const satisfies CommandSpec;
