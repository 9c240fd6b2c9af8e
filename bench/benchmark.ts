/** The input and output types of a benchmark module, and shared measuring functions. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

export interface Context {
  /** The checkout in which the benchmark runs. */
  readonly root: string;
  /** The built page to measure. */
  readonly dist: string;
  /** Runs the smallest workload, only to show that the benchmark works. */
  readonly isSmoke: boolean;
  readonly soakMinutes: number;
  /** The number of random links, and the seed of the first. */
  readonly links: number;
  readonly firstLink: number;
}

export interface Figure {
  /** The same in every run: runs are matched by it. */
  readonly label: string;
  readonly value: number;
  readonly unit: string;
  /** The value breaks a bound, so the command fails. */
  readonly isFailure?: boolean;
}

export const figure = (label: string, value: number, unit = ''): Figure => ({ label, value, unit });

/** Returns the CPU time of this process in milliseconds. It includes garbage collection and compilation, but not waiting for a core. */
export function cpuMillis(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

export function collectGarbage(): void {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
}
