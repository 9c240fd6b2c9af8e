/** Describes the machine, so that the times of two test runs can be compared. */
import { availableParallelism, cpus } from 'node:os';

/** Allocates, sorts and serializes. It uses no project code; changing it makes runs incomparable. */
function timeWorkload() {
  const began = performance.now();
  for (let round = 0; round < 10; round++) {
    const items = Array.from({ length: 20_000 }, (_, index) => ({ key: (index * 7_919) % 10_007 }));
    JSON.parse(JSON.stringify(items.sort((a, b) => a.key - b.key)));
  }
  return Math.round(performance.now() - began);
}

/** `workload` is the time of the fixed workload in milliseconds. */
export function measureMachine() {
  const processor = cpus()[0]?.model.trim() || 'Unknown processor';
  const workload = Math.min(timeWorkload(), timeWorkload(), timeWorkload());
  const description = `${processor}, ${availableParallelism()} cores, Node ${process.version}; fixed workload: ${workload} ms`;
  return { workload, description };
}
