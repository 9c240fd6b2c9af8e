/** WebKit remembers a failed preload across reloads, unless the page makes it forget (scripts/build/failed-preloads.ts). */
import { encodeLink, presetScenario } from '#scenario';
import { StaticSite } from '../support/static-site.ts';
import { expect, test } from '../support/test.ts';
import type { Screen } from './engines.ts';
import { Journey, LOOKS } from './journey.ts';

const FAILING_FILES = {
  'the script of the views': /first-view-/,
  'the style sheet': /index-.*\.css$/,
  'the script that only a link needs': /packed-links-/,
  'every file after the page itself': /\.(js|css)$/,
};

/** Each test has a server of its own, so that the browser remembers none of its files. */
export function testFailedPreloads(openScreen: () => Screen): void {
  let site: StaticSite;
  test.beforeEach(async () => {
    site = await StaticSite.open('/');
  });
  test.afterEach(() => site.close());

  /** The service worker never arrives, because its offline copy would ask for every file. */
  function refuse(isRefused: (file: string) => boolean): void {
    site.refuses = (file) => file === 'service-worker.js' || isRefused(file);
  }

  /** A page that is still stuck reloads itself, which a browser that has recovered does not need. */
  const pageLoads = () => site.asked.filter((file) => file === 'index.html').length;

  /** Ends the outage once the server has been left alone for a while, and reloads once. */
  async function reloadAfterOutage(): Promise<void> {
    let requests = -1;
    const isQuiet = () => {
      const before = requests;
      requests = site.asked.length;
      return requests === before;
    };
    await expect.poll(isQuiet, { intervals: [500] }).toBe(true);
    refuse(() => false);
    site.asked.length = 0;
    await openScreen().evaluate(() => location.reload());
    await expect.poll(pageLoads, LOOKS).toBeGreaterThan(0);
  }

  for (const [name, files] of Object.entries(FAILING_FILES)) {
    test(`the first reload asks again for ${name}`, async () => {
      const screen = openScreen();
      const link = await encodeLink({ scenario: presetScenario('leader-crash', undefined), step: 90 }, () => undefined);
      refuse((file) => files.test(file));
      await screen.goto(site.url + link);
      await expect.poll(() => site.asked.filter((file) => files.test(file)), LOOKS).not.toEqual([]);
      await reloadAfterOutage();
      await expect.poll(() => site.asked.filter((file) => files.test(file)), LOOKS).not.toEqual([]);
      await expect.poll(() => screen.marks(), LOOKS).toMatchObject({ settled: 'true', frame: '90' });
      expect(pageLoads()).toBe(1);
    });
  }

  test('the first reload asks again for the scripts of a later screen', async () => {
    const screen = openScreen();
    const shownText = () => screen.evaluate(() => document.body?.innerText ?? '');
    // The outage is there from the start, because the page would prefetch the screen.
    refuse((file) => file.endsWith('.js') && !/(first|index|runtime|links|calm-election)-/.test(file));
    await screen.goto(`${site.url}#calm-election?step=60`);
    await new Journey(screen).settled();
    await screen.evaluate(() => location.assign('#teach'));
    await expect.poll(shownText, LOOKS).toContain('could not be loaded');
    await reloadAfterOutage();
    await expect.poll(shownText, LOOKS).toContain('New assignment');
    expect(pageLoads()).toBe(1);
  });
}
