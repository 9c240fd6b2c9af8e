/** The build of `npm start`. It runs only if an input has changed, shows its progress, and leaves the previews for chats until later. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Plugin } from 'vite';
import type { PageBuilder } from '../../src/cli/start.ts';
import type { Terminal } from '../../src/cli/terminal.ts';
import { buildIfChanged } from './last-build.ts';
import { PREVIEW_FILES_PLUGIN, PREVIEW_FOLDER } from './previews-plugin.ts';

const ROOT = resolve(import.meta.dirname, '../..');
/** Milliseconds between two counts. A terminal replaces the line, whereas a log keeps each one. */
const TERMINAL_INTERVAL = 250;
const LOG_INTERVAL = 10_000;

export const PAGE_BUILDER: PageBuilder = {
  buildPage: (terminal) => buildIfChanged(ROOT, process.env, () => buildWithoutPreviews(terminal)),
  addPreviews,
};

async function buildWithoutPreviews(terminal: Terminal): Promise<void> {
  terminal.say('Building Flotilla… Later starts skip this until a file changes.');
  const { build, loadConfigFromFile } = await import('vite');
  const loaded = await loadConfigFromFile({ command: 'build', mode: 'production' }, undefined, ROOT, 'error');
  const { plugins = [], ...config } = loaded?.config ?? {};
  const pagePlugins = plugins.filter((plugin) => Object(plugin).name !== PREVIEW_FILES_PLUGIN);
  await build({ ...config, configFile: false, root: ROOT, logLevel: 'error', plugins: [progress(terminal), ...pagePlugins] });
}

/** Prints a line for each step, and counts the modules and seconds during the first, which is by far the longest. */
function progress(terminal: Terminal): Plugin {
  let modules = 0;
  let timer: NodeJS.Timeout | undefined;
  const showCount = (): void => (terminal.progress ?? terminal.say)(`      ${modules} modules after ${Math.round(process.uptime())} s`);
  return {
    name: 'progress',
    buildStart() {
      terminal.say('  1/4 Compiling the source');
      timer = setInterval(showCount, terminal.progress === undefined ? LOG_INTERVAL : TERMINAL_INTERVAL).unref();
    },
    moduleParsed: () => void modules++,
    buildEnd: () => clearInterval(timer),
    renderStart: () => terminal.say('  2/4 Bundling the page'),
    generateBundle: { order: 'pre', handler: () => terminal.say('  3/4 Writing the manual') },
    writeBundle: () => terminal.say('  4/4 Preparing the offline copy'),
  };
}

/** Drawing the pictures would block the server, so another process does it. */
async function addPreviews(): Promise<void> {
  if (existsSync(join(ROOT, 'dist', PREVIEW_FOLDER))) return;
  const script = resolve(import.meta.dirname, 'write-previews.ts');
  const child = spawn(process.execPath, [script], { cwd: ROOT, stdio: ['ignore', 'ignore', 'inherit'] });
  process.once('exit', () => child.kill());
  const [code, signal] = await once(child, 'exit');
  // Ctrl-C reaches both processes.
  if (code !== 0 && signal !== 'SIGINT') throw new Error(`write-previews.ts ended with ${signal ?? `exit code ${code}`}`);
}
