/**
 * The common entry of workers that need the simulator. The worker's name selects its module: `search` loads `search-worker.ts`.
 * Each entry is bundled separately, so an entry for each would put another copy of the simulator and the etcd server into the site.
 */
const MODULES = import.meta.glob(['./search-worker.ts', './features/**/{trial,grading,logs,sandbox}-worker.ts']);

async function start(): Promise<void> {
  const [, load] = Object.entries(MODULES).find(([path]) => path.endsWith(`/${self.name}-worker.ts`)) ?? [];
  if (load === undefined) throw new Error(`There is no worker "${self.name}".`);
  // Messages can arrive before the module has added its listener.
  const early: unknown[] = [];
  const keep = ({ data }: MessageEvent): void => void early.push(data);
  addEventListener('message', keep);
  await load();
  removeEventListener('message', keep);
  for (const data of early) dispatchEvent(new MessageEvent('message', { data }));
}

// A rejected promise would not reach the page.
start().catch((error) => reportError(error));
