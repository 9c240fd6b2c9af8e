/** Finds the students of a class list whom a text mentions, by name, id, username or email address. */
import { type ClassList, type ListedStudent, textAt } from './class-list.ts';

const ID_HEADING = /user ?name|login|mail|^(?:student|net) ?id$|学号/i;
const MAX_WORDS = 8;
/** These occur in ordinary names, such as `result (2).json`. */
const TOO_SHORT = /^(?:\d{0,2}|[a-z])$/;

const writtenWordsOf = (text: string): readonly string[] =>
  text
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .match(/[\p{L}\d]+/gu) ?? [];

const wordsOf = (text: string): readonly string[] => writtenWordsOf(text).map((word) => word.toLowerCase());

/** The family name may come first or last, and Canvas omits the spaces. */
function spellingsOf(name: string): readonly string[] {
  const words = wordsOf(name).slice(0, MAX_WORDS);
  return words.map((_, at) => [...words.slice(at), ...words.slice(0, at)].join(''));
}

/** Ignores case, accents, punctuation and the place of the family name. */
export function isSameName(a: string, b: string): boolean {
  return a === b || spellingsOf(a).some((spelling) => spellingsOf(b).includes(spelling));
}

/** All ids of a student, including those that nobody is asked to type. An email address also counts without its domain. */
export function aliasesOf({ header, idColumns }: ClassList, { row }: ListedStudent): readonly string[] {
  const ids = row.filter((_, column) => idColumns.includes(column) || ID_HEADING.test(textAt(header, column)));
  return ids.flatMap(({ text }) => [text, text.replace(/@.*/, '')]);
}

export type Students = readonly ListedStudent[];

type KeyKind = 'id' | 'name' | 'word';

export class NameIndex {
  readonly #students = new Map<string, Set<ListedStudent>>();

  constructor(list: ClassList | undefined) {
    if (list === undefined) return;
    for (const student of list.students) {
      for (const id of aliasesOf(list, student)) this.#add('id', wordsOf(id).join(' '), student);
      for (const spelling of spellingsOf(student.name)) this.#add('name', spelling, student);
      for (const word of wordsOf(student.name)) this.#add('word', word, student);
    }
  }

  /** Returns the students that each name or id in a text may mean. Namesakes share a mention. */
  mentionsIn(text: string): readonly Students[] {
    return longestMatches(text, (phrase) => {
      const key = phrase.toLowerCase();
      const withId = this.#get('id', key);
      // "Lee" may be the username lee, or a part of anybody's name.
      const withWord = withId.length > 0 && /^\p{Lu}/u.test(phrase) ? this.#get('word', key) : [];
      return [...new Set([...withId, ...withWord, ...this.#withName(phrase)])];
    });
  }

  /** Returns the students that a person's name may mean: by their whole name, or else by two or more of its words. */
  named(name: string): Students {
    const whole = longestMatches(name, (phrase) => this.#withName(phrase)).flat();
    const words = wordsOf(name);
    return whole.length > 0 || words.length < 2 ? [...new Set(whole)] : commonTo(words.map((word) => this.#get('word', word)));
  }

  #withName(phrase: string): Students {
    return this.#get('name', phrase.toLowerCase().replaceAll(' ', ''));
  }

  #get(kind: KeyKind, key: string): Students {
    return [...(this.#students.get(`${kind} ${key}`) ?? [])];
  }

  #add(kind: KeyKind, key: string, student: ListedStudent): void {
    if (TOO_SHORT.test(key)) return;
    const students = this.#students.get(`${kind} ${key}`) ?? new Set<ListedStudent>();
    this.#students.set(`${kind} ${key}`, students.add(student));
  }
}

/** Returns the students who are in every set. */
export function commonTo([first = [], ...others]: readonly Students[]): Students {
  const sets = others.map((students) => new Set(students));
  return first.filter((student) => sets.every((set) => set.has(student)));
}

/** Looks up the phrases of a text from left to right, the longest first. Matches do not overlap. */
function longestMatches(text: string, lookUp: (phrase: string) => Students): readonly Students[] {
  const words = writtenWordsOf(text);
  const matches: Students[] = [];
  for (let start = 0; start < words.length; start++) {
    for (let end = Math.min(words.length, start + MAX_WORDS); end > start; end--) {
      const students = lookUp(words.slice(start, end).join(' '));
      if (students.length === 0) continue;
      matches.push(students);
      start = end - 1;
    }
  }
  return matches;
}
