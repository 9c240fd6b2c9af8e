/** Measures the elapsed time in which `flotilla own` passes a correct program. It imports nothing from `src`, so it can measure any commit. */
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import { type Context, type Figure, figure } from './benchmark.ts';

export async function benchmark({ root, isSmoke }: Context): Promise<readonly Figure[]> {
  // Inside node_modules, so that the bundle finds the packages that it imports.
  const outDir = mkdtempSync(join(root, 'node_modules', '.cache', 'flotilla-own-'));
  try {
    const rolldownOptions = { output: { entryFileNames: 'cli.mjs', codeSplitting: false } };
    const ssr = join(root, 'scripts/cli.ts');
    await build({ configFile: false, root, logLevel: 'silent', publicDir: false, build: { ssr, outDir, rolldownOptions } });
    const program = join(outDir, 'raft.js');
    copyFileSync(join(root, 'src/features/own-raft/programs/reference.txt'), program);
    const began = performance.now();
    execFileSync(process.execPath, [join(outDir, 'cli.mjs'), 'own', program, ...(isSmoke ? ['--runs', '1'] : [])], { cwd: root });
    return [figure('a full pass of the reference program: elapsed time', performance.now() - began, 'ms')];
  } finally {
    rmSync(outDir, { recursive: true, force: true });
  }
}
