/** The files of the manual's search. They are scripts, because the manual's policy forbids all other requests. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { NOTICES, notices } from '../build/third-party.ts';
import { headingsOf, INDEX, type Page, pageFileName, ROOT } from './markdown.ts';

const LIBRARY = resolve(ROOT, 'node_modules/minisearch/dist/es/index.js');

interface Section {
  /** Its address, relative to the manual. */
  readonly id: string;
  readonly page: string;
  readonly title: string;
  text: string;
}

export function searchFiles(pages: readonly Page[]): readonly (readonly [name: string, content: string])[] {
  return [
    ['search.js', readFileSync(resolve(ROOT, 'scripts/manual/search.js'), 'utf8')],
    ['search-index.js', readFileSync(resolve(ROOT, 'scripts/manual/search-index.js'), 'utf8')],
    ['sections.js', `export const sections = ${JSON.stringify(searchSections(pages))};\n`],
    ['minisearch.js', readFileSync(LIBRARY, 'utf8').replace(/^\/\/# sourceMappingURL=.*/m, '')],
    [NOTICES, notices([LIBRARY])],
  ];
}

export function searchSections(pages: readonly Page[]): readonly Section[] {
  return pages.filter(({ path }) => path !== INDEX).flatMap(sectionsOf);
}

function sectionsOf(page: Page): readonly Section[] {
  const headings = headingsOf(page);
  const sections: Section[] = [];
  for (const block of page.blocks) {
    const heading = block.type === 'heading' ? headings[sections.length] : undefined;
    const current = sections.at(-1);
    if (heading !== undefined) {
      sections.push({ id: `${pageFileName(page.path)}#${heading.id}`, page: headings[0]?.text ?? '', title: heading.text, text: '' });
    } else if (current !== undefined) current.text += `${wordsOf(block)} `;
  }
  return sections;
}

/** Returns the text of a block, without its markup and the addresses of its links. */
function wordsOf(block: Page['blocks'][number]): string {
  if (block.type === 'html') return '';
  const text = block.raw.replace(/!?\[([^\]]*)\]\([^)]*\)/g, '$1').replace(/^\|[-:| ]+\|$|```\w*|\|/gm, ' ');
  return text
    .replace(/\*\*|`/g, '')
    .replace(/\s+/g, ' ')
    .trim();
}
