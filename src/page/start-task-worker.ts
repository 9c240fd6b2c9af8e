/** Starts the worker of long tasks. Only this module names its file, because Vite bundles a worker again for each module that does. */
export function startTaskWorker(task: 'trial' | 'grading' | 'sandbox' | 'logs' | 'search'): Worker {
  return new Worker(new URL('../task-worker.ts', import.meta.url), { type: 'module', name: task });
}
