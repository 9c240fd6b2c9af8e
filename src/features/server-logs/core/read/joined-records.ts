/** Splits a line that holds several records. Files that were joined, and records that were pasted, may have lost the line break between them. */

/** The start of one of zap's records, unless it is the value of a field or an element of a list. */
const ZAP_START = /(?<!": ?|\[|\}, ?)(?=\{"level")/;
/** The end of one JSON object and the start of the next. */
const JSON_JOINT = /(?<=\})(?=\{ ?"[\w@])/;

/**
 * The headers of etcd's own records: Raft's, those of etcd up to 3.4, and zap's JSON. Searching for a rare `mark`, which is at `offset` in
 * the header, is much faster than searching for the pattern.
 */
const HEADERS = [
  { mark: 'raft2', offset: 0, pattern: /raft\d{4}\/\d\d\/\d\d \d\d:/y },
  { mark: '|', offset: 29, pattern: /\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{6} [DINWECT] \| /y },
  { mark: '[W', offset: 0, pattern: /\[WARNING\] Deprecated/y },
  { mark: '{"level"', offset: 0, pattern: /(?<!": ?|\[|\}, ?)\{/y },
];
/** These may also be the prefix of one of the above: zap's console form, Go's logger with or without brackets, logfmt, and a lab's line. */
const OTHER_HEADER =
  /\d{4}-\d\d-\d\dT[\d:.+Z-]{8,25}\t[a-z]{4,6}\t|\[?\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d\.\d{3}|level=[a-z]{4,6} ts=|\d{6} [A-Z][A-Z\d]{2,3} S\d/g;
/** In a journal, etcd up to 3.3 writes no header of its own. */
const SYSLOG_HEADER = /[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d [\w.-]{1,99} [\w@./-]{1,99}\[\d{1,9}\]: /g;
/** A prefix ends in a separator, so a header that follows one of these characters follows another line. */
const END_OF_LINE = /[\w)}?!.]/;

/** The prefixes of two lines are compared by this many characters, and their lengths may differ by `PREFIX_VARIATION`. */
const SHAPE_LENGTH = 12;
const PREFIX_VARIATION = 24;

function positionsOf(header: RegExp, text: string): number[] {
  const positions: number[] = [];
  header.lastIndex = 0;
  for (let found = header.exec(text); found !== null; found = header.exec(text)) positions.push(found.index);
  return positions;
}

function headersIn(text: string): readonly number[] {
  const positions: number[] = [];
  for (const { mark, offset, pattern } of HEADERS) {
    for (let at = text.indexOf(mark, offset); at >= 0; at = text.indexOf(mark, at + 1)) {
      pattern.lastIndex = at - offset;
      if (pattern.test(text)) positions.push(at - offset);
    }
  }
  return positions.length > 1 ? positions.sort((a, b) => a - b) : positions;
}

const shapeOf = (text: string): string => text.replace(/\p{L}/gu, 'a').replace(/\d/g, '0');

/** Returns where the record with this header begins. It has a prefix if the text before the header resembles the line's own prefix. */
function startOf(text: string, header: number, prefixLength: number): number {
  const shapeAt = (from: number): string => shapeOf(text.slice(from, from + Math.min(prefixLength, SHAPE_LENGTH)));
  const shape = shapeAt(0);
  for (let distance = 0; distance <= PREFIX_VARIATION && prefixLength > 0; distance++) {
    for (const from of [header - prefixLength - distance, header - prefixLength + distance])
      if (from > prefixLength && from < header && shapeAt(from) === shape) return from;
  }
  return header;
}

/** Cuts the text before each record but the first. `headers` are the positions of the records' headers. */
function splitAt(text: string, headers: readonly number[]): readonly string[] {
  if (headers.length < 2) return [text];
  const [first = 0, ...others] = headers;
  const starts = [0, ...others.map((header) => startOf(text, header, first))];
  return starts.map((from, i) => text.slice(from, starts[i + 1]));
}

function splitAfterJson(text: string): readonly string[] {
  const next = headersIn(text).find((header) => text.charAt(header - 1) === '}');
  return next === undefined ? [text] : [text.slice(0, next), ...recordsIn(text.slice(next))];
}

export function recordsIn(text: string): readonly string[] {
  // A value in JSON may itself be a record, so there only the JSON's own structure counts.
  if (text.startsWith('{"level"')) return text.split(ZAP_START).flatMap((part) => (part.endsWith('}') ? part : splitAfterJson(part)));
  if (text.startsWith('{"') && text.endsWith('}')) return text.includes('}{') ? text.split(JSON_JOINT) : [text];
  const inJournal = text.includes(']: ', text.indexOf(']: ') + 1) ? positionsOf(SYSLOG_HEADER, text) : [];
  if (inJournal.length > 1) return splitAt(text, inJournal);
  const headers = headersIn(text);
  const first = headers[0];
  if (first === undefined) return splitAt(text, positionsOf(OTHER_HEADER, text));
  return splitAt(text, first > 0 && END_OF_LINE.test(text.charAt(first - 1)) ? [0, ...headers] : headers);
}
