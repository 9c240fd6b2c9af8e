/** Prepares what is measured: the page of this checkout, and the checkout of another commit. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

/** Benchmark code that the tests share, and that is therefore outside bench/. */
const BENCHMARK_HELPERS = ['src/free-port.testkit.ts', 'src/features/etcd/core/real/etcd-process.testkit.ts'];

export function isBuilt(dist: string): boolean {
  return existsSync(join(dist, 'index.html')) && existsSync(join(dist, 'assets'));
}

/** Returns the hash of a commit, or undefined if the repository has none of that name. */
export function resolveCommit(root: string, name: string): string | undefined {
  const result = spawnSync('git', ['rev-parse', '--verify', '--end-of-options', `${name}^{commit}`], { cwd: root, encoding: 'utf8' });
  return result.status === 0 ? result.stdout.trim() : undefined;
}

/** Writes a commit into an empty folder, with its own dependencies and with the benchmarks of `root`, so that both sides run the same workloads. */
export function checkOut(root: string, commit: string, folder: string): void {
  const archive = execFileSync('git', ['archive', commit], { cwd: root, maxBuffer: 2 ** 30 });
  execFileSync('tar', ['-xf', '-'], { cwd: folder, input: archive, stdio: 'pipe' });
  rmSync(join(folder, 'bench'), { recursive: true, force: true });
  cpSync(join(root, 'bench'), join(folder, 'bench'), { recursive: true });
  for (const path of BENCHMARK_HELPERS) cpSync(join(root, path), join(folder, path));
  // Vite sets NODE_ENV to production while it bundles this command, and npm would then omit the build tools without --include=dev.
  const lockOf = (checkout: string): string => readFileSync(join(checkout, 'package-lock.json'), 'utf8');
  if (lockOf(root) === lockOf(folder)) symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction');
  else execFileSync('npm', ['ci', '--include=dev', '--ignore-scripts'], { cwd: folder, stdio: 'pipe' });
}

/** Builds the page into `dist`, unless the build there is newer than all of its sources. */
export function buildPage(root: string): void {
  const below = (folder: string): string[] => readdirSync(join(root, folder), { recursive: true }).map((name) => `${folder}/${name}`);
  const changedAt = (path: string): number => statSync(join(root, path)).mtimeMs;
  const sources = ['index.html', 'vite.config.ts', 'package-lock.json', ...['src', 'public', 'scripts/build'].flatMap(below)];
  if (isBuilt(join(root, 'dist')) && Math.max(...sources.map(changedAt)) < changedAt('dist/index.html')) return;
  console.log(`Building the page in ${root}`);
  const env = { ...process.env, NODE_ENV: 'production' };
  execFileSync(process.execPath, ['node_modules/vite/bin/vite.js', 'build'], { cwd: root, env, stdio: 'pipe' });
}
