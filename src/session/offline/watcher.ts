/** Registers the service worker, has it complete its copy, and offers a newer version, which loads only when the user chooses. */

import type { StoreApi } from 'zustand/vanilla';
import { reloadPage } from '#page/address.ts';
import { attempt } from '../attempt.ts';
import { whileNotLoading } from '../part.ts';
import { isServedByWorker, WORKER_SCRIPT } from './controller.ts';
import type { CopyReport, WorkerRequest } from './protocol.ts';
import type { OfflineState, OfflineStatus, UpdateSearch } from './state.ts';

/** Milliseconds between two checks while a page stays open. */
const CHECK_INTERVAL = 3_600_000;
/** Milliseconds after which a silent browser is reported as refusing. A later answer still counts. */
const REGISTER_TIMEOUT = 10_000;
/** Milliseconds to wait for the waiting worker before the page reloads anyway. */
const SWITCH_TIMEOUT = 10_000;
/** Milliseconds after which the search for an update, including its download, is reported as failed. A later result still counts. */
const SEARCH_TIMEOUT = 120_000;

export async function watchOfflineCopy(store: StoreApi<OfflineState>): Promise<void> {
  const refuse = () => store.setState({ status: { type: 'refused' } });
  const timer = setTimeout(refuse, REGISTER_TIMEOUT);
  try {
    const { serviceWorker } = navigator;
    // In Chromium, registering again would revive a worker that has just unregistered itself.
    const registration = await (isServedByWorker() ? serviceWorker.getRegistration() : serviceWorker.register(WORKER_SCRIPT));
    if (registration === undefined) return refuse();
    store.setState({ status: { type: 'saving' } });
    watch(registration, store);
  } catch {
    refuse();
  } finally {
    clearTimeout(timer);
  }
}

function watch(registration: ServiceWorkerRegistration, store: StoreApi<OfflineState>): void {
  const check = () => void checkNewestWorker(registration, store);
  const follow = () => registration.installing?.addEventListener('statechange', check);
  const refresh = () => {
    check();
    // The browser looks for a new worker by itself too, but not while the active one is busy.
    if (registration.active !== null) void attempt(() => registration.update(), REGISTER_TIMEOUT);
  };
  registration.addEventListener('updatefound', follow);
  addEventListener('online', refresh);
  follow();
  refresh();
  let checkedAt = performance.now();
  document.addEventListener('visibilitychange', () => {
    if (document.hidden || performance.now() - checkedAt < CHECK_INTERVAL) return;
    checkedAt = performance.now();
    refresh();
  });
}

async function checkNewestWorker(registration: ServiceWorkerRegistration, store: StoreApi<OfflineState>): Promise<void> {
  const newest = () => registration.waiting ?? registration.active;
  const worker = newest();
  if (worker === null) {
    // The browser has discarded the first worker during its installation.
    if (registration.installing === null) store.setState({ status: { type: 'refused' } });
    return;
  }
  // Workers of earlier releases never reply. The check runs again when their successor is installed.
  const report = await ask<CopyReport>(worker, 'complete the copy');
  if (worker !== newest()) return;
  const isWaiting = worker === registration.waiting && registration.active !== null;
  const isOwnBuild = report.build === pageBuild();
  // This page came from the network. The older worker must serve the same page when there is none.
  if (isWaiting && isOwnBuild && report.problem === undefined && !report.isChosen) await ask(worker, 'give the page');
  // A version that could not be stored can still be loaded from the host. An offer stays when another tab accepts it.
  const isAvailable = isWaiting && !report.isChosen && report.problem?.cause !== 'network';
  const isOffered = !isOwnBuild && (isAvailable || store.getState().loadUpdate !== undefined);
  store.setState({ status: statusOf(report), loadUpdate: isOffered ? () => void switchTo(worker) : undefined });
}

/** Installs the server's worker, and offers its build if this page has another. */
export async function findUpdate(store: StoreApi<OfflineState>): Promise<UpdateSearch> {
  const search = async (): Promise<UpdateSearch> => {
    const registration = await navigator.serviceWorker.getRegistration();
    if (registration === undefined) return 'uncached';
    const isCurrent = await registration.update().then(
      () => true,
      () => false,
    );
    const { installing } = registration;
    while (installing?.state === 'installing') await stateChange(installing);
    const worker = installing ?? registration.waiting ?? (isCurrent ? registration.active : null);
    if (worker === null || worker.state === 'redundant') return 'failed';
    const { build, problem } = await ask<CopyReport>(worker, 'complete the copy');
    if (build === pageBuild()) return isCurrent ? 'none' : 'failed';
    if (problem?.cause === 'network') return 'failed';
    store.setState({ loadUpdate: () => void switchTo(worker) });
    return 'found';
  };
  return (await attempt(search, SEARCH_TIMEOUT)) ?? 'failed';
}

function stateChange(worker: ServiceWorker): Promise<Event> {
  return new Promise((resolve) => worker.addEventListener('statechange', resolve, { once: true }));
}

function statusOf({ problem, hasOlderCopy }: CopyReport): OfflineStatus {
  return problem === undefined ? { type: 'ready' } : { type: 'failed', problem, hasOlderCopy };
}

/** Reads the mark that scripts/build/service-worker-plugin.ts puts into the page. */
function pageBuild(): string | undefined {
  return document.querySelector<HTMLMetaElement>('meta[name="flotilla-build"]')?.content.split(':')[0];
}

async function switchTo(worker: ServiceWorker): Promise<void> {
  // The worker is already active if another tab has made it take over. Requests to the old worker can stall the change in Chromium.
  if (worker.state === 'installed') await whileNotLoading(() => handOver(worker), SWITCH_TIMEOUT);
  reloadPage();
}

/** Resolves once a reload gets the waiting worker's page. */
async function handOver(worker: ServiceWorker): Promise<void> {
  await ask(worker, 'give the page');
  if (await ask<boolean>(worker, 'asked for?')) return;
  // Without a complete copy, the worker replaces the active one. In Chromium, a reload during that change can hang.
  while (worker.state === 'installed' || worker.state === 'activating') await stateChange(worker);
}

function ask<Reply>(worker: ServiceWorker, request: WorkerRequest): Promise<Reply> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.onmessage = ({ data }) => resolve(data);
    worker.postMessage(request, [port2]);
  });
}
