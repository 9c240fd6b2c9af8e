/** Finding things by everyday words: by their names, by what is said of them, and by words that mean the same. */

export interface Findable {
  readonly name: string;
  /** What else is said of it. */
  readonly more: string;
}

/** `the, of; crash, kill; write, put`: words to leave out, then groups of words that mean the same. */
export interface Everyday {
  readonly left: readonly string[];
  readonly groups: readonly (readonly string[])[];
}

export function everydayWords(text: string): Everyday {
  const [left = [], ...groups] = text.split(/[;；]/).map((group) => group.split(/[,，]/).map((word) => word.trim().toLowerCase()));
  return { left, groups };
}

/** Shorter words stand only for themselves, not for the beginning of one. */
const BEGINNING = 3;
const HAN = /\p{Script=Han}/u;
const LETTER = /[\p{L}\p{N}]/u;

/** Those that all typed words fit, the best first; all of them where nothing is typed. */
export function find<Thing extends Findable>(all: readonly Thing[], typed: string, everyday: Everyday): readonly Thing[] {
  const phrase = typed.trim().toLowerCase();
  if (phrase === '') return all;
  const words = wordsOf(phrase, everyday).map((word) => ({ word, others: othersOf(word, everyday.groups) }));
  const ranked = all.flatMap((thing) => {
    const name = thing.name.toLowerCase();
    const more = thing.more.toLowerCase();
    const ranks = words.map(({ word, others }) => rankOf(word, others, name, more));
    const whole = name.startsWith(phrase) ? -2 : begins(name, phrase) ? -1 : 0;
    return ranks.includes(undefined) ? [] : [{ thing, rank: ranks.reduce<number>((sum, rank = 0) => sum + rank, whole) }];
  });
  return ranked.sort((a, b) => a.rank - b.rank).map(({ thing }) => thing);
}

const QUESTION_WORDS = ['why', 'what', 'is', 'are', 'does', 'do', 'we', 'need', 'needs', 'needed', 'for', 'happens', 'if', 'when'];
/** Question marks, and the Chinese question words, which no blanks set apart. */
const QUESTION_SIGNS = /[?？]|为什么|为何|需要/g;

/** Like `find`, but a whole question also finds the thing that answers it. */
export function findAnswers<Thing extends Findable>(all: readonly Thing[], typed: string, everyday: Everyday): readonly Thing[] {
  const subject = typed.replace(QUESTION_SIGNS, ' ').trim() || typed;
  return find(all, subject, { ...everyday, left: [...everyday.left, ...QUESTION_WORDS] });
}

/** Chinese has no blanks between words: there, the known words in what is typed. */
function wordsOf(phrase: string, { left, groups }: Everyday): readonly string[] {
  const typed = phrase.split(/\s+/);
  const words = typed.flatMap((word) => {
    const known = HAN.test(word) ? groups.flat().filter((each) => each.length > 1 && word.includes(each)) : [];
    return known.length === 0 ? word : [...new Set(known)];
  });
  const said = words.filter((word) => !left.includes(word));
  return said.length === 0 ? typed : said;
}

function othersOf(word: string, groups: Everyday['groups']): readonly string[] {
  const means = (other: string) => other === word || ((word.length >= BEGINNING || HAN.test(word)) && begins(other, word));
  return groups.filter((group) => group.some(means)).flat();
}

/** 0 is best; undefined: it does not fit. The first words of a group say best what it is about. */
function rankOf(word: string, others: readonly string[], name: string, more: string): number | undefined {
  if (begins(name, word)) return 0;
  const inName = others.findIndex((other) => begins(name, other));
  if (inName >= 0) return 1 + inName / others.length;
  if (begins(more, word)) return 2;
  if (others.some((other) => begins(more, other))) return 3;
  return name.includes(word) && word.length >= BEGINNING ? 4 : undefined;
}

/** At the beginning of a word of the text; Chinese has no blanks between words. */
function begins(text: string, word: string): boolean {
  for (let at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1)) {
    if (at === 0 || HAN.test(word) || !LETTER.test(text.charAt(at - 1))) return true;
  }
  return false;
}
