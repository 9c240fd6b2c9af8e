/** Reads when a step happens, and the steps `expect` and `fail`, which check a condition. */
import { type FrameNumber, LIMITS, type VirtualTime } from '#sim';
import { NOTE_LENGTH } from '../bookmark.ts';
import type { DefinedNames } from '../condition/names.ts';
import { isPlain } from '../plain-text.ts';
import { type Claim, readClaim } from './expect.ts';
import { LineReader, microsOf, unquoted } from './line.ts';
import { FileTrouble } from './problem.ts';
import type { Action } from './read.ts';
import { colonIn, type Line } from './source-line.ts';

export type Moment =
  | { readonly type: 'now' }
  | { readonly type: 'at'; readonly time: VirtualTime }
  /** So long after the step before. With `upTo`, a uniformly random time between the two. */
  | { readonly type: 'after'; readonly micros: VirtualTime; readonly upTo?: VirtualTime }
  /** After the first frame that is at least so long after the step before. */
  | { readonly type: 'past'; readonly micros: VirtualTime }
  /** After that frame; at that time, if it is given. */
  | { readonly type: 'step'; readonly frame: FrameNumber; readonly at: VirtualTime | undefined }
  | { readonly type: 'when'; readonly claim: Claim; readonly within?: VirtualTime }
  /** Only if it does not come true in frames that are less than so long after the step before. */
  | { readonly type: 'unless'; readonly claim: Claim; readonly micros: VirtualTime };

export function readMoment(line: Line, names: DefinedNames): { readonly moment: Moment; readonly rest: Line } {
  const [first = ''] = /^[a-z]+/.exec(line.text) ?? [];
  if (!isMoment(first)) return { moment: { type: 'now' }, rest: line };
  const colon = colonIn(line.text);
  if (colon < 0) throw new FileTrouble('expected', line.at + line.text.length, ':');
  const after = line.text.slice(colon + 1);
  const rest = { ...line, text: after.trim(), at: line.at + colon + 1 + after.length - after.trimStart().length };
  const words = line.text.slice(first.length, colon);
  const at = line.at + first.length;
  const [, claim = words, time = ''] = /^(.*)\swithin\s+([^\s"]+)\s*$/.exec(words) ?? [];
  if (first === 'when') {
    const limit = /^\d/.test(time) && { within: timeOf(time, at + words.lastIndexOf(time)) };
    return { moment: { type: 'when', claim: claimOf(names, limit ? claim : words, at), ...limit }, rest };
  }
  if (first === 'unless') {
    if (time === '') throw new FileTrouble('expected', line.at + colon, 'within 60ms');
    return { moment: { type: 'unless', claim: claimOf(names, claim, at), micros: timeOf(time, at + words.lastIndexOf(time)) }, rest };
  }
  const reader = new LineReader(words, at, names);
  const moment = momentOf(first, reader);
  reader.end();
  return { moment, rest };
}

export function readExpectation(line: Line, names: DefinedNames): Action {
  // `for` is a keyword only before a time, because it can also name a node.
  const [, until = ''] = /\s((?:by|within)\s+\S+|for\s+[\d.]+[a-z]+)$/.exec(line.text) ?? [];
  const [, extra] = /\s(?:by|within|for)\s+[\d.]+[um]?s\s+([^\s"][^"]*)$/.exec(line.text) ?? [];
  if (extra !== undefined) throw new FileTrouble('unexpected', line.at + line.text.length - extra.length, extra);
  const apart = /\s(?:by|within)\s+(\d\S*\s+[a-z]+)$/.exec(line.text);
  if (apart !== null) timeOf(apart[1] ?? '', line.at + line.text.length - (apart[1] ?? '').length);
  const words = line.text.slice('expect'.length, until === '' ? undefined : -until.length);
  const claim = claimOf(names, words, line.at + 'expect'.length);
  if (until === '') return { type: 'expect', claim, by: undefined, relative: false };
  const [word = '', time = ''] = until.split(/\s+/);
  const by = timeOf(time, line.at + line.text.length - time.length);
  return { type: 'expect', claim, by, relative: word !== 'by', ...(word === 'for' && { throughout: true }) };
}

/** Reads `fail "REASON" if CONDITION`. */
export function readFailure({ text, at }: Line, names: DefinedNames): Action {
  const [head, quoted = ''] = /^fail\s+("(?:[^"\\]|\\.)+")\s+if\s/.exec(text) ?? [];
  if (head === undefined) throw new FileTrouble('expected', at, 'fail "…" if …');
  const reason = unquoted(quoted, at);
  if (reason.length > NOTE_LENGTH || !isPlain(reason)) throw new FileTrouble('bad-text', at, `${NOTE_LENGTH}`);
  return { type: 'fail', reason, claim: claimOf(names, text.slice(head.length), at + head.length) };
}

function claimOf(names: DefinedNames, words: string, at: number): Claim {
  return readClaim(words.trim(), at + words.length - words.trimStart().length, names);
}

const MOMENTS = ['at', 'after', 'past', 'step', 'when', 'unless'] as const;

function isMoment(word: string): word is (typeof MOMENTS)[number] {
  return MOMENTS.some((each) => each === word);
}

function timeOf(text: string, at: number): VirtualTime {
  const micros = microsOf(text);
  if (micros === undefined) throw new FileTrouble('bad-time', at, '600s');
  return micros;
}

function momentOf(word: 'at' | 'after' | 'past' | 'step', line: LineReader): Moment {
  if (word === 'at') return { type: 'at', time: line.time(Number.MAX_SAFE_INTEGER) };
  if (word === 'after' || word === 'past') {
    const [at, micros] = [line.peek()?.at ?? 1, line.time()];
    if (word === 'past' || !line.has('to')) return { type: word, micros };
    const upTo = line.time();
    if (upTo < micros) throw new FileTrouble('bad-range', at);
    return { type: word, micros, upTo };
  }
  const frame = line.whole(0, LIMITS.frames);
  return { type: 'step', frame, at: line.has('at') ? line.time(Number.MAX_SAFE_INTEGER) : undefined };
}
