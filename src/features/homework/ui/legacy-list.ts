/**
 * Decodes a class list that version 1 of the stored grading holds in a code page, or in UTF-16 without a byte order mark. The stored
 * decisions name its columns and rows by the texts that this guess gives, so it must never change. New lists are never guessed.
 */
import { latin1Bytes, latin1Text } from '#common';
import { type TableText, unicodeText } from '../core/index.ts';

export function legacyListText(bytes: Uint8Array): TableText {
  const encoding = utf16Of(bytes.subarray(0, 16_384));
  if (encoding !== undefined) return unicodeText(new TextDecoder(encoding, { ignoreBOM: true }).decode(bytes), encoding);
  // Every ASCII-compatible encoding has the same separators and quotes, so each byte is parsed as one unit.
  return {
    units: latin1Text(bytes),
    isUnicode: false,
    decodeCell,
    encodeCell: (text) => latin1Text(new TextEncoder().encode(text)),
    bytesOf: latin1Bytes,
  };
}

/** Without a byte order mark, UTF-16 shows in the zero that accompanies each ASCII character. */
function utf16Of(head: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  const mark = latin1Text(head.subarray(0, 2));
  if (mark === '\xff\xfe') return 'utf-16le';
  if (mark === '\xfe\xff') return 'utf-16be';
  const zerosAt = (parity: number): number => head.filter((byte, at) => byte === 0 && at % 2 === parity).length;
  const even = zerosAt(0);
  const odd = zerosAt(1);
  const most = Math.max(even, odd);
  if (most < head.length / 8 || Math.min(even, odd) > most / 8) return undefined;
  return odd > even ? 'utf-16le' : 'utf-16be';
}

/** A cell that is not UTF-8 is read as GBK if it looks like it, and otherwise as Latin-1. */
function decodeCell(units: string): string {
  if (!/[\x80-\xff]/.test(units)) return units;
  const bytes = latin1Bytes(units);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    const looksLikeGbk = !/[\x80-\xff]/.test(units.replace(/[\xa1-\xf7][\xa1-\xfe]/g, ''));
    return looksLikeGbk ? new TextDecoder('gbk').decode(bytes) : units;
  }
}
