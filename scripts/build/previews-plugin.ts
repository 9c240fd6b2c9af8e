/**
 * What chats show of a link: tags on the page itself, and a page for each scenario (preview-pages.ts). `SITE=https://example.org/lab/ npm run build`
 * writes absolute addresses of pictures, which most chats need.
 */
import { resolve } from 'node:path';
import type { Plugin } from 'vite';
import type * as Pages from './preview-pages.ts';
import { tagsOf } from './preview-tags.ts';

/** The folder of the build that holds the scenarios' pages and pictures. */
export const PREVIEW_FOLDER = 's';
/** The name of the plugin that fills that folder. `npm start` leaves it out, and fills the folder later. */
export const PREVIEW_FILES_PLUGIN = 'preview-files';

/** The picture for the page itself. */
const OPENING = `${PREVIEW_FOLDER}/calm-election.png`;

export function previews(): readonly Plugin[] {
  const site = siteOf(process.env.SITE);
  const tags: Plugin = {
    name: 'preview-tags',
    transformIndexHtml(html) {
      const [, title = ''] = /<title>([^<]*)/.exec(html) ?? [];
      const [, description = ''] = /name="description"\s+content="([^"]*)"/.exec(html) ?? [];
      return tagsOf({ title, description, image: site + OPENING }).map((attrs) => ({ tag: 'meta', attrs: { ...attrs }, injectTo: 'head' }));
    },
  };
  const files: Plugin = {
    name: PREVIEW_FILES_PLUGIN,
    async generateBundle() {
      for (const asset of await previewFiles()) this.emitFile({ type: 'asset', ...asset });
    },
  };
  return [tags, files];
}

/** Returns the page and the picture of every scenario. */
export async function previewFiles(): Promise<readonly Pages.Asset[]> {
  // The scenarios' texts are found with Vite's import.meta.glob. Vite is loaded late, because most starts need no build.
  const { runnerImport } = await import('vite');
  const { module } = await runnerImport<typeof Pages>(resolve(import.meta.dirname, 'preview-pages.ts'), { configFile: false });
  return module.previewPages(siteOf(process.env.SITE));
}

/** Returns the address with a slash at its end. */
function siteOf(address: string | undefined): string {
  if (address === undefined || address === '') return '';
  if (!URL.canParse(address)) throw new Error(`SITE is no address: ${address}`);
  return new URL(address.replace(/\/?$/, '/')).href;
}
