/** Finds the nodes and log entries that a sentence names, in English and Chinese, so that pointing at them can highlight them. */
import { MENTIONS_EN } from './text/en.ts';
import { MENTIONS_ZH } from './text/zh.ts';

export interface Mention {
  readonly type: 'node' | 'entry';
  /** Node ids, or log indexes. */
  readonly numbers: readonly number[];
}

export interface SentencePart {
  readonly text: string;
  readonly mention?: Mention;
}

const MENTION = new RegExp(`(${MENTIONS_EN.node}|${MENTIONS_ZH.node})|(${MENTIONS_EN.entry}|${MENTIONS_ZH.entry})`, 'g');
const RANGE = new RegExp(`${MENTIONS_EN.range}|${MENTIONS_ZH.range}`);

/** The most entries that one mention highlights: the last ones of its range. */
const MAX_ENTRIES = 64;

/** The texts of the parts add up to the sentence. */
export function splitMentions(sentence: string): readonly SentencePart[] {
  const parts: SentencePart[] = [];
  let end = 0;
  for (const { 0: text, 1: nodes, index } of sentence.matchAll(MENTION)) {
    if (index > end) parts.push({ text: sentence.slice(end, index) });
    parts.push({ text, mention: { type: nodes === undefined ? 'entry' : 'node', numbers: numbersIn(text) } });
    end = index + text.length;
  }
  return end < sentence.length ? [...parts, { text: sentence.slice(end) }] : parts;
}

function numbersIn(text: string): readonly number[] {
  const numbers = (text.match(/\d+/g) ?? []).map(Number);
  if (!RANGE.test(text)) return numbers;
  const last = numbers.at(-1) ?? 0;
  const first = Math.max(numbers.length > 1 ? (numbers[0] ?? 1) : 1, last - MAX_ENTRIES + 1);
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, offset) => first + offset);
}
