/**
 * The other engines that the core journeys are walked through in: a stock Firefox (FLOTILLA_FIREFOX names it), and WebKitGTK by its
 * driver, on an X server without a display. `node scripts/testing/find-engines.mjs` tries to install what is missing, says one line for each
 * engine that cannot be had, and is never red.
 */
import { setPriority } from 'node:os';
import { resolve } from 'node:path';
import { onPath } from './find-browser.mjs';
import { installGroups, SYSTEM_PACKAGES } from './system-packages.mjs';

/** Path of a Firefox, or undefined. */
export function findFirefox() {
  return process.env.FLOTILLA_FIREFOX ?? onPath(['firefox-esr', 'firefox']);
}

/** Paths of WebKit's driver and of the X server it needs, or undefined. */
export function findWebKit() {
  const [driver, screen] = [onPath(['WebKitWebDriver']), onPath(['Xvfb'])];
  return driver === undefined || screen === undefined ? undefined : { driver, screen };
}

const ENGINES = [
  { name: 'Firefox', find: findFirefox, group: 'firefox' },
  { name: 'WebKit', find: findWebKit, group: 'webkit' },
];

function installMissing() {
  const missing = ENGINES.filter(({ find }) => find() === undefined);
  if (missing.length === 0) return;
  const mayInstall = process.getuid?.() === 0 && onPath(['apt-get']) !== undefined;
  const problems = mayInstall ? installGroups(missing.map(({ group }) => group)) : undefined;
  for (const { name, group } of missing) {
    const problem = mayInstall ? problems.get(group) : 'only root installs it here, by apt-get';
    if (problem !== undefined) console.log(`${name} is not here (${SYSTEM_PACKAGES[group].join(', ')}): ${problem}`);
  }
}

if (resolve(process.argv[1] ?? '') === import.meta.filename) {
  // Tests run meanwhile.
  setPriority(10);
  installMissing();
}
