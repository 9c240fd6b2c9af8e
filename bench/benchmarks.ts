/** The list of benchmarks. Each is a module in this folder that exports `benchmark(context)`. */

export interface Benchmark {
  readonly name: string;
  readonly summary: string;
  /** `node`: the source in Node. `browser`: the source in Chromium. `page`: the built page. */
  readonly target: 'node' | 'browser' | 'page';
  /** The module's name, if it is not the benchmark's. */
  readonly module?: string;
  /** Takes minutes, so it runs only when it is named. */
  readonly isLong?: boolean;
}

export const BENCHMARKS: readonly Benchmark[] = [
  { name: 'core', target: 'node', summary: 'operations of the Raft core' },
  { name: 'sim-events', target: 'node', summary: 'simulated events per second' },
  { name: 'scale', target: 'node', summary: 'time and memory at ten times the run length and cluster size' },
  { name: 'outcome-step', target: 'node', summary: 'a step and a summary after 100,000 events, against 10,000' },
  { name: 'steady-writes', target: 'node', summary: 'time and memory of steady writes at ten times the run length' },
  { name: 'proof', target: 'node', summary: 'chaos, breadth-first search and the linearizability check' },
  { name: 'own-raft', target: 'node', summary: 'checking a user’s Raft: passing, finding planted bugs, and the sandbox' },
  { name: 'own-pass', target: 'node', summary: 'the elapsed time of a full pass of `flotilla own` on all cores', isLong: true },
  { name: 'open-link', target: 'node', summary: 'replaying a link' },
  { name: 'decision-round', target: 'node', summary: 'making a round of decisions against replaying a link' },
  { name: 'link-lengths', target: 'node', summary: 'lengths of links' },
  { name: 'links', target: 'node', summary: 'the costliest event in random links with extreme options' },
  { name: 'recovery', target: 'node', summary: 'recovering a WAL' },
  { name: 'etcd', target: 'node', summary: 'the etcd store, and a real etcd if one is installed' },
  { name: 'server-logs', target: 'node', summary: 'reading server logs' },
  { name: 'grading', target: 'node', summary: 'time and memory of grading 30 and 300 results' },
  { name: 'experiments', target: 'node', summary: 'an experiment against the library, at ten times the runs, and on two threads' },
  { name: 'ten-minutes', target: 'node', summary: 'memory of a session after ten minutes of playback' },
  { name: 'cores', target: 'node', summary: 'the speed-up of chaos on all cores', isLong: true },
  { name: 'wal', target: 'browser', summary: 'WAL appends to IndexedDB' },
  { name: 'page-bytes', target: 'page', summary: 'download sizes' },
  { name: 'interactive', target: 'page', summary: 'load times of a first visit' },
  { name: 'first-command', target: 'page', summary: 'latency of the first command and of later ones', module: 'first-act' },
  { name: 'latency', target: 'page', summary: 'opening a link, the step after a command, and the browser’s Back' },
  { name: 'chapter', target: 'page', summary: 'opening a chapter of the course, and its cost at rest' },
  { name: 'experiment-page', target: 'page', summary: 'the first curves and the whole lower half of Figure 16' },
  { name: 'seek', target: 'page', summary: 'seeking in a run of 100,000 events' },
  { name: 'space-time', target: 'page', summary: 'a step in the Space-time view' },
  { name: 'disk-view', target: 'page', summary: 'a step in the Disk view with 200 and 2,000 records' },
  { name: 'playback', target: 'page', summary: 'CPU time per animation frame', module: 'playback-figures' },
  { name: 'figures', target: 'page', summary: 'an article with one embedded run, and with ten (Linux only)', isLong: true },
  { name: 'logs-in-page', target: 'page', summary: 'the page reading 200 MB of logs (Linux only)', isLong: true },
  { name: 'database', target: 'page', summary: 'the page opening etcd snapshots of 100 MB and 1 GB (Linux only)', isLong: true },
  { name: 'soak', target: 'page', summary: 'memory of a page that stays open', isLong: true },
];
