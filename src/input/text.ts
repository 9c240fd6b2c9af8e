/** Decodes UTF-8 and UTF-16 in pieces. Other encodings are reported; only `decodeAnyText` guesses. */
import { concat, hasMagic, NO_BYTES } from './content.ts';
import type { InputCause } from './problem.ts';

export type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be';

/** Text may have this share of control characters, as logs do after a crash. Random bytes have about a tenth. */
const CONTROL_SHARE = 0.02;
/** A run of zeros counts once. Tabs, line ends, backspace and the escape of terminal colours do not count. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what it finds.
const CONTROL = /\0+|[\x01-\x06\x0e-\x1a\x1c-\x1f]/g;

/** The encoding to try for a file that starts with `head`, or undefined if it is not text. */
export function encodingOf(head: Uint8Array): Encoding | undefined {
  // UTF-32 has a byte order mark, so it is text; decoding it as UTF-8 reports the encoding.
  if (hasMagic(head, '\xff\xfe\0\0') || hasMagic(head, '\0\0\xfe\xff')) return 'utf-8';
  if (hasMagic(head, '\xff\xfe')) return 'utf-16le';
  if (hasMagic(head, '\xfe\xff')) return 'utf-16be';
  const encoding = unmarkedUtf16(head) ?? 'utf-8';
  const text = previewText(head, encoding);
  const controls = text.match(CONTROL) ?? [];
  const others = text.length - controls.join('').length;
  return controls.length <= Math.ceil(others * CONTROL_SHARE) ? encoding : undefined;
}

/** Without a byte order mark, UTF-16 shows in the zero that accompanies each ASCII character. */
function unmarkedUtf16(head: Uint8Array): Encoding | undefined {
  const zeros = [0, 0];
  for (let at = head.indexOf(0); at >= 0; at = head.indexOf(0, at + 1)) zeros[at % 2] = (zeros[at % 2] ?? 0) + 1;
  const [even = 0, odd = 0] = zeros;
  if (Math.max(even, odd) < head.length / 8 || Math.min(even, odd) > Math.max(even, odd) / 8) return undefined;
  return odd > even ? 'utf-16le' : 'utf-16be';
}

/** Decodes leniently, for recognising a file. */
export function previewText(head: Uint8Array, encoding: Encoding): string {
  return new TextDecoder(encoding).decode(head);
}

/** One character for each byte. */
export function latin1Text(bytes: Uint8Array): string {
  const CHUNK = 8_192;
  let text = '';
  for (let at = 0; at < bytes.length; at += CHUNK) text += String.fromCharCode(...bytes.subarray(at, at + CHUNK));
  return text;
}

/** The inverse of `latin1Text`. `Uint8Array.from` would first build an array of eight bytes for each character. */
export function latin1Bytes(text: string): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at);
  return bytes;
}

/** For text in which only ASCII must be exact. What is not valid Unicode is read as GBK if it looks like it, and otherwise as Latin-1. */
export function decodeAnyText(bytes: Uint8Array, encoding: Encoding = 'utf-8'): string {
  try {
    return new TextDecoder(encoding, { fatal: encoding === 'utf-8' }).decode(bytes);
  } catch {
    const latin1 = latin1Text(bytes);
    return /[\x80-\xff]/.test(latin1.replace(/[\xa1-\xf7][\xa1-\xfe]/g, '')) ? latin1 : new TextDecoder('gbk').decode(bytes);
  }
}

/** Decodes the pieces and drops byte order marks at their start. After `report` returns, invalid bytes become U+FFFD. */
export async function* decode(
  pieces: AsyncIterable<Uint8Array>,
  encoding: Encoding,
  report: (cause: InputCause) => void,
): AsyncGenerator<string> {
  let decoder = new TextDecoder(encoding, { fatal: true, ignoreBOM: true });
  let line = 1;
  let isStart = true;
  const textOf = (bytes: Uint8Array) => {
    let text: string;
    try {
      text = decoder.decode(bytes);
    } catch {
      decoder = new TextDecoder(encoding, { ignoreBOM: true });
      text = decoder.decode(bytes);
      report({ code: 'encoding', line: line + lineEnds(text.slice(0, text.indexOf('\ufffd'))) });
    }
    line += lineEnds(text);
    if (isStart) text = text.replace(/^\ufeff+/, '');
    isStart &&= text === '';
    return text;
  };
  // Whole characters are decoded without the `stream` option, which is several times slower in Node.
  let rest = NO_BYTES;
  for await (const piece of pieces) {
    const bytes = rest.length === 0 ? piece : concat([rest, piece]);
    const end = endOfWholeCharacters(bytes, encoding);
    rest = bytes.subarray(end);
    yield textOf(bytes.subarray(0, end));
  }
  if (rest.length > 0) yield textOf(rest);
}

function lineEnds(text: string): number {
  let count = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count += 1;
  return count;
}

function endOfWholeCharacters(bytes: Uint8Array, encoding: Encoding): number {
  if (encoding !== 'utf-8') {
    const end = bytes.length - (bytes.length % 2);
    const isHighSurrogate = ((bytes[encoding === 'utf-16le' ? end - 1 : end - 2] ?? 0) & 0xfc) === 0xd8;
    return isHighSurrogate ? end - 2 : end;
  }
  for (let back = 1; back <= 3; back += 1) {
    const byte = bytes[bytes.length - back] ?? 0;
    if (byte < 0x80) break;
    // The leading ones of a first byte give the length of its sequence.
    if (byte >= 0xc0) return Math.clz32(~byte << 24) > back ? bytes.length - back : bytes.length;
  }
  return bytes.length;
}

/** Splits text into batches of lines without their ends. A line over `limit` is reported once and shortened. */
export async function* splitLines(
  pieces: AsyncIterable<string>,
  separator: '\n' | '\r',
  limit: number,
  report: (cause: InputCause) => void,
): AsyncGenerator<readonly string[]> {
  let isReported = false;
  const finish = (line: string) => {
    const bare = line.endsWith('\r') ? line.slice(0, -1) : line;
    if (bare.length <= limit) return bare;
    if (!isReported) report({ code: 'long-line', limit });
    isReported = true;
    return bare.slice(0, limit);
  };
  let rest = '';
  for await (const piece of pieces) {
    const lines = piece.split(separator);
    lines[0] = rest.length > limit + 1 ? rest : rest + lines[0];
    rest = lines.pop() ?? '';
    if (lines.length > 0) yield lines.map(finish);
  }
  if (rest !== '') yield [finish(rest)];
}
