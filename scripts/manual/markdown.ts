/** Reads the Markdown pages of the manual, for the build and for the tests. */
import { readdirSync, readFileSync } from 'node:fs';
import { posix, resolve } from 'node:path';
import { type MarkedToken, marked, type Token } from 'marked';

export const ROOT = resolve(import.meta.dirname, '../..');
/** The contents, in which every other page has a row. */
export const INDEX = 'docs/README.md';

export interface Page {
  /** Relative to the repository, with forward slashes. */
  readonly path: string;
  /** The top-level blocks, in order. */
  readonly blocks: readonly MarkedToken[];
}

export interface Heading {
  readonly depth: number;
  readonly text: string;
  /** The anchor that GitHub gives the heading, so that links work both there and in the built manual. */
  readonly id: string;
}

export interface LinkTarget {
  /** Relative to the repository. */
  readonly path: string;
  /** Without the `#`; empty if the link has none. */
  readonly anchor: string;
}

export function parsePage(path: string, source: string): Page {
  return { path, blocks: marked.lexer(source) as MarkedToken[] };
}

export function readPage(path: string): Page {
  return parsePage(path, readFileSync(resolve(ROOT, path), 'utf8'));
}

/** Returns every page in docs/, sorted by name. */
export function readManual(): readonly Page[] {
  const names = readdirSync(resolve(ROOT, 'docs')).filter((name) => name.endsWith('.md'));
  return names.sort().map((name) => readPage(`docs/${name}`));
}

/** Returns all tokens of the given type, at any depth. */
export function tokensOfType<Type extends MarkedToken['type']>(
  tokens: readonly Token[],
  type: Type,
): readonly Extract<MarkedToken, { type: Type }>[] {
  const found: Extract<MarkedToken, { type: Type }>[] = [];
  marked.walkTokens([...tokens], (token) => {
    if (token.type === type) found.push(token as Extract<MarkedToken, { type: Type }>);
  });
  return found;
}

/** Returns the text of inline tokens without their markup. */
export function plainText(tokens: readonly Token[]): string {
  return tokens.map((token) => ('tokens' in token && token.tokens ? plainText(token.tokens) : 'text' in token ? token.text : '')).join('');
}

export function headingsOf({ blocks }: Page): readonly Heading[] {
  const counts = new Map<string, number>();
  return tokensOfType(blocks, 'heading').map(({ depth, tokens }) => {
    const text = plainText(tokens);
    const slug = text
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-');
    const count = counts.get(slug) ?? 0;
    counts.set(slug, count + 1);
    return { depth, text, id: count === 0 ? slug : `${slug}-${count}` };
  });
}

/** Resolves a link within the repository. Returns undefined for an absolute URL. */
export function resolveLink(page: Page, href: string): LinkTarget | undefined {
  if (URL.canParse(href)) return undefined;
  const [file = '', anchor = ''] = href.split('#').map(decodeURIComponent);
  return { path: file === '' ? page.path : posix.join(posix.dirname(page.path), file), anchor };
}

/** Returns the links that begin the rows of these tables, which is how the contents list the pages. */
export function listedPages(contents: Page, blocks: readonly Token[] = contents.blocks): readonly { path: string; title: string }[] {
  const firstCells = tokensOfType(blocks, 'table').flatMap(({ rows }) => rows.flatMap(([cell]) => cell?.tokens ?? []));
  return tokensOfType(firstCells, 'link').map(({ href, tokens }) => ({
    path: resolveLink(contents, href)?.path ?? '',
    title: plainText(tokens),
  }));
}

export function pageFileName(path: string): string {
  return path === INDEX ? 'index.html' : `${posix.basename(path, '.md')}.html`;
}

/** Where `npm start` serves the page. Such a link works in the repository, and the built manual points it at its own copy of the page. */
const PRODUCT = 'http://127.0.0.1:8090/';

/** Returns the query and fragment of a link to the page, or undefined for any other link. */
export function productAddress(href: string): string | undefined {
  return href.startsWith(PRODUCT) ? href.slice(PRODUCT.length) : undefined;
}
