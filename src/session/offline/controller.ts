/** Tells whether Flotilla's service worker serves this page. */
import { attemptNow } from '../attempt.ts';

export const WORKER_SCRIPT = 'service-worker.js';

/** Returns false for the worker of another site whose scope includes this page. */
export function isServedByWorker(): boolean {
  return attemptNow(() => navigator.serviceWorker.controller?.scriptURL === new URL(WORKER_SCRIPT, document.baseURI).href) === true;
}
