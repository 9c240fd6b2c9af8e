/** Reads and writes assignments and results, as file text and as links. */
import * as v from 'valibot';
import { deflate, encodeLink, inflate, openingScenario, plainOf, presetScenario } from '#scenario';
import { finish, mixText } from '#sim';
import { ASSIGNMENT, type Assignment, HOMEWORK_LIMITS, RESULT, type Result } from './format.ts';

export type HomeworkDocument = Assignment | Result;

export type DocumentProblem =
  | { readonly code: 'not-homework' | 'not-json' | 'cut-off' | 'too-large' | 'later-version' }
  | { readonly code: 'bad-field'; readonly field: string };

export type ReadDocument =
  | { readonly ok: true; readonly document: HomeworkDocument }
  | { readonly ok: false; readonly problem: DocumentProblem };

/** The parameter of a link's fragment that carries a document. */
export const LINK_PARAMETER = 'homework';

/** Also matches a link whose `?` and `=` were percent-encoded, or whose `&` became `&amp;`. */
const LINKED = /homework(?:=|%3D)([\w-]*)/gi;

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
  // A mail's HTML has each link twice, as the address and as its text.
  const payloads = new Map([...text.matchAll(LINKED)].map(({ 0: all, 1: payload = '', index }) => [payload, index + all.length]));
  if (payloads.size === 0) return [failed({ code: 'not-homework' })];
  return [...payloads].map(([payload, end]) => readWrapped(payload, text.slice(end, end + HOMEWORK_LIMITS.document)));
}

/** Mail programs break long links into lines. The following lines are added until the payload is complete. */
function readWrapped(payload: string, rest: string): ReadDocument {
  const continuation = /^(?:\r?\n[> ]*[\w-]+)+/.exec(rest)?.[0].split(/\r?\n[> ]*/) ?? [];
  const whole = readPayload(payload);
  // Text after the link rarely looks like more than a line or two of payload.
  for (let extra = 0; !whole.ok && extra < Math.min(4, continuation.length); extra++) {
    const joined = readPayload(payload + continuation.slice(0, continuation.length - extra).join(''));
    if (joined.ok) return joined;
  }
  return whole;
}

export function readPayload(payload: string): ReadDocument {
  const text = inflate(payload, 3 * HOMEWORK_LIMITS.document);
  if (text.ok) return readJson(text.value);
  return failed({ code: text.problem.code === 'too-large' ? 'too-large' : 'cut-off' });
}

function readJson(text: string): ReadDocument {
  if (text.length > HOMEWORK_LIMITS.document) return failed({ code: 'too-large' });
  let raw: unknown;
  try {
    raw = JSON.parse(text);
  } catch {
    return failed({ code: 'not-json' });
  }
  const { format, version } = Object(raw);
  if (format !== 'flotilla-assignment' && format !== 'flotilla-result') return failed({ code: 'not-homework' });
  if (typeof version === 'number' && version > 1) return failed({ code: 'later-version' });
  const parsed = v.safeParse(format === 'flotilla-result' ? RESULT : ASSIGNMENT, raw, { abortEarly: true });
  if (parsed.success) return { ok: true, document: parsed.output };
  return failed({ code: 'bad-field', field: plainOf(v.getDotPath(parsed.issues[0]) ?? '').slice(0, 60) });
}

/** Identifies the questions of an assignment. The title is left out, so that correcting it keeps the results valid. */
export function fingerprintOf({ seed, items }: Assignment): string {
  const text = JSON.stringify(items.map((item) => Object.entries(item).sort(([a], [b]) => (a < b ? -1 : 1))));
  return [seed, ~seed].map((start) => (finish(mixText(start, text)) >>> 0).toString(16).padStart(8, '0')).join('');
}

/** The form in which ids are compared and seed variants. Case, spaces and full-width characters do not count. */
export function studentKey(id: string): string {
  return id.normalize('NFKC').toLowerCase().replace(/\s/g, '');
}
