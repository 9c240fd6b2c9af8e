/**
 * What chats show of a link: tags on the page itself, and a page for each scenario (preview-pages.ts). `SITE=https://example.org/lab/ npm run build`
 * writes whole addresses of pictures, which most chats want.
 */
import { resolve } from 'node:path';
import { type Plugin, runnerImport } from 'vite';
import type * as Pages from './preview-pages.ts';

/** What the page itself is shown with. */
const OPENING = 's/calm-election.png';

export function previews(): Plugin {
  const site = siteOf(process.env.SITE);
  let loaded: Promise<{ readonly module: typeof Pages }> | undefined;
  const pages = async () => {
    loaded ??= runnerImport<typeof Pages>(resolve(import.meta.dirname, 'preview-pages.ts'), { configFile: false });
    return (await loaded).module;
  };
  return {
    name: 'previews',
    async transformIndexHtml(html) {
      const [, title = ''] = /<title>([^<]*)/.exec(html) ?? [];
      const [, description = ''] = /name="description"\s+content="([^"]*)"/.exec(html) ?? [];
      const { tagsOf } = await pages();
      return tagsOf({ title, description, image: site + OPENING }).map((attrs) => ({ tag: 'meta', attrs: { ...attrs }, injectTo: 'head' }));
    },
    async generateBundle() {
      const { previewPages } = await pages();
      for (const asset of previewPages(site)) this.emitFile({ type: 'asset', ...asset });
    },
  };
}

/** With a slash at its end. */
function siteOf(address: string | undefined): string {
  if (address === undefined || address === '') return '';
  if (!URL.canParse(address)) throw new Error(`SITE is no address: ${address}`);
  return new URL(address.replace(/\/?$/, '/')).href;
}
