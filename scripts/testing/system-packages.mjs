/**
 * The one list of the system packages that the tests need, by their names in Debian 12 and Ubuntu 24.04.
 * `node scripts/testing/system-packages.mjs GROUP…` installs groups of them, as root. It works before `npm ci`.
 */
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';

export const SYSTEM_PACKAGES = {
  /** For the comparisons with real servers. */
  etcd: ['etcd-server', 'etcd-client', 'openssl'],
  /** An X server with a window manager, for full screen. */
  desktop: ['xvfb', 'openbox', 'xdotool'],
  /** A second renderer for exported SVG files, with the page's fonts. */
  svg: ['librsvg2-bin', 'fonts-inter', 'fonts-jetbrains-mono'],
  webkit: ['webkit2gtk-driver', 'xvfb', 'xdotool'],
  // Only Debian has the following browsers as packages.
  firefox: ['firefox-esr'],
  chromium: ['chromium'],
  /** A lighter Chromium, which the tests prefer. */
  'headless-shell': ['chromium-headless-shell'],
};

/** Milliseconds for each call of apt-get. */
const TIMEOUT = 600_000;

/** Returns what went wrong in one line, or undefined. */
function apt(...args) {
  // Without systemd, RUNLEVEL=1 keeps etcd from starting as a service.
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive', RUNLEVEL: '1' };
  const { status, stderr, error } = spawnSync('apt-get', args, { encoding: 'utf8', env, timeout: TIMEOUT });
  if (status === 0) return undefined;
  const complaint = (stderr ?? '').split('\n').findLast((line) => line.startsWith('E: '));
  return complaint ?? error?.message ?? `apt-get ended with ${status}`;
}

/** Installs each group by itself, so that a missing package fails only its own group. Returns the problem of each group that failed. */
export function installGroups(groups) {
  // A partly failed update may still leave a usable package list, so only the installation's result counts.
  apt('update');
  const results = groups.map((group) => [group, apt('install', '-y', '--no-install-recommends', ...SYSTEM_PACKAGES[group])]);
  return new Map(results.filter(([, problem]) => problem !== undefined));
}

function main(groups) {
  if (groups.length === 0 || groups.some((group) => !Object.hasOwn(SYSTEM_PACKAGES, group))) {
    console.error(`Name one or more of these groups: ${Object.keys(SYSTEM_PACKAGES).join(', ')}.`);
    return 2;
  }
  const problems = installGroups(groups);
  for (const [group, problem] of problems) console.error(`The packages for ${group} were not installed: ${problem}`);
  return problems.size === 0 ? 0 : 1;
}

if (resolve(process.argv[1] ?? '') === import.meta.filename) process.exitCode = main(process.argv.slice(2));
