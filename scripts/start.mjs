/** `npm start`: builds the page if it has changed, then serves it as the installed `flotilla` command does. */
import { resolve } from 'node:path';
import { runnerImport } from 'vite';

const root = resolve(import.meta.dirname, '..');

// Otherwise runnerImport sets it to "development", and the build would bundle React's development version.
process.env.NODE_ENV ??= 'production';
const load = async (path) => (await runnerImport(resolve(root, path), { configFile: false, root })).module;
const [{ startCommand }, { PAGE_BUILDER }] = await Promise.all([load('src/cli/start.ts'), load('scripts/build/start-build.ts')]);

process.exitCode = await startCommand(process.argv.slice(2), root, PAGE_BUILDER);
