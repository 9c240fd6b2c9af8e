/** Finds the sentence of a text that best shows why it matches a query. */
import { normalizeQuery, termsOf, withoutStopWords, wordSplitter } from './terms.ts';

const SENTENCE_END = /(?<=[.?!:])\s+(?=[^a-z])|(?<=[。？！])|\n+/;
const MAX_LENGTH = 170;
/** The characters that an excerpt keeps before the first word that matches. */
const LEAD = 50;

function withoutMarkup(text: string): string {
  return text
    .replace(/^\s*\| | \|$/gm, '')
    .replaceAll(' | ', ' · ')
    .replace(/!?\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/[*`]|^\s*(?:[->]|\d+\.) /gm, '');
}

/** Returns the first of the sentences with the most words of the query; undefined if no sentence has any. */
export function matchingSentence(text: string, query: string): string | undefined {
  const wordsOf = wordSplitter();
  const wanted = wordsOf(withoutStopWords(normalizeQuery(query))).map(({ stem }) => stem);
  let best = { sentence: '', count: 0, spelling: '' };
  for (const sentence of withoutMarkup(text).split(SENTENCE_END)) {
    const words = wordsOf(sentence);
    const found = wanted.flatMap((stem) => words.find((word) => termsOf(word).includes(stem)) ?? []);
    if (found.length > best.count) best = { sentence: sentence.trim(), count: found.length, spelling: found[0]?.spelling ?? '' };
  }
  return best.count === 0 ? undefined : excerpt(best.sentence, best.spelling);
}

/** Returns the first sentence that contains exactly this piece of Markdown, as plain text. */
export function sentenceWith(text: string, piece: string): string {
  const sentence = text.split(SENTENCE_END).find((each) => each.includes(piece)) ?? piece;
  return excerpt(withoutMarkup(sentence).trim(), withoutMarkup(piece).toLowerCase());
}

function excerpt(sentence: string, word: string): string {
  if (sentence.length <= MAX_LENGTH) return sentence;
  const start = sentence.lastIndexOf(' ', sentence.toLowerCase().indexOf(word) - LEAD) + 1;
  const rest = sentence.slice(start);
  const shortened = rest.length > MAX_LENGTH ? `${rest.slice(0, MAX_LENGTH).replace(/ \w*$/, '')}…` : rest;
  return start > 0 ? `…${shortened}` : shortened;
}
