/** `npm start`: builds the page if it has changed, then serves it as the installed `flotilla` command does. */
import '../src/cli/require-node.mjs';
import { resolve } from 'node:path';

// Otherwise the previews' runnerImport sets it to "development", and the build would bundle React's development version.
process.env.NODE_ENV ??= 'production';
const [{ startCommand }, { PAGE_BUILDER }] = await Promise.all([import('../src/cli/start.ts'), import('./build/start-build.ts')]);

process.exitCode = await startCommand(process.argv.slice(2), resolve(import.meta.dirname, '..'), PAGE_BUILDER);
