/** The part of offline support that the first page needs. */
import { whenIdle } from '../idle.ts';
import { Part } from '../part.ts';
import { offlineStore } from './state.ts';

/** Milliseconds after which the work starts even if the page is never idle. */
const IDLE_TIMEOUT = 3_000;

/** Stores the offline copy and watches for newer versions, once the page is idle. */
export function startOfflineCopy(): void {
  if (!import.meta.env.PROD) return;
  if (!isSecureContext) return offlineStore.setState({ status: { type: 'insecure' } });
  offlineStore.setState({ status: { type: 'saving' } });
  const code = new Part(() => import('./watcher.ts'));
  const start = () => whenIdle(() => void code.fetch().then(({ watchOfflineCopy }) => watchOfflineCopy(offlineStore)), IDLE_TIMEOUT);
  if (document.readyState === 'complete') start();
  else addEventListener('load', start, { once: true });
}

/** The worker of an earlier release deletes every copy if a page that it has served does not send this message. */
export function confirmStart(): void {
  try {
    navigator.serviceWorker.controller?.postMessage('started');
  } catch {
    // Without access to service workers, none has served this page.
  }
}
