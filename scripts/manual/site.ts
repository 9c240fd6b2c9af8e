/** Renders the manual as static HTML. All links are relative, so the pages work under any path. */

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { Marked, type RendererObject, type Tokens } from 'marked';
import {
  type Heading,
  headingsOf,
  INDEX,
  listedPages,
  type Page,
  pageFileName,
  plainText,
  productAddress,
  ROOT,
  resolveLink,
  tokensOfType,
} from './markdown.ts';
import { searchFiles } from './search-files.ts';

/** Pages with fewer sections get no table of contents. */
const MIN_SECTIONS = 4;
/** On a phone, a table with three or more columns and a longer cell shows its cells one below the other. */
const MAX_NARROW_CELL = 60;
/** So does a table with two columns whose first column would leave too little room for the second. */
const MAX_NARROW_FIRST_CELL = 36;

/** The pages that earlier releases published, and where their contents are now. */
const REDIRECTS: Readonly<Record<string, string>> = {
  'reference.html': 'index.html#reference',
  'internals.html': 'index.html#internals',
};

/** Returns the contents of each file of the manual by its name. `policy` is the Content-Security-Policy of the pages. */
export function renderManual(pages: readonly Page[], policy: string, fontFaces = ''): ReadonlyMap<string, string | Buffer> {
  const read = (path: string): Buffer => readFileSync(resolve(ROOT, path));
  const files = new Map<string, string | Buffer>([
    ['manual.css', `${fontFaces}\n${read('src/ui/styles/tokens.css')}\n${read('scripts/manual/manual.css')}`],
    ['theme.js', read('scripts/manual/theme.js')],
    ...searchFiles(pages),
    ...Object.entries(REDIRECTS).map(([name, target]) => [name, renderRedirect(target, policy)] as const),
  ]);
  for (const page of pages) {
    files.set(pageFileName(page.path), renderPage(page, pages, policy));
    for (const { href } of tokensOfType(page.blocks, 'image')) {
      const image = resolveLink(page, href);
      if (image !== undefined) files.set(imageFileName(image.path), read(image.path));
    }
  }
  return files;
}

function imageFileName(path: string): string {
  return path.replaceAll('/', '-');
}

function escapeHtml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');
}

function renderPage(page: Page, pages: readonly Page[], policy: string): string {
  const headings = headingsOf(page);
  const title = page.path === INDEX ? 'Flotilla docs' : `${headings[0]?.text ?? page.path} · Flotilla docs`;
  const body = new Marked({ renderer: createRenderer(page, pages, headings) }).parser([...page.blocks]);
  return `<!doctype html>
<html lang="${page.path.endsWith('-zh.md') ? 'zh-CN' : 'en'}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${escapeHtml(policy)}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(title)}</title>
<link rel="icon" type="image/svg+xml" href="../favicon.svg">
<link rel="stylesheet" href="manual.css">
<script src="theme.js"></script>
<script type="module" src="search.js"></script>
</head>
<body>
<header><a href="index.html">Flotilla docs</a><input type="search" id="search" aria-label="Search the docs" placeholder="Search"><a href="../">Open Flotilla</a></header>
<section id="results" aria-label="Search results" hidden><p role="status"></p><ol></ol></section>
<main>
${body}</main>
${renderNavigation(page, pages)}
</body>
</html>
`;
}

/** A redirect needs no script, and keeps a link for browsers that do not follow it. */
function renderRedirect(target: string, policy: string): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${escapeHtml(policy)}">
<meta http-equiv="refresh" content="0; url=${target}">
<title>Flotilla docs</title>
<link rel="icon" type="image/svg+xml" href="../favicon.svg">
</head>
<body><a href="${target}">This page has moved.</a></body>
</html>
`;
}

/** The navigation repeats the sections of the contents. Only the section of the current page is unfolded, or else the first. */
function renderNavigation(current: Page, pages: readonly Page[]): string {
  const contents = pages.find(({ path }) => path === INDEX);
  const sections = (contents?.blocks ?? []).flatMap((block, at, blocks) => {
    if (contents === undefined || block.type !== 'table') return [];
    const heading = blocks.slice(0, at).findLast((earlier) => earlier.type === 'heading');
    return { name: plainText(heading?.tokens ?? []), listed: listedPages(contents, [block]) };
  });
  const unfolded = sections.find(({ listed }) => listed.some(({ path }) => path === current.path)) ?? sections[0];
  const html = sections.map((section) => {
    const items = section.listed.map(({ path, title }) => {
      const state = path === current.path ? ' aria-current="page"' : '';
      return `<li><a href="${escapeHtml(pageFileName(path))}"${state}>${escapeHtml(title)}</a></li>`;
    });
    return `<details${section === unfolded ? ' open' : ''}><summary>${escapeHtml(section.name)}</summary><ul>${items.join('')}</ul></details>`;
  });
  return `<nav class="pages" aria-label="Pages">${html.join('')}</nav>`;
}

function renderContents(headings: readonly Heading[]): string {
  const sections = headings.filter(({ depth }) => depth === 2);
  if (sections.length < MIN_SECTIONS) return '';
  const items = sections.map(({ id, text }) => `<li><a href="#${id}">${escapeHtml(text)}</a></li>`);
  return `<nav class="contents" aria-label="On this page"><ul>${items.join('')}</ul></nav>\n`;
}

function createRenderer(page: Page, pages: readonly Page[], headings: readonly Heading[]): RendererObject {
  let headingCount = 0;
  return {
    heading({ depth, tokens }) {
      const html = `<h${depth} id="${headings[headingCount++]?.id}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
      return depth === 1 && page.path !== INDEX ? html + renderContents(headings) : html;
    },
    link({ href, tokens }) {
      const label = this.parser.parseInline(tokens);
      const address = productAddress(href);
      if (address?.startsWith('?embed'))
        return `<iframe src="../${escapeHtml(address)}" title="${escapeHtml(plainText(tokens))}" loading="lazy"></iframe>`;
      if (address !== undefined) return `<a href="../${escapeHtml(address)}" target="_blank">${label}</a>`;
      const target = resolveLink(page, href);
      if (target === undefined) return `<a href="${escapeHtml(href)}" rel="noreferrer">${label}</a>`;
      if (pages.some(({ path }) => path === target.path))
        return `<a href="${escapeHtml(pageFileName(target.path) + (target.anchor && `#${target.anchor}`))}">${label}</a>`;
      // Other files of the repository are not in the build, so the reader gets their path.
      const path = `<code>${escapeHtml(target.path)}</code>`;
      return target.path.endsWith(plainText(tokens)) ? path : `${label} (${path})`;
    },
    image({ href, text }) {
      const target = resolveLink(page, href);
      const source = escapeHtml(target === undefined ? href : imageFileName(target.path));
      // A picture of the whole page is unreadable on a phone, so it links to its full size.
      return `<a class="picture" href="${source}"><img src="${source}" alt="${escapeHtml(text)}"></a>`;
    },
    // Code and tables can scroll sideways, so they must be reachable by keyboard.
    code({ text }) {
      return `<pre tabindex="0"><code>${escapeHtml(text)}</code></pre>\n`;
    },
    table({ header, rows }) {
      const longest = (cells: readonly Tokens.TableCell[]): number => Math.max(...cells.map(({ tokens }) => plainText(tokens).length));
      const isStacked =
        longest(rows.flat()) > MAX_NARROW_CELL &&
        (header.length > 2 || longest(rows.flatMap((row) => row.slice(0, 1))) > MAX_NARROW_FIRST_CELL);
      const renderRow = (cells: readonly Tokens.TableCell[]): string => {
        const html = cells.map((cell, column) => {
          const tag = cell.header ? 'th' : 'td';
          const align = cell.align === null ? '' : ` align="${cell.align}"`;
          const label = isStacked && column > 0 ? ` data-label="${escapeHtml(plainText(header[column]?.tokens ?? []))}"` : '';
          return `<${tag}${align}${label}>${this.parser.parseInline(cell.tokens)}</${tag}>`;
        });
        return `<tr>${html.join('')}</tr>\n`;
      };
      const table = `<table><thead>${renderRow(header)}</thead><tbody>${rows.map(renderRow).join('')}</tbody></table>`;
      return `<div class="table${isStacked ? ' stacked' : ''}" tabindex="0">${table}</div>\n`;
    },
  };
}
