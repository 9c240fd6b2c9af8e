/** A screen in WebKitGTK's MiniBrowser, driven by WebKitWebDriver on an X server without a display. */

import { execFileSync } from 'node:child_process';
import { Builder, Capabilities, error, Key, type WebDriver, type WebElement } from 'selenium-webdriver';
import { freePort } from '../../src/free-port.testkit.ts';
import { startXServer, tied } from '../support/x-server.ts';
import type { Role, Screen } from './engines.ts';
import {
  BREACH,
  breachesOfThisPage,
  CANDIDATES,
  candidatesOfThisPage,
  marksOfThisPage,
  noteBreaches,
  placesInThisPage,
} from './in-page.ts';

/** Milliseconds that the driver has to answer for the first time. */
const TIME_TO_START = 10_000;
/** The height of the browser's toolbar in pixels. */
const TOOLBAR = 38;

export async function openWebKit(driverProgram: string, screenProgram: string): Promise<Screen> {
  const screen = await startXServer(screenProgram, '2560x1500');
  const port = await freePort();
  // Not the Wayland session of a person who runs this.
  const server = tied(driverProgram, [`--port=${port}`], { DISPLAY: screen.display, GDK_BACKEND: 'x11' });
  const close = async () => {
    await Promise.all([server.end(), screen.end()]);
  };
  try {
    const driver = await session(`http://127.0.0.1:${port}`);
    return {
      ...screenOf(driver, screen.display),
      close: async () => {
        await driver.quit().finally(close);
      },
    };
  } catch (error) {
    await close();
    throw error;
  }
}

/** A page as large as in the other journeys. */
async function session(url: string): Promise<WebDriver> {
  await answering(`${url}/status`);
  const capabilities = new Capabilities({ browserName: 'MiniBrowser' });
  const driver = await new Builder().disableEnvironmentOverrides().usingServer(url).withCapabilities(capabilities).build();
  await driver.manage().setTimeouts({ script: 240_000 });
  await driver
    .manage()
    .window()
    .setRect({ x: 0, y: 0, width: 1280, height: 800 + TOOLBAR });
  return driver;
}

async function answering(url: string): Promise<void> {
  const end = Date.now() + TIME_TO_START;
  for (;;) {
    try {
      await fetch(url);
      return;
    } catch (error) {
      if (Date.now() > end) throw error;
    }
  }
}

/** A control that was drawn anew between two questions about it, or that something passes over. */
const PASSING = [error.StaleElementReferenceError, error.ElementClickInterceptedError, error.ElementNotInteractableError];

/** Again until it is done: the driver, unlike Playwright, does not. */
async function surely<T>(act: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await act();
    } catch (problem) {
      if (!PASSING.some((passing) => problem instanceof passing)) throw problem;
    }
  }
}

function screenOf(driver: WebDriver, display: string): Omit<Screen, 'close'> {
  const breaches: string[] = [];
  const breachesSoFar = async () => {
    breaches.push(...(await driver.executeScript<string[]>(breachesOfThisPage, BREACH)));
    return breaches;
  };
  /** The page tells who may be meant; which role and name that has is for the engine to say. */
  const control = async (role: Role, name: RegExp): Promise<WebElement | undefined> => {
    const candidates = await driver.executeScript<WebElement[]>(candidatesOfThisPage, CANDIDATES[role], name.source);
    for (const found of candidates) {
      if ((await found.getAriaRole()) === role && name.test(await found.getAccessibleName())) return found;
    }
    return undefined;
  };
  const theControl = async (role: Role, name: RegExp) => {
    const found = await control(role, name);
    if (found === undefined) throw new Error(`there is no ${role} ${name}`);
    return found;
  };
  // The driver's keys do not reach the browser's own shortcuts.
  const xdotool = (...args: string[]) => execFileSync('xdotool', args, { env: { ...process.env, DISPLAY: display } });
  const width = () => driver.executeScript<number>(() => innerWidth);
  let zoom = 1;
  return {
    goto: async (address) => {
      await breachesSoFar();
      await driver.get(address);
      await driver.executeScript(noteBreaches, BREACH);
    },
    places: (wanted) => driver.executeScript(placesInThisPage, wanted),
    press: (key) => driver.actions().sendKeys(key).perform(),
    marks: () => driver.executeScript(marksOfThisPage),
    nameOf: (role, name) => surely(async () => (await control(role, name))?.getAccessibleName()),
    // Under zoom, the driver's click misses its element.
    click: (role, name) => surely(() => theControl(role, name).then((found) => (zoom === 1 ? found.click() : found.sendKeys(Key.ENTER)))),
    drag: async (points) => {
      // The driver counts the window's pixels, whatever the zoom.
      const [first, ...others] = points.map(({ x, y }) => ({ x: Math.round(x * zoom), y: Math.round(y * zoom), duration: 0 }));
      const actions = driver.actions().move(first).press();
      for (const point of others) actions.move(point);
      await actions.release().perform();
    },
    evaluate: (inPage, argument) => driver.executeScript(inPage, argument ?? null),
    resize: async (width, height) =>
      void (await driver
        .manage()
        .window()
        .setRect({ x: 0, y: 0, width, height: height + TOOLBAR })),
    zoomIn: async () => {
      const before = await width();
      xdotool('mousemove', '2', `${TOOLBAR + 2}`, 'key', 'ctrl+equal');
      await driver.wait(async () => (await width()) < before, TIME_TO_START, 'The browser did not zoom in.');
      zoom *= before / (await width());
    },
    valueOf: (name) => surely(async () => (await (await theControl('textbox', name)).getAttribute('value')) ?? ''),
    breaches: breachesSoFar,
  };
}
