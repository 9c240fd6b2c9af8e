/** The entry of the installed `flotilla` command. It is built to lib/cli.js. */
import './require-node.mjs';
import { fileURLToPath } from 'node:url';

// Not awaited: subcommands import shared code from this module's chunk, and would wait for its top-level await forever.
void import('./main.ts').then(({ main }) =>
  main({
    entry: import.meta.url,
    root: fileURLToPath(new URL('..', import.meta.url)),
    programName: (command) => `flotilla ${command}`,
  }),
);
