/** Reads and writes assignments and results, as file text and as links. */
import * as v from 'valibot';
import { deflate, encodeLink, inflate, openingScenario, plainOf, presetScenario } from '#scenario';
import { finish, mixText } from '#sim';
import { ASSIGNMENT, ASSIGNMENT_VERSION, type Assignment, HOMEWORK_LIMITS, RESULT, RESULT_VERSION, type Result } from './format.ts';

export type HomeworkDocument = Assignment | Result;

export type DocumentProblem =
  | {
      readonly code:
        | 'not-homework'
        | 'not-json'
        | 'cut-off'
        | 'too-large'
        | 'later-version'
        | 'too-many-links'
        | 'too-many-lines'
        | 'worksheet';
    }
  | { readonly code: 'bad-field' | 'unknown-field'; readonly field: string }
  | { readonly code: 'over-limit'; readonly field: string; readonly limit: number };

export type ReadDocument =
  { readonly ok: true; readonly document: HomeworkDocument } | { readonly ok: false; readonly problem: DocumentProblem };

/** The parameter of a link's fragment that carries a document. */
const LINK_PARAMETER = 'homework';

/** A line break that a mail program has put into a link, with the marks of quoted text after it. */
const LINE_BREAK = /[ \t]?\r?\n[> ]*/;

const breakable = (word: string): string => [...word].map((letter) => `${letter}(?:${LINE_BREAK.source})?`).join('');

/** Captures a payload and the words that may continue it on the following lines. The `=` may be percent-encoded. */
const LINKED = new RegExp(
  `${breakable(LINK_PARAMETER)}(?:${breakable('=')}|${breakable('%3D')})(?=([\\w-]*(?:${LINE_BREAK.source}[\\w-]+)*))`,
  'gi',
);

const failed = (problem: DocumentProblem): ReadDocument => ({ ok: false, problem });

export function isResult(document: HomeworkDocument): document is Result {
  return document.format === 'flotilla-result';
}

export function writeDocument(document: HomeworkDocument): string {
  return `${JSON.stringify(document, null, 1)}\n`;
}

/** Returns the fragment of the link, including `#`. */
export async function documentFragment(document: HomeworkDocument): Promise<string> {
  const run = await encodeLink({ scenario: openingScenario(), step: undefined }, presetScenario);
  return `${run}${run.includes('?') ? '&' : '?'}${LINK_PARAMETER}=${await deflate(JSON.stringify(document))}`;
}

/** Reads one JSON document, or every link in a text such as a mail or the export of a course system. Returns at least one item. */
export function readDocuments(text: string): readonly ReadDocument[] {
  if (text.trimStart().startsWith('{')) return [readJson(text)];
  const links = readLinks(text);
  return links.length === 0 ? [failed({ code: 'not-homework' })] : links;
}

export function readLinks(text: string): readonly ReadDocument[] {
  const links: ReturnType<typeof readWrapped>[] = [];
  for (const [, lines = ''] of text.matchAll(LINKED)) {
    if (links.length >= 2 * HOMEWORK_LIMITS.results) return [failed({ code: 'too-many-links' })];
    links.push(readWrapped(lines.split(LINE_BREAK)));
  }
  // A mail's HTML has each link twice, as the address and as its text. Different results begin alike, so incomplete links are all kept.
  return [...new Map(links.map(({ payload, read }, position) => [payload ?? position, read])).values()];
}

/** Joins as many lines as complete the payload, because the last ones may be text after the link. `payload` is absent if none do. */
function readWrapped(lines: readonly string[]): { readonly payload?: string; readonly read: ReadDocument } {
  // Wrapped lines have one width, so a payload usually ends in or before the first line of another width.
  const uneven = lines.findIndex((line, at) => at > 1 && line.length !== lines[1]?.length);
  const counts = [1, 2, uneven + 1, uneven, ...[0, 1, 2, 3].map((extra) => lines.length - extra)];
  for (const count of new Set(counts.filter((each) => each > 0 && each <= lines.length))) {
    const payload = lines.slice(0, count).join('');
    const read = readPayload(payload);
    if (read.ok || read.problem.code !== 'cut-off') return { payload, read };
  }
  return { read: failed({ code: 'cut-off' }) };
}

export function readPayload(payload: string): ReadDocument {
  const text = inflate(payload, 3 * HOMEWORK_LIMITS.document);
  if (text.ok) return readJson(text.value);
  return failed({ code: text.problem.code === 'too-large' ? 'too-large' : 'cut-off' });
}

export function readJson(text: string): ReadDocument {
  if (text.length > HOMEWORK_LIMITS.document) return failed({ code: 'too-large' });
  let raw: unknown;
  try {
    raw = JSON.parse(text);
  } catch {
    return failed({ code: 'not-json' });
  }
  const { format, version } = Object(raw);
  if (format !== 'flotilla-assignment' && format !== 'flotilla-result') return failed({ code: 'not-homework' });
  if (typeof version === 'number' && version > (format === 'flotilla-result' ? RESULT_VERSION : ASSIGNMENT_VERSION))
    return failed({ code: 'later-version' });
  const parsed = v.safeParse(format === 'flotilla-result' ? RESULT : ASSIGNMENT, raw, { abortEarly: true });
  if (parsed.success) return { ok: true, document: parsed.output };
  return failed(fieldProblem(parsed.issues[0]));
}

function fieldProblem(issue: v.BaseIssue<unknown>): DocumentProblem {
  const field = plainOf(v.getDotPath(issue) ?? '').slice(0, 60);
  if (issue.type === 'max_length' || issue.type === 'max_value') return { code: 'over-limit', field, limit: Number(issue.requirement) };
  return { code: issue.type === 'strict_object' && issue.expected === 'never' ? 'unknown-field' : 'bad-field', field };
}

/** Identifies one version of an assignment by its items. Title, instructions and due date are left out. */
export function fingerprintOf({ seed, items }: Assignment): string {
  const fieldsOf = (item: object) => Object.entries(item).filter(([name, value]) => name !== 'draft' && value !== undefined);
  const text = JSON.stringify(items.map((item) => fieldsOf(item).sort(([a], [b]) => (a < b ? -1 : 1))));
  return [seed, ~seed].map((start) => (finish(mixText(start, text)) >>> 0).toString(16).padStart(8, '0')).join('');
}

/** The form in which ids are compared and seed variants. Case, spaces and full-width characters do not count. */
export function studentKey(id: string): string {
  return id.normalize('NFKC').toLowerCase().replace(/\s/g, '');
}
