/** Journeys in a real browser, on the built product. `npm test` builds it first; `npx playwright test -c e2e` alone needs dist/. */
import { defineConfig } from 'playwright/test';
import { launchOptions, shortLived, windowlessOptions } from '../scripts/testing/find-browser.mjs';
import { OMITTED_TAGS, OMITTED_TESTS } from '../scripts/testing/omitted-in-ci.ts';
import './support/scenario-text.mjs';

/** The server takes the first free port from this one on. */
const FIRST_PORT = Number(process.env.E2E_PORT ?? 8_091);

/** In the tags of a journey that opens a window beside the first, or looks at where the pointer is. */
const WINDOWS = /@windows/;

export default defineConfig({
  testDir: '.',
  testIgnore: [...OMITTED_TESTS],
  // Reference pictures; see visual.spec.ts.
  snapshotPathTemplate: '{testDir}/screens/{arg}{ext}',
  outputDir: '../test-results/journeys',
  // A failed test runs again at the end, alone. If it then passes, it probably has a race, and it still fails the run.
  retries: 1,
  retryStrategy: 'isolated',
  failOnFlakyTests: true,
  // Many failures have a common cause, and repeating them all could exceed the time limit of CI.
  maxFailures: process.env.CI || process.env.FLOTILLA_OMIT_LONG_TESTS ? 10 : 0,
  // Two at a time, as two cores have it; a journey waits for conditions, never for a time.
  workers: 2,
  // Of a whole journey, on a machine that also does something else; what does not come is told much sooner, by `expect`.
  timeout: 240_000,
  expect: { timeout: 30_000 },
  forbidOnly: true,
  reporter: [['list'], ['json', { outputFile: '../test-results/e2e.json' }]],
  use: {
    baseURL: process.env.E2E_ADDRESS,
    // A control that never appears fails its step, not the whole test's timeout.
    actionTimeout: 60_000,
    // Each journey is a first visit; offline.spec.ts lets them be.
    serviceWorkers: 'block',
    // It costs a quarter of the time; E2E_TRACE=retain-on-failure to look into a failure.
    trace: (process.env.E2E_TRACE ?? 'off') as 'off',
    screenshot: 'only-on-failure',
    viewport: { width: 1280, height: 800 },
  },
  projects: [
    {
      name: 'chromium',
      grepInvert: [WINDOWS, ...OMITTED_TAGS],
      use: { browserName: 'chromium', launchOptions: shortLived(windowlessOptions()) },
    },
    {
      name: 'windows',
      grep: WINDOWS,
      grepInvert: [...OMITTED_TAGS],
      use: { browserName: 'chromium', launchOptions: shortLived(launchOptions()) },
    },
  ],
  webServer: {
    command: `node ../scripts/start.mjs --no-open --no-build --port=${FIRST_PORT}`,
    // Playwright stores the group as a variable for its workers. Polling a fixed address could reach somebody else's server.
    wait: { stdout: /runs at (?<E2E_ADDRESS>\S+) / },
  },
});
