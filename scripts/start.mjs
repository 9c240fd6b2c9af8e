/** `npm start`: builds the page, then serves it as the installed `flotilla` command does. */
import { resolve } from 'node:path';
import { build, runnerImport } from 'vite';

const root = resolve(import.meta.dirname, '..');

// Otherwise runnerImport sets it to "development", and the build would bundle React's development version.
process.env.NODE_ENV ??= 'production';
const { module } = await runnerImport(resolve(root, 'src/cli/start.ts'), { configFile: false, root });

process.exitCode = await module.startCommand(process.argv.slice(2), root, () => build({ root, logLevel: 'error' }));
