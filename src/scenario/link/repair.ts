/**
 * Undoes what mail, chat and course systems do to a link: `&amp;`, percent-encoding, line breaks, capitals, tracking parameters and
 * the punctuation of the sentence around it. It knows only the shape `#kind/payload?name=value&…`, so every kind of link can use it.
 * Payloads and values must be ASCII without spaces, quotes or brackets, and must not end in punctuation; base64url fits.
 */

/** The parameters that describe a run. All others belong to the screen that shows it. */
export const RUN_PARAMETERS: readonly string[] = [
  'step',
  'substep',
  'seed',
  'view',
  'axis',
  'region',
  'mark',
  'beats',
  'bp',
  'run',
  'versus',
  'versus-step',
  'title',
];

/** The parameters whose values are free text, in which spaces and punctuation are content. */
const FREE_TEXT = /^(?:mark|bp|versus|title)$/;
/** A hand-written free text may contain a `?` that does not start a parameter. */
const SEGMENT = /(?:mark|bp|versus|title)=(?:[^&?]|\?(?![\w-]+=))*|[^&?]+/g;
/** White space and invisible characters, with the `>` that quoted mail puts after a line break. */
const BREAKS = /[\s+\u00ad\u200b-\u200f\u2060][\s>]*/g;
const LINE_BREAKS = /(?:%0D%0A|%0A|\r?\n)(?:(?:%3E|>)(?:%20| )?)*/gi;
const BREAK_IN_ESCAPE = /(%[\dA-F]?)(?:%20|%0D|%0A|%3E|[\s>])+/gi;
/** Matches the remainder of `&amp;` or `&#38;` after splitting at `&`. */
const ENTITY = /^(?:amp;|#0*38;|#x26;)+/i;
export const MAX_ENCODINGS = 4;

/** Returns the fragment as Flotilla writes it, with its `#`, or '' if it is empty. A link that Flotilla wrote keeps its meaning. */
export function repairFragment(fragment: string): string {
  const body = fragment.replace(/^(?:\s|#|%23)+[!/]?/, '');
  const segments = segmentsOf(body, MAX_ENCODINGS);
  const path = body.startsWith('?') ? '' : (segments.shift() ?? '');
  const parameters = segments.filter((segment) => segment !== '');
  // Ids and kinds are in lower case. `#v1/` without its payload is a cut link, not a preset.
  const tidyPath = path.replace(/^[^/]*/, (kind) => kind.toLowerCase()).replace(/^(?!v\d+\/)([^/]+)\/$/, '$1');
  return fragment === '' ? '' : `#${tidyPath}${parameters.length === 0 ? '' : `?${parameters.join('&')}`}`;
}

/** The parameters after the `?` of a fragment, repaired. */
export function fragmentParameters(fragment: string): URLSearchParams {
  return new URLSearchParams(repairFragment(fragment).replace(/^[^?]*/, ''));
}

function segmentsOf(text: string, encodings: number): string[] {
  return (text.replace(BREAK_IN_ESCAPE, '$1').match(SEGMENT) ?? []).flatMap((segment) => {
    const [rawName = ''] = segment.split('=', 1);
    const name = decoded(rawName).replace(BREAKS, '').replace(ENTITY, '').toLowerCase();
    if (FREE_TEXT.test(name)) return name + segment.slice(rawName.length).replace(LINE_BREAKS, '');
    const plain = decoded(segment);
    if (plain !== segment && encodings > 0) return segmentsOf(plain, encodings - 1);
    const token = tokenOf(segment.replace(BREAKS, '').replace(ENTITY, ''));
    return token.replace(/^[\w-]+=/, (start) => start.toLowerCase());
  });
}

/** Cuts the text at the first character that no payload has, and drops the punctuation at its end. */
function tokenOf(text: string): string {
  const [start = ''] = text.split(/[^!-~]|["#'()<>[\]]/, 1);
  return /^.*[\w/=-]/.exec(start)?.[0] ?? '';
}

export function decoded(text: string): string {
  return text.replace(/%[0-7][\dA-F]|(?:%[89A-F][\dA-F])+/gi, (escapes) => {
    try {
      return decodeURIComponent(escapes);
    } catch {
      return '\ufffd';
    }
  });
}

/** Repairs the part of an address before the `#`, whose values contain no spaces either. `isLast`: no fragment follows it. */
export function repairSearch(search: string, isLast: boolean): string {
  const joined = search
    .replace(/%20|%0D|%0A/gi, '')
    .replace(/&(?:amp(?:;|%3B))+/gi, '&')
    .replace(/(?!^)\?(?=[\w-]+=)/g, '&');
  return isLast ? joined.replace(/(?:[.,;:!)\]]|%3E|%22|%27|%E3%80%8[12]|%EF%BC%8[19C]){1,8}$/i, '') : joined;
}
