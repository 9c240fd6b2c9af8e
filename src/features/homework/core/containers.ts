/** Finds assignments and results inside other text: JSON, Markdown, HTML and RTF. */
import { type ReadDocument, readJson, readLinks } from './documents.ts';
import { isMarkup, markupText, rtfText } from './markup.ts';

const DOCUMENT_START = /(?=\{\s*"format"\s*:\s*"flotilla-(?:assignment|result)")/;
const NOT_JSON: ReadDocument = { ok: false, problem: { code: 'not-json' } };

/** Returns nothing if the text has no trace of an assignment or a result. */
export function searchText(text: string): readonly ReadDocument[] {
  if (text.startsWith('{\\rtf')) return searchPlainText(rtfText(text));
  const json = /^\s*[{[]/.test(text) ? parsedJson(text) : undefined;
  if (json !== undefined) return isDocument(json) ? [readJson(text)] : searchJson(json);
  const found = searchPlainText(isMarkup(text) ? markupText(text) : text);
  return found.length === 0 && /^\s*\{\s*(?:"|$)/.test(text) ? [NOT_JSON] : found;
}

function parsedJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function isDocument(value: unknown): boolean {
  return ['flotilla-assignment', 'flotilla-result'].includes(Object(value).format);
}

function searchJson(root: unknown): readonly ReadDocument[] {
  const found: (readonly ReadDocument[])[] = [];
  const values = [root];
  for (const value of values) {
    if (typeof value === 'string') found.push(searchText(value));
    else if (isDocument(value)) found.push([readJson(JSON.stringify(value))]);
    else for (const inner of Object.values(value ?? {})) values.push(inner);
  }
  return found.flat();
}

function searchPlainText(escaped: string): readonly ReadDocument[] {
  // CSV doubles quotes, Markdown escapes punctuation, JSON may escape `=`, and editors add invisible characters.
  const text = (escaped.includes('""format""') ? escaped.replaceAll('""', '"') : escaped)
    .replace(/\\(u003d|.)/gi, (whole, mark: string) => (mark.length > 1 ? '=' : '_-=*#?[]{}'.includes(mark) ? mark : whole))
    .replace(/[\u00ad\u200b\ufeff]/g, '')
    .replaceAll('\u00a0', ' ');
  const embedded = text.split(DOCUMENT_START).filter((part) => part.search(DOCUMENT_START) === 0);
  const found = [...embedded.map((part) => readJson(leadingObject(part.replace(/\n[> ]+/g, '\n')))), ...readLinks(text)];
  return found.length === 0 && /flotilla-(?:result|assignment)/.test(text) ? [NOT_JSON] : found;
}

/** The JSON object at the start of the text, or all of the text if the object does not end. */
function leadingObject(text: string): string {
  let [depth, isInString] = [0, false];
  for (const { 0: token, index } of text.matchAll(/\\.|["{}]/g)) {
    if (token === '"') isInString = !isInString;
    else if (!isInString && token === '{') depth += 1;
    else if (!isInString && token === '}' && --depth === 0) return text.slice(0, index + 1);
  }
  return text;
}
