/** Ranks items by how well they answer a typed question. A question has many words that no item has, so not all need to match. */

const FILLERS = new Set(
  (
    'a an and are as at be because before but by can cannot could do does doesn don for from happen happens has have how if in is isn it ' +
    'its just must necessary need needed needs not of on only or raft require required rule s should so t than that the their them then ' +
    'there they this to use uses we what when which why will with without would algorithm protocol consensus ' +
    'actually also always anyway correctly each i mean means really satisfy set still well no such thing'
  ).split(' '),
);
const HAN = /\p{Script=Han}/u;
/** Words that are in nearly every Chinese question. */
const CHINESE_FILLERS = /为什么|为何|需要|必须|什么/g;

/** How much a word counts in each part of an item, and how much a keyword of several words adds. */
const WEIGHT = { title: 3, keyword: 2.5, sentence: 0.5, phrase: 4 } as const;
/** An item is listed if it has this part of the best score. */
const MIN_SHARE = 0.5;
/** An item fits if it has this part of the question's words, by their importance. */
const MIN_COVERAGE = 0.65;
/** The importance of a word that is in no title or keyword. */
const OTHER_IMPORTANCE = 2;
const MAX_RESULTS = 6;
/** A shorter word does not stand for the beginning of a longer one. */
const MIN_PREFIX = 3;

/**
 * Returns the stems of a text. Chinese has no blanks, so every two adjacent characters count as a word.
 * Readers often search for "skew", but the texts call it "drift".
 */
function stemsOf(text: string): readonly string[] {
  const words =
    text
      .toLowerCase()
      .replace(/\bskew\b/g, 'drift')
      .replace(CHINESE_FILLERS, ' ')
      .match(/\p{Script=Han}+|[a-z0-9]+/gu) ?? [];
  return words.flatMap((word) => {
    if (HAN.test(word)) return word.length === 1 ? [word] : Array.from({ length: word.length - 1 }, (_, at) => word.slice(at, at + 2));
    return FILLERS.has(word) ? [] : [word.replace(/(?<=.{3})(?:ies|ing|ed|es|s|e|y)$/, '').replace(/(.)\1$/, '$1')];
  });
}

export interface Searchable {
  readonly title: string;
  readonly keywords: readonly string[];
  readonly sentences: string;
}

interface Indexed<Item> {
  readonly item: Item;
  readonly weights: ReadonlyMap<string, number>;
  /** The keywords of several words, as stems between blanks. */
  readonly phrases: readonly string[];
}

function indexOf<Item>(item: Item, { title, keywords, sentences }: Searchable): Indexed<Item> {
  const parts = [
    [sentences, WEIGHT.sentence],
    [keywords.join(' '), WEIGHT.keyword],
    [title, WEIGHT.title],
  ] as const;
  const weights = new Map(parts.flatMap(([text, weight]) => stemsOf(text).map((stem) => [stem, weight] as const)));
  const phrases = keywords.map(stemsOf).flatMap((stems) => (stems.length > 1 ? ` ${stems.join(' ')} ` : []));
  return { item, weights, phrases };
}

export interface Matches<Item> {
  /** The best items first. */
  readonly items: readonly Item[];
  /** The best item lacks so much of the question that it may answer another one. */
  readonly isPartial: boolean;
}

/** With `coverage`, items that fit the whole question displace the others. It suits texts without chosen keywords. */
type Order = 'score' | 'coverage';

/** Indexes the items, and returns a function that searches them. */
export function questionSearch<Item>(
  items: readonly Item[],
  describe: (item: Item) => Searchable,
  order: Order = 'score',
): (query: string) => Matches<Item> {
  const indexed = items.map((item) => indexOf(item, describe(item)));
  return (query) => matchesIn(indexed, query, order);
}

function matchesIn<Item>(items: readonly Indexed<Item>[], query: string, order: Order): Matches<Item> {
  const stems = stemsOf(query);
  // Text after a question mark only comments on the question.
  const asked = stemsOf(query.replace(/[?？].*/s, ''));
  const words = [...new Set(stems)].map((stem) => {
    // The last word may not be finished yet.
    const isPrefix =
      stem === stems.at(-1) && (stem.length >= MIN_PREFIX || stems.length === 1) && !items.some(({ weights }) => weights.has(stem));
    const found = items.map(({ weights }) =>
      isPrefix ? Math.max(0, ...[...weights].map(([word, weight]) => (word.startsWith(stem) ? weight : 0))) : (weights.get(stem) ?? 0),
    );
    const subjects = found.filter((weight) => weight > WEIGHT.sentence).length;
    const rarity = Math.log(1 + items.length / Math.max(1, subjects));
    // Most pairs of Chinese characters are no words.
    const otherImportance = HAN.test(stem) ? 0 : OTHER_IMPORTANCE;
    const importance = subjects > 0 ? rarity : otherImportance;
    return { found, rarity, importance: asked.includes(stem) ? importance : 0 };
  });
  const ranked = items
    .map(({ item, phrases }, position) => {
      const phraseScore = WEIGHT.phrase * phrases.filter((phrase) => ` ${stems.join(' ')} `.includes(phrase)).length;
      const score = phraseScore + sum(words.map(({ found, rarity }) => (found[position] ?? 0) * rarity));
      return { item, score, covered: sum(words.map(({ found, importance }) => (found[position] ? importance : 0))) };
    })
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score);
  const needed = MIN_COVERAGE * sum(words.map(({ importance }) => importance));
  const fitting = order === 'coverage' ? ranked.filter(({ covered }) => covered >= needed) : [];
  const candidates = fitting.length > 0 ? fitting : ranked;
  const [best] = candidates;
  if (best === undefined) return { items: [], isPartial: false };
  const listed = candidates.filter(({ score }) => score >= MIN_SHARE * best.score).slice(0, MAX_RESULTS);
  return { items: listed.map(({ item }) => item), isPartial: best.covered < needed };
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
