/** Vitest keeps the import times of all files that a process has run. Without the earlier ones, the longest import is this file's own. */
const worker: { readonly moduleExecutionInfo?: Map<string, unknown> } | undefined = Reflect.get(globalThis, '__vitest_worker__');
worker?.moduleExecutionInfo?.clear();
