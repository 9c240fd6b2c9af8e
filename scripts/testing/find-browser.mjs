/**
 * Finds the browser that the tests run in, and installs one where there is none.
 *
 * Order: FLOTILLA_CHROMIUM, Playwright's own download, a Chromium, Chrome or Edge on PATH or in its usual folder. The configurations of Vitest and
 * Playwright call `findBrowser` (never installs); the test command calls `ensureBrowser` before them.
 */
import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync, readSync, writeSync } from 'node:fs';
import { delimiter, join, resolve, win32 } from 'node:path';
import { isatty } from 'node:tty';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright';
import { installGroups } from './system-packages.mjs';

const NAMES = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'microsoft-edge'];

/**
 * Parts of a whole Chromium that no test looks at: the two lists under its address bar are pages of their own, made anew with every
 * window, and a renderer is kept warm for a next site. They cost as much as opening our page does (1.3 s of processor, 0.7 s without).
 */
const UNSEEN = ['WebUIOmniboxPopup', 'WebUIOmniboxAimPopup', 'SpareRendererForSitePerProcess'];

/** What Playwright switches off itself: of two such lists the browser reads the last one only. */
const OFF_IN_PLAYWRIGHT = [
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'DialMediaRouteProvider',
  'GlobalMediaControls',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'PaintHolding',
  'ThirdPartyStoragePartitioning',
  'BlockOriginHeaderModificationOnRedirect',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'Translate',
  'AutoDeElevate',
  'OptimizationHints',
  'NetworkTimeServiceQuerying',
  'AimEnabled',
  'msForceBrowserSignIn',
  'msEdgeUpdateLaunchServicesPreferredVersion',
];

/** For a browser without a screen that speaks to nobody but the page's own server. */
const LAUNCH_ARGS = [
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  without(),
];

function without(...features) {
  return `--disable-features=${[...OFF_IN_PLAYWRIGHT, ...UNSEEN, ...features].join(',')}`;
}

/**
 * For pages that live a few seconds: only code that is very hot is optimised, a tab keeps its compositor from one document
 * to the next, and no stand-in for a graphics card is started. Benchmarks run without these.
 */
const SHORT_LIVED_ARGS = [
  '--js-flags=--invocation-count-for-maglev=10000 --invocation-count-for-turbofan=60000',
  without('RenderDocument', 'ProactivelySwapBrowsingInstance'),
  '--disable-software-rasterizer',
  '--disable-gpu-compositing',
];

function isExecutable(file) {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** The first of these programs that is on PATH, or undefined. */
export function onPath(names) {
  const folders = (process.env.PATH ?? '').split(delimiter).filter((folder) => folder !== '');
  return names.flatMap((name) => folders.map((folder) => join(folder, name))).find(isExecutable);
}

/** Returns the usual paths of browsers on macOS and Windows, where they are not on PATH. */
export function usualPaths(platform = process.platform, env = process.env) {
  if (platform === 'darwin') {
    const apps = ['Google Chrome', 'Chromium', 'Microsoft Edge'].map((name) => `/Applications/${name}.app/Contents/MacOS/${name}`);
    return apps.flatMap((app) => [app, `${env.HOME}${app}`]);
  }
  if (platform !== 'win32') return [];
  const folders = [env.ProgramFiles, env['ProgramFiles(x86)'], env.LOCALAPPDATA].filter(Boolean);
  const programs = ['Google/Chrome/Application/chrome.exe', 'Chromium/Application/chrome.exe', 'Microsoft/Edge/Application/msedge.exe'];
  return programs.flatMap((program) => folders.map((folder) => win32.join(folder, program)));
}

/** Path of a browser, or undefined. Throws when FLOTILLA_CHROMIUM names no program. */
export function findBrowser() {
  const named = process.env.FLOTILLA_CHROMIUM;
  if (named) {
    if (isExecutable(named)) return named;
    throw new Error(`FLOTILLA_CHROMIUM is ${named}, which is no program: name a Chromium's executable, or unset it.`);
  }
  const own = chromium.executablePath();
  return own && existsSync(own) ? own : (onPath(NAMES) ?? usualPaths().find(isExecutable));
}

/** The launch options of Playwright; without a browser Playwright itself says what is missing. */
export function launchOptions() {
  const executablePath = findBrowser();
  return executablePath === undefined ? { args: LAUNCH_ARGS } : { executablePath, args: LAUNCH_ARGS };
}

/**
 * The same for journeys that need no window beside the first: the same Chromium without the parts that belong to windows, where it is installed, takes a seventh
 * less of the processor. Debian has it as a package of its own.
 */
export function windowlessOptions() {
  const shell = process.env.FLOTILLA_CHROMIUM ? undefined : onPath(['chromium-headless-shell']);
  return shell === undefined ? launchOptions() : { ...launchOptions(), executablePath: shell };
}

/** Either of the two, for journeys. */
export function shortLived(options) {
  return { ...options, args: [...options.args, ...SHORT_LIVED_ARGS] };
}

function run(command, args) {
  console.log(`$ ${command} ${args.join(' ')}`);
  return spawnSync(command, args, { stdio: 'inherit' }).status === 0;
}

const INSTALL_YOURSELF = 'Install Chromium, Chrome or Edge, or name one with FLOTILLA_CHROMIUM=/path/to/chromium.';

const canUseApt = () => process.getuid?.() === 0 && onPath(['apt-get']) !== undefined;

function installChromium() {
  if (canUseApt()) {
    const problem = installGroups(['chromium', 'headless-shell']).get('chromium');
    if (problem === undefined) return;
    console.log(problem);
  }
  run(process.execPath, [resolve(import.meta.dirname, '../../node_modules/playwright/cli.js'), 'install', 'chromium']);
}

/** Returns the user's answer, or undefined when nobody can be asked: in CI, or without a terminal. */
function askOnTerminal(question) {
  if (process.env.CI || !isatty(0) || !isatty(2)) return undefined;
  writeSync(2, question);
  const line = Buffer.alloc(256);
  return line.toString('utf8', 0, readSync(0, line));
}

/**
 * Returns the path of a browser. If there is none, announces the installation, asks for consent on a terminal, and installs Chromium.
 * Throws if `mayInstall` is false, the user declines, or the installation fails. The other options are for tests.
 */
export function ensureBrowser({
  mayInstall = true,
  find = findBrowser,
  say = console.error,
  ask = askOnTerminal,
  install = installChromium,
} = {}) {
  const found = find();
  if (found !== undefined) return found;
  if (!mayInstall) throw new Error(`The tests need a browser, and --no-install forbids installing one. ${INSTALL_YOURSELF}`);
  const download = "by downloading it into Playwright's cache";
  const method = canUseApt() ? `system-wide with apt-get or, if that fails, ${download}` : download;
  say(`The tests need a browser, and none was found. Chromium will be installed ${method}. To forbid this: npm test -- --no-install`);
  const answer = ask('Install Chromium? [y/N] ');
  if (answer !== undefined && !/^y(?:es)?$/i.test(answer.trim())) throw new Error(`No browser was installed. ${INSTALL_YOURSELF}`);
  install();
  const installed = find();
  if (installed === undefined) throw new Error(`Chromium could not be installed. ${INSTALL_YOURSELF}`);
  return installed;
}

/** Starts the browser once. Throws with advice if it fails, as a downloaded Chromium does without its system libraries. */
export async function tryBrowser() {
  const options = windowlessOptions();
  try {
    await (await chromium.launch(options)).close();
  } catch (error) {
    console.error(error.message);
    throw new Error(
      `${options.executablePath} does not start. On Linux, "npx playwright install-deps chromium" adds missing libraries. ${INSTALL_YOURSELF}`,
    );
  }
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  try {
    console.log(ensureBrowser());
  } catch (error) {
    console.error(error.message);
    process.exit(1);
  }
}
