/**
 * npm's `prepare` step: builds what the package ships, which is the page in dist/ and the command and library in lib/.
 * With FLOTILLA_KEEP_DIST set, the existing dist/ is used. Messages go to standard error, because scripts read the output of `npm pack`.
 */
import '../../src/cli/require-node.mjs';
import { chmodSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { writeDeclarations } from './declarations.mjs';

const root = resolve(import.meta.dirname, '../..');
const LIBRARIES = ['raft', 'sim', 'scenario'];

// npm also runs `prepare` after installing this project's own dependencies, where no build is wanted.
const { npm_command: command = '', npm_config_local_prefix: project = '/', npm_config_global: global } = process.env;
if (/^(ci|install)/.test(command) && resolve(project) === root && global !== 'true') process.exit(0);

const { build } = await import('vite');
const { changedClasses } = await import('./changed-classes.ts');
const { thirdParty } = await import('./third-party.ts');
process.env.NODE_ENV = 'production';

if (!process.env.FLOTILLA_KEEP_DIST) {
  console.error('Building the page…');
  await build({ root, logLevel: 'error' });
}

console.error('Building the command and the library…');
await build({
  configFile: false,
  root,
  logLevel: 'error',
  publicDir: false,
  plugins: [changedClasses(), thirdParty().main],
  // Everything is bundled, so the package has no dependencies.
  ssr: { noExternal: true },
  build: {
    ssr: true,
    ssrEmitAssets: true,
    outDir: 'lib',
    target: 'node26',
    // Stack traces keep their names and lines.
    minify: false,
    sourcemap: 'hidden',
    rolldownOptions: {
      input: {
        cli: join(root, 'src/cli/bin.ts'),
        ...Object.fromEntries(LIBRARIES.map((name) => [name, join(root, `src/library/${name}.ts`)])),
      },
      // Without Node's own helpers, so that the library also works in a browser bundle.
      platform: 'neutral',
      treeshake: { moduleSideEffects: [{ test: /\/src\/(raft|wal|node|sim|scenario|proof|view)\//, sideEffects: false }] },
      output: {
        // The type declarations carry the documentation.
        comments: { jsdoc: false },
        entryFileNames: '[name].js',
        chunkFileNames: 'chunks/[name]-[hash].js',
        postBanner: ({ name, isEntry }) => (isEntry && name === 'cli' ? '#!/usr/bin/env node' : ''),
      },
    },
  },
});
chmodSync(join(root, 'lib/cli.js'), 0o755);
writeDeclarations(
  root,
  LIBRARIES.map((name) => `library/${name}.ts`),
  join(root, 'lib/types'),
);
