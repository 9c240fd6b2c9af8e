/// <reference path="./papaparse.d.ts" />
/** A CSV file whose cells can be replaced while every other byte stays as it is. */
import Papa from 'papaparse';
import { decodeAnyText, encodingOf, latin1Text } from '#input';

export interface Cell {
  /** Decoded and trimmed. */
  readonly text: string;
  /** The range in the file's code units, including quotes. */
  readonly start: number;
  readonly end: number;
}

export interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

export interface Table {
  readonly rows: readonly (readonly Cell[])[];
  readonly separator: string;
  readonly lineEnd: string;
  /** False for a legacy encoding, in which only ASCII can be written safely. */
  readonly isUnicode: boolean;
  /** Returns the file with the edits, which must not overlap. */
  edited(edits: readonly Edit[]): Uint8Array<ArrayBuffer>;
}

export type TableProblem = { readonly code: 'not-csv' } | { readonly code: 'bad-quotes'; readonly row: number };

const SEPARATORS = [',', ';', '\t', '|'];
const SAMPLE_ROWS = 50;

const bytesOf = (units: string): Uint8Array<ArrayBuffer> => Uint8Array.from(units, (unit) => unit.charCodeAt(0));

/** A cell as it is written: quoted where necessary, and never a formula. */
export function cellText(text: string, { separator }: Table): string {
  return Papa.unparse([[text]], { delimiter: separator, escapeFormulae: true });
}

export function readTable(bytes: Uint8Array): Table | TableProblem {
  const encoding = encodingOf(bytes.subarray(0, 16_384));
  const isWide = encoding !== 'utf-8';
  if (encoding === undefined) return { code: 'not-csv' };
  // Every ASCII-compatible encoding has the same separators and quotes, so such a file is parsed byte by byte.
  const units = isWide ? new TextDecoder(encoding, { ignoreBOM: true }).decode(bytes) : latin1Text(bytes);
  if (/^(?:%PDF|PK)[^\n]*\0|^%PDF|\0\0/.test(units.slice(0, 100))) return { code: 'not-csv' };
  const start = /^(?:\ufeff|\xef\xbb\xbf)*/.exec(units)?.[0].length ?? 0;
  // The parser takes one kind of line end. The replacements keep every position.
  const body = units.slice(start).replaceAll('\r\n', ' \n').replaceAll('\r', '\n');
  const separator = separatorOf(body);
  const { data, errors } = Papa.parse(body, { delimiter: separator, newline: '\n' });
  if (errors.length > 0) return { code: 'bad-quotes', row: (errors[0]?.row ?? 0) + 1 };
  const decode = (value: string): string => (isWide || !/[\x80-\xff]/.test(value) ? value : decodeAnyText(bytesOf(value)));
  let next = start;
  const cellOf = (value: string): Cell => {
    const from = next;
    let end = from + value.length + (units[from] === '"' ? value.split('"').length + 1 : 0);
    while (end < units.length && ![separator, '\n'].includes(body[end - start] ?? '')) end += 1;
    next = end + 1;
    return { text: decode(value).trim(), start: from, end: end > from && units.startsWith('\r\n', end - 1) ? end - 1 : end };
  };
  const edited: Table['edited'] = (edits) => {
    let [text, position] = ['', 0];
    for (const edit of edits.toSorted((a, b) => a.start - b.start)) {
      text += units.slice(position, edit.start) + (isWide ? edit.text : latin1Text(new TextEncoder().encode(edit.text)));
      position = edit.end;
    }
    text += units.slice(position);
    return isWide ? utf16Bytes(text, encoding === 'utf-16le') : bytesOf(text);
  };
  const lineEnd = /\r\n|\r|\n/.exec(units)?.[0] ?? '\r\n';
  return { rows: data.map((row) => row.map(cellOf)), separator, lineEnd, isUnicode: isWide || isUtf8(bytes), edited };
}

/** The separator that gives the most rows the same number of cells; on a tie, the most cells. */
function separatorOf(body: string): string {
  const fits = SEPARATORS.map((delimiter) => {
    const widths = Papa.parse(body, { delimiter, newline: '\n', preview: SAMPLE_ROWS }).data.map((row) => row.length);
    return Math.max(0, ...widths.map((width) => (width < 2 ? 0 : widths.filter((each) => each === width).length + 1 - 1 / width)));
  });
  return SEPARATORS[fits.indexOf(Math.max(...fits))] as string;
}

function isUtf8(bytes: Uint8Array): boolean {
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return true;
  } catch {
    return false;
  }
}

function utf16Bytes(text: string, isLittleEndian: boolean): Uint8Array<ArrayBuffer> {
  const view = new DataView(new ArrayBuffer(2 * text.length));
  for (let at = 0; at < text.length; at += 1) view.setUint16(2 * at, text.charCodeAt(at), isLittleEndian);
  return new Uint8Array(view.buffer);
}
