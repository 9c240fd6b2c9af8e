/** Collects what no page may do: an error, a breach of its security policy, or a request to another origin. */
import type { BrowserContext } from 'playwright/test';
import type { Page } from 'puppeteer-core';

/** A name that tests map to loopback. Browsers do not treat it as a secure context. */
export const INSECURE_HOST = 'classroom.test';

/** The errors that the pages of the running test have caused. */
export const complaints: string[] = [];

/** The browser's messages about the policy, and about an invalid SVG attribute. Failed downloads are allowed, because many tests cause them. */
const BROWSER_COMPLAINT = /Content Security Policy|Trusted(HTML|Script)|<\w+> attribute /;

/** Firefox reports it as an error of the page when leaving the page cancels a font's download. The status is NS_BINDING_ABORTED. */
const CANCELLED_FONT = /^downloadable font: download failed .* status=2152398850 /;

/** Watches all pages of a context in Chromium. */
export async function watchContext(context: BrowserContext): Promise<void> {
  context.on('weberror', (event) => noteError(event.error()));
  context.on('console', noteMessage);
  context.on('request', (request) => {
    const isFromPage = !request.isNavigationRequest() && request.serviceWorker() === null;
    noteRequest(request.url(), isFromPage ? request.frame().url() : undefined);
  });
  for (const script of [logBreaches, logWorkerErrors]) await context.addInitScript(script);
}

export async function watchFirefoxPage(page: Page): Promise<void> {
  page.on('pageerror', noteError);
  page.on('console', noteMessage);
  page.on('request', (request) => noteRequest(request.url(), request.isNavigationRequest() ? undefined : request.frame()?.url()));
  for (const script of [logBreaches, logWorkerErrors]) await page.evaluateOnNewDocument(script);
}

/** Errors include unhandled rejections, the errors of workers and frames, and the errors that a boundary has caught. */
function noteError(error): void {
  if (!CANCELLED_FONT.test(error.message)) complaints.push(`${error}\n${error.stack}`);
}

function noteMessage(message): void {
  // The browser's own messages have no arguments.
  const isLoggedError = message.type() === 'error' && message.args().length > 0;
  if (isLoggedError || BROWSER_COMPLAINT.test(message.text())) complaints.push(message.text());
}

/** A test may go to any server on this machine, but a page may ask only the server that it came from. */
function noteRequest(address: string, asker = ''): void {
  const url = new URL(address);
  if (['blob:', 'data:', 'file:', 'about:'].includes(url.protocol)) return;
  // A page that is still loading may ask before its frame knows its address.
  const isAllowed = asker.startsWith('http') ? url.origin === new URL(asker).origin : ['127.0.0.1', INSECURE_HOST].includes(url.hostname);
  if (!isAllowed) complaints.push(`a request to ${address}`);
}

/** Runs in the page. */
function logBreaches(): void {
  document.addEventListener('securitypolicyviolation', (event) =>
    console.error('The page broke its policy', event.effectiveDirective, event.blockedURI, event.sample),
  );
}

/** Runs in the page. The page ends a worker that has thrown, and the browser then reports nothing. */
function logWorkerErrors(): void {
  globalThis.Worker = new Proxy(Worker, {
    construct(...args) {
      const worker: Worker = Reflect.construct(...args);
      // A failed download has no message.
      worker.addEventListener('error', ({ message }) => message && console.error(`In a worker: ${message}`));
      return worker;
    },
  });
}
