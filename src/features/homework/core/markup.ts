/** Reduces HTML, the XML of office documents, and RTF to their text and the addresses of their links. */
import { decodeHTML } from 'entities/decode';

const TAG = /<\/?([a-z][\w:-]*)(\s[^<>]*)?\/?>/gi;
/** Paragraphs, line breaks and cells of HTML, Office Open XML and OpenDocument. Other tags may stand in the middle of a link. */
const BREAKING_TAG = /^(?:\w+:)?(?:p|br|cr|tab|line-break|div|li|tr|td|th|h\d?|pre|blockquote|title|script|si|c|instrText)$/i;
const PAYLOAD = /homework(?:=|%3D)([\w-]*)/gi;

export function isMarkup(text: string): boolean {
  return /<(?:!doctype|\?xml|html|body|p|br|div|a|span|pre|table)(?:\s[^<>]*)?\/?>/i.test(text);
}

const payloadsIn = (text: string): readonly string[] => [...text.matchAll(PAYLOAD)].map(([, payload = '']) => payload);

export function markupText(markup: string): string {
  const addresses = new Set<string>();
  const stripped = markup.replace(TAG, (_tag, name: string, attributes = '') => {
    if (attributes.includes('homework')) for (const payload of payloadsIn(decodeHTML(attributes))) addresses.add(payload);
    return BREAKING_TAG.test(name) ? '\n' : '';
  });
  const lines = decodeHTML(stripped).split('\n');
  const text = lines.flatMap((line) => line.trim() || []).join('\n');
  // An address that the text shows is one link, not two, even if the address is shortened.
  const shown = new Set(payloadsIn(text.replaceAll('\n', '')));
  // In sorted order, a payload is followed by those that start with it.
  const hidden = [...new Set([...shown, ...addresses])]
    .sort()
    .filter((payload, at, { [at + 1]: next = '' }) => !shown.has(payload) && !(shown.has(next) && next.startsWith(payload)));
  return [text, ...hidden.map((payload) => `homework=${payload}`)].join('\n\n');
}

const RTF_TOKEN = /\\([a-z]+)(-?\d+)? ?|\\'([\da-f]{2})|\\([\s\S])|[{}\r\n]|([^\\{}\r\n]+)/gi;
const RTF_SYMBOLS: Readonly<Record<string, string>> = { '\n': '\n', '\r': '\n', '~': ' ', _: '-', '-': '', '*': '' };

export function rtfText(rtf: string): string {
  /** The number of substitute characters that follow each Unicode character, and how many of them are still to come. */
  let [substitutes, toSkip] = [1, 0];
  const controlWord = (word: string, number: number): string => {
    if (word === 'uc') substitutes = number;
    toSkip = word === 'u' ? substitutes : 0;
    if (word === 'u') return String.fromCharCode(number);
    return ['par', 'line', 'cell', 'tab'].includes(word) ? '\n' : '';
  };
  return rtf.replace(RTF_TOKEN, (_token, word?: string, number?: string, hex?: string, symbol?: string, plain = '') => {
    if (word !== undefined) return controlWord(word, Number(number));
    if (symbol !== undefined) return RTF_SYMBOLS[symbol] ?? symbol;
    const text: string = hex === undefined ? plain : String.fromCharCode(Number.parseInt(hex, 16));
    const kept = text.slice(toSkip);
    toSkip = Math.max(0, toSkip - text.length);
    return kept;
  });
}
