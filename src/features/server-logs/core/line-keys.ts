/** Recognizes a line in another file without keeping its text. */
import type { Fact } from './facts.ts';
import type { OpenLine } from './read/open-line.ts';
import type { Micros } from './time.ts';

/** Copies of a line have the same key. Different lines of one member almost never do. */
export type LineKey = number;

/** The keys of the lines that each counting fact stands for. */
export type LineKeys = Map<Fact, LineKey[]>;

/** Keeps the keys of different texts from the same second apart. A time plus a digest times this is still an exact number. */
const SPREAD = 2 ** 20;

const FNV_PRIME = 0x0100_0193;

function digestOf(text: string): number {
  let digest = 0;
  for (let at = 0; at < text.length; at++) digest = Math.imul(digest ^ text.charCodeAt(at), FNV_PRIME);
  return digest;
}

/** Returns the record without its wrappers. A file's first line of zap is read field by field, but must get the same key as elsewhere. */
function recordOf({ text, fields, message }: OpenLine): string {
  if (typeof fields === 'string') return fields;
  return text.startsWith('{"level"') ? text : message;
}

/** `took` is the duration of a slow request, or 0. These are the commonest lines, and their time and duration tell them apart. */
export function lineKeyOf(line: OpenLine, at: Micros, took: Micros): LineKey {
  const digest = took > 0 ? Math.imul(took, FNV_PRIME) : digestOf(recordOf(line));
  return at + (digest >>> 0) * SPREAD;
}
