/** In the journeys' own process nothing bundles: the presets and the course, which the bundler finds by their folders, are read here. */
import { readdirSync, readFileSync } from 'node:fs';
import modules from 'node:module';
import { isMainThread } from 'node:worker_threads';

/** Node's hook for what an address holds. */
export function load(url, context, next) {
  if (!/\/scenario\/(presets|course|decision)\/texts\.ts$/.test(url)) return next(url, context);
  const folder = new URL('.', url);
  const names = readdirSync(folder, { recursive: true })
    .filter((name) => name.endsWith('.raft'))
    .map((name) => name.replaceAll('\\', '/'));
  const texts = names.map((name) => [`./${name}`, readFileSync(new URL(name, folder), 'utf8')]);
  return { format: 'module', shortCircuit: true, source: `export const TEXTS = ${JSON.stringify(Object.fromEntries(texts))};` };
}

// Playwright reads TypeScript by the newer kind of hook where Node has it, which is asked before any of the older kind: those live in
// a thread of their own, which loads this very file.
if (modules.registerHooks) modules.registerHooks({ load });
else if (isMainThread) modules.register(import.meta.url);
