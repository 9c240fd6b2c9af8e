/**
 * Vite plugin: makes a reload in WebKit ask again for a preloaded file that failed.
 *
 * WebKit keeps a failed preload in its memory cache for as long as the tab lives, and answers all later requests from it (WebKit bug
 * 270357). It discards that entry when the same address is requested as another type of resource. The page's policy forbids `fetch`, so
 * the script requests an image. It requests nothing unless a download has failed.
 *
 * The script is inline, because a file of its own would fail in the same outage as the files that it watches.
 */
import { createHash } from 'node:crypto';
import type { Plugin } from 'vite';

/**
 * It sees the page's own preloads, those of public/first-visit.js and those that Vite adds for later screens. A preload that was answered
 * with another page reports no error, but the script that imports it does.
 *
 * It is written on one line, because a host that removes the indentation of HTML would otherwise change its hash.
 */
const SCRIPT = `
if (navigator.vendor.startsWith('Apple')) addEventListener('error', ({ target }) => {
  const links = target.type === 'module' ? document.querySelectorAll('link') : [target];
  for (const { rel, href } of links) if (rel?.endsWith('preload')) new Image().src = href;
}, true);
`
  .trim()
  .replaceAll(/\s+/g, ' ');

/** The source expression with which a Content-Security-Policy admits this script, and no other inline script. */
export const FAILED_PRELOADS_HASH = `'sha256-${createHash('sha256').update(SCRIPT).digest('base64')}'`;

/** Puts the script after the page's preloads, so that it delays no request, and before the parser first waits, so that it misses no error. */
export function failedPreloads(): Plugin {
  return {
    name: 'failed-preloads',
    transformIndexHtml: {
      order: 'post',
      handler: (html) => html.replace('<script src="./first-visit', (tag) => `<script>${SCRIPT}</script>\n    ${tag}`),
    },
  };
}
