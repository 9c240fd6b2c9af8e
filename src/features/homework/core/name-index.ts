/** Finds the students of a class list whom a file's name mentions, by name, id, username or email address. */
import { type ClassList, type ListedStudent, textAt } from './class-list.ts';

const ID_HEADING = /user ?name|login|mail|^(?:student|net) ?id$|学号/i;
const MAX_WORDS = 8;
/** These occur in ordinary names, such as `result (2).json`. */
const TOO_SHORT = /^(?:\d{0,2}|[a-z])$/;

const wordsOf = (text: string): readonly string[] =>
  text
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .match(/[\p{L}\d]+/gu) ?? [];

/** All ids of a student, including those that nobody is asked to type. An email address also counts without its domain. */
export function aliasesOf({ header, idColumns }: ClassList, { row }: ListedStudent): readonly string[] {
  const ids = row.filter((_, column) => idColumns.includes(column) || ID_HEADING.test(textAt(header, column)));
  return ids.flatMap(({ text }) => [text, text.replace(/@.*/, '')]);
}

/** Returns a function that finds the first mention in a text. Namesakes share a mention. */
export function nameIndex(list: ClassList | undefined): (text: string) => readonly ListedStudent[] {
  if (list === undefined) return () => [];
  const index = new Map<string, Set<ListedStudent>>();
  const add = (kind: 'id' | 'name', key: string, student: ListedStudent): void => {
    if (!TOO_SHORT.test(key)) index.set(`${kind} ${key}`, (index.get(`${kind} ${key}`) ?? new Set<ListedStudent>()).add(student));
  };
  for (const student of list.students) {
    for (const id of aliasesOf(list, student)) add('id', wordsOf(id).join(' '), student);
    // The family name may come first or last, and Canvas omits the spaces.
    const words = wordsOf(student.name).slice(0, MAX_WORDS);
    for (const at of words.keys()) add('name', [...words.slice(at), ...words.slice(0, at)].join(''), student);
  }
  return (text) => {
    const words = wordsOf(text);
    for (const start of words.keys()) {
      for (let end = Math.min(words.length, start + MAX_WORDS); end > start; end--) {
        const phrase = words.slice(start, end);
        const found = new Set([...(index.get(`id ${phrase.join(' ')}`) ?? []), ...(index.get(`name ${phrase.join('')}`) ?? [])]);
        if (found.size > 0) return [...found];
      }
    }
    return [];
  };
}
