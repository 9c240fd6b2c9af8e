/** Vite plugin: tells public/first-visit.js which file reads links, so that a link's page fetches it together with the first script. */
import type { Plugin } from 'vite';

export function preloadLinks(): Plugin {
  return {
    name: 'preload-links',
    transformIndexHtml: {
      order: 'post',
      handler(html, { bundle = {} }) {
        const links = Object.values(bundle).find((file) => file.type === 'chunk' && file.name === 'links');
        if (links === undefined) throw new Error('The build has no chunk named "links".');
        return html.replace('first-visit.js"', `$& data-links="./${links.fileName}"`);
      },
    },
  };
}
