/** Tells apart the authors of files that have the same typed id, by the names that they typed. */
import type { Submission } from './entry.ts';
import { containsName } from './name-index.ts';

/**
 * Divides files by author. Two names are one author's if one contains the words of the other. A file whose name fits several authors,
 * such as one without a name, joins none of them. `isOwners` marks the files that are known to be from the student who has the id.
 */
export function byAuthor(files: readonly Submission[], isOwners: (file: Submission) => boolean): readonly (readonly Submission[])[] {
  const owners = files.filter(isOwners);
  const others = files.filter((file) => !owners.includes(file));
  const isPartOfLonger = (name: string): boolean => files.some((file) => containsName(file.name, name) && !containsName(name, file.name));
  const authors = owners.length === 0 ? [] : [owners];
  const authorsWith = (name: string): readonly Submission[][] =>
    authors.filter((own) => own.some((file) => containsName(file.name, name) || (own === owners && isShortFormOf(file.name, name))));
  // The complete names come first, so that each shorter name meets all the authors that it could belong to.
  const ordered = others.toSorted(
    (a, b) => Number(isPartOfLonger(a.name)) - Number(isPartOfLonger(b.name)) || b.name.length - a.name.length,
  );
  const unclear: Submission[] = [];
  for (const file of ordered) {
    const [author, ...more] = authorsWith(file.name);
    if (author === undefined) authors.push([file]);
    else (more.length === 0 ? author : unclear).push(file);
  }
  return [...authors, ...Map.groupBy(unclear, ({ name }) => name).values()];
}

/** A file without a name says nothing about how its author writes their name. */
const isShortFormOf = (short: string, name: string): boolean => short !== '' && containsName(name, short);
