/**
 * The product without a network: keeps every file of one build, answers from what it keeps, and never replaces itself under a page.
 *
 * A newer build's worker keeps its own files beside these and waits until a person asks for it or no page is open. Whoever is in charge
 * then gives the page of that build. Pages that still run the build before find its files in the cache that is left for them. Each file is held against its digest before it is kept; a page
 * that never says that it has started gets its next load from the network, and this copy goes.
 */
export {};

declare const self: ServiceWorkerGlobalScope;
/** Put in by the build (scripts/build/service-worker-plugin.ts): its files, relative to the page, each with its SHA-256 in hex, and a digest of all of them. */
declare const BUILD_FILES: Readonly<Record<string, string>>;
declare const BUILD_DIGEST: string;

const SCOPE = self.registration.scope;
/** Cache storage belongs to the whole origin, which may serve other pages and other copies of this one. */
const PREFIX = `flotilla ${SCOPE} `;
const CACHE = PREFIX + BUILD_DIGEST;
/** The page itself. */
const PAGE = new URL('./', SCOPE).href;
/** Kept beside the files from the moment at which a page is asked for until it says that it has started. */
const STARTING = `${SCOPE}starting`;
/** Kept beside the files of a build that a person has asked for, until its worker is in charge. */
const ASKED_FOR = `${SCOPE}asked-for`;
/** A file is the same whoever asks for it, also where a host says `Vary: Origin`. */
const ANY_HEADERS: CacheQueryOptions = { ignoreVary: true };
/** This build's files and those of the one before. */
const CACHES_KEPT = 2;

self.addEventListener('install', (event) => event.waitUntil(keepFiles()));
self.addEventListener('activate', (event) => event.waitUntil(takeOver()));
self.addEventListener('message', (event) => {
  const [port] = event.ports;
  // Asked by pages of older builds, which wait for a new worker in charge.
  if (event.data === 'take over') void self.skipWaiting();
  if (event.data === 'give the page') event.waitUntil(givePage().then(() => port?.postMessage(true)));
  if (event.data === 'asked for?') event.waitUntil(isAskedFor(CACHE).then((isSo) => port?.postMessage(isSo)));
  if (event.data === 'started') event.waitUntil(caches.open(CACHE).then((cache) => cache.delete(STARTING)));
});
self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method === 'GET' && request.url.startsWith(SCOPE)) event.respondWith(answer(request));
});

/** All files or none: whatever is in charge now stays so when one of them cannot be had. */
async function keepFiles(): Promise<void> {
  const cache = await caches.open(CACHE);
  const kept = await Promise.allSettled(Object.entries(BUILD_FILES).map(([file, digest]) => keep(cache, file, digest)));
  const failed = kept.find((each) => each.status === 'rejected');
  if (failed === undefined) return;
  await caches.delete(CACHE);
  throw failed.reason;
}

/** From the build before, where the file has not changed. All files are of this build: each is held against its digest. */
async function keep(cache: Cache, file: string, digest: string): Promise<void> {
  const { href } = new URL(file, SCOPE);
  const old = await caches.match(href, ANY_HEADERS);
  const response = old !== undefined && (await isFile(old, digest)) ? old : await fetch(new Request(href, { cache: 'no-cache' }));
  if (response !== old && !(await isFile(response, digest))) throw new Error(`${file} is not the file of this build`);
  // Some hosts redirect page.html to page, and browsers refuse a redirected response to a navigation.
  await cache.put(href, response.redirected ? new Response(response.body, response) : response);
}

/** Whatever answers with 200 is not yet the file: hosts give their first page for one that is missing, proxies a page of their own. */
async function isFile(response: Response, digest: string): Promise<boolean> {
  return response.ok && digest === hex(await crypto.subtle.digest('SHA-256', await response.clone().arrayBuffer()));
}

function hex(bytes: ArrayBuffer): string {
  return Array.from(new Uint8Array(bytes), (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/**
 * From now on the page is that of this build: whoever is in charge knows it by the mark. This worker itself waits until no page is open: to take over under
 * open pages a browser waits until the worker before is idle, which took Chromium up to minutes, and holds back what pages ask for meanwhile.
 */
async function givePage(): Promise<void> {
  await (await caches.open(CACHE)).put(ASKED_FOR, new Response());
}

async function isAskedFor(name: string): Promise<boolean> {
  return (await (await caches.open(name)).match(ASKED_FOR)) !== undefined;
}

/** The newest build that a person has asked for and whose worker waits, or this one. */
async function pageGiver(): Promise<string> {
  const others = (await caches.keys()).filter((name) => name.startsWith(PREFIX) && name !== CACHE).reverse();
  for (const name of others) if (await isAskedFor(name)) return name;
  return CACHE;
}

async function takeOver(): Promise<void> {
  await (await caches.open(CACHE)).delete(ASKED_FOR);
  const ours = (await caches.keys()).filter((name) => name.startsWith(PREFIX) && name !== CACHE);
  await Promise.all(ours.slice(0, Math.max(0, ours.length - (CACHES_KEPT - 1))).map((name) => caches.delete(name)));
  await self.clients.claim();
}

/** The parameters of the page's address are for the page; those of a file are not ours. */
async function answer(request: Request): Promise<Response> {
  const url = new URL(request.url);
  const page = request.mode === 'navigate' && [PAGE, `${PAGE}index.html`].includes(url.origin + url.pathname);
  const cache = await caches.open(CACHE);
  if (page && !url.searchParams.has('embed')) {
    const isStuck = (await cache.match(STARTING)) !== undefined;
    const fresh = isStuck ? await fetch(request).catch(() => undefined) : undefined;
    if (fresh?.ok === true) {
      await leave();
      return fresh;
    }
    await cache.put(STARTING, new Response());
  }
  const kept = page ? await (await caches.open(await pageGiver())).match(PAGE, ANY_HEADERS) : await cache.match(request, ANY_HEADERS);
  return kept ?? (await caches.match(request, ANY_HEADERS)) ?? fetch(request);
}

/** The page before this one did not start: nothing that is kept here is trusted any more. The page that comes now keeps a new copy. */
async function leave(): Promise<void> {
  const ours = (await caches.keys()).filter((name) => name.startsWith(PREFIX));
  await Promise.all(ours.map((name) => caches.delete(name)));
  await self.registration.unregister();
}
