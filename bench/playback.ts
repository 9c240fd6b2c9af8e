/** Plays the built page at a fixed speed, and measures the CPU time of its main thread. */
import type { Browser, Page } from 'playwright';
import { SPEEDS } from '#ui/actions/time/speeds.ts';

export interface PlaybackCost {
  /** Milliseconds of main-thread CPU time for each animation frame: script, style, layout and paint. Waiting for a core does not count. */
  readonly cpu: number;
  /** The part of `cpu` that is script. */
  readonly script: number;
  /** Milliseconds of CPU time for each animation frame in all of the browser's processes, which includes rasterising and compositing. */
  readonly allCpu: number;
  /** Milliseconds from the start of the navigation, with an empty cache, to the first picture of the linked step. */
  readonly opening: number;
  /** In real time, so it depends on the machine and its load. */
  readonly framesPerSecond: number;
  /** For each second of playback: 60 animation frames, or a real second if the measurement is in real time. */
  readonly eventsPerSecond: number;
}

/** Where a measurement ends: at a step of the run, after seconds of 60 animation frames, or after real seconds. */
export type PlaybackEnd = { readonly step: number } | { readonly seconds: number } | { readonly realSeconds: number };

/** Milliseconds between the opening of a link and Play. The page may still be loading parts then, as it does for a user. */
const BEFORE_PLAY = 1_000;

/** Milliseconds after which a run that has not reached its last step counts as stuck. */
const PATIENCE = 120_000;

/** The name of the performance mark for the first picture of the linked step. */
const OPENED = 'bench-opened';

const FRAMES_PER_SECOND = 60;
const NO_LIMIT = Number.MAX_SAFE_INTEGER;

/** Opens a link, paused, at a constant `speed` in virtual microseconds a second. Automatic speed differs between scenarios and builds. */
export async function openAtSpeed(browser: Browser, url: string, speed: number, isRealTime = false): Promise<Page> {
  const position = SPEEDS.indexOf(speed);
  if (position < 0) throw new Error(`The speed control has no step of ${speed} microseconds a second.`);
  const page = await browser.newPage({ viewport: { width: 1_366, height: 768 }, locale: 'en-US' });
  if (!isRealTime) await page.addInitScript(fixTimeStep, 1_000 / FRAMES_PER_SECOND);
  await page.addInitScript(markOpening, OPENED);
  await page.goto(url);
  await page.waitForSelector('[data-settled="true"]');
  const opened = performance.now();
  // Builds before the time row's menus have these controls in sight.
  const menu = page.locator('[data-menu="speed"]');
  const hasMenu = (await menu.count()) > 0;
  if (hasMenu) await menu.click();
  const toConstant = page.getByTitle('Click for constant speed').or(page.getByRole('button', { name: 'Play at constant speed' }));
  if (await toConstant.isVisible()) await toConstant.dispatchEvent('click');
  const slider = page.getByRole('slider', { name: 'Speed', exact: true });
  await slider.fill(`${position}`);
  if (hasMenu) await menu.click();
  // Space must start playback, not press the focused control.
  await (hasMenu ? menu : slider).blur();
  await page.waitForTimeout(Math.max(0, BEFORE_PLAY - (performance.now() - opened)));
  return page;
}

/**
 * Runs in the page. Advances the timestamp of every animation frame by `millis`, however late the frame is. Otherwise a slow build
 * would play more events in each frame than a fast one. The clock follows real time until playback starts.
 */
function fixTimeStep(millis: number): void {
  const request = window.requestAnimationFrame.bind(window);
  const clock = { isFixed: false, real: 0, shown: 0 };
  const start = ({ code }: KeyboardEvent) => {
    if (code === 'Space') Object.assign(clock, { isFixed: true, shown: performance.now() });
  };
  window.addEventListener('keydown', start, { capture: true });
  window.requestAnimationFrame = (callback) =>
    request((real) => {
      if (real !== clock.real) clock.shown = clock.isFixed ? clock.shown + millis : real;
      clock.real = real;
      callback(clock.shown);
    });
}

/** Runs in the page. Sets the mark `name` after the first picture that has nodes and is past step 0. */
function markOpening(name: string): void {
  const observer = new MutationObserver(() => {
    if (document.querySelector('[data-frame]:not([data-frame="0"]) [data-node]') === null) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(() => performance.mark(name)));
  });
  observer.observe(document, { subtree: true, childList: true, attributeFilter: ['data-frame'] });
}

/** Returns the CPU seconds that each process of the browser has used, by its id. */
async function processTimes(page: Page): Promise<ReadonlyMap<number, number>> {
  const devtools = await page.context().browser()?.newBrowserCDPSession();
  const { processInfo = [] } = (await devtools?.send('SystemInfo.getProcessInfo')) ?? {};
  await devtools?.detach();
  return new Map(processInfo.map(({ id, cpuTime }) => [id, cpuTime]));
}

/** Starts playback and measures from the key press on, so the start of the workers is included. */
export async function measurePlayback(page: Page, end: PlaybackEnd): Promise<PlaybackCost> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const readMetrics = async () => {
    const { metrics } = await devtools.send('Performance.getMetrics');
    return new Map(metrics.map(({ name, value }) => [name, value]));
  };
  const start = Number(await page.locator('[data-frame]').first().getAttribute('data-frame'));
  const [before, processesBefore] = await Promise.all([readMetrics(), processTimes(page)]);
  await page.keyboard.press('Space');
  const { frames, events, seconds, step } = await page.evaluate(watch, {
    step: 'step' in end ? end.step : NO_LIMIT,
    frames: 'seconds' in end ? end.seconds * FRAMES_PER_SECOND : NO_LIMIT,
    millis: 'realSeconds' in end ? end.realSeconds * 1_000 : PATIENCE,
  });
  const [after, processesAfter] = await Promise.all([readMetrics(), processTimes(page)]);
  const allSeconds = [...processesAfter].reduce((sum, [id, seconds]) => sum + seconds - (processesBefore.get(id) ?? 0), 0);
  const expected = 'step' in end ? end.step : start + 1;
  if (step < expected) throw new Error(`Playback of ${page.url()} stopped at step ${step}, before step ${expected}.`);
  const millisPerFrame = (name: string) => (((after.get(name) ?? Number.NaN) - (before.get(name) ?? Number.NaN)) * 1_000) / frames;
  return {
    cpu: millisPerFrame('ThreadTime'),
    script: millisPerFrame('ScriptDuration'),
    allCpu: (allSeconds * 1_000) / frames,
    opening: await page.evaluate((name) => performance.getEntriesByName(name)[0]?.startTime ?? Number.NaN, OPENED),
    framesPerSecond: frames / seconds,
    eventsPerSecond: 'realSeconds' in end ? events / seconds : (events / frames) * FRAMES_PER_SECOND,
  };
}

interface Watched {
  readonly frames: number;
  readonly events: number;
  readonly seconds: number;
  readonly step: number;
}

/** Runs in the page. Counts animation frames until one of the limits is reached. */
function watch(limit: { readonly step: number; readonly frames: number; readonly millis: number }): Promise<Watched> {
  const root = document.querySelector('[data-frame]');
  const currentStep = () => Number(root?.getAttribute('data-frame'));
  const first = { step: currentStep(), time: performance.now() };
  let frames = 0;
  return new Promise((resolve) => {
    const count = () => {
      frames += 1;
      const [step, millis] = [currentStep(), performance.now() - first.time];
      if (step < limit.step && frames < limit.frames && millis < limit.millis) requestAnimationFrame(count);
      else resolve({ frames, events: step - first.step, seconds: millis / 1_000, step });
    };
    requestAnimationFrame(count);
  });
}
