/** Groups files by their authors where there is no class list. */
import { studentKey } from './documents.ts';
import type { Submission } from './entry.ts';
import { containsName } from './names.ts';
import { type Submitter, type Submitters, submitterKey, submittersIn } from './submitter.ts';

export interface Author {
  /** The student to whom the course system attributes the files. */
  readonly submitter: Submitter | undefined;
  readonly files: readonly Submission[];
}

/** A file from outside the course system's archive joins the only submitter who typed its id, unless its name is another. */
export function authorsOf(files: readonly Submission[], submitters: Submitters): readonly Author[] {
  const uploaders = new Map(files.map((file) => [file, submitters.of(file.source)]));
  const isUploaded = (file: Submission): boolean => uploaders.get(file) !== undefined;
  const uploadsById = Map.groupBy(files.filter(isUploaded), ({ student }) => studentKey(student));
  const ownerOf = (file: Submission): Submitter | undefined => {
    // A rejected reading of the name may still be right, and then the file is not another submitter's.
    if (isUploaded(file) || submittersIn(file.source).some(({ isLikely }) => isLikely)) return uploaders.get(file);
    const owners = uploadsById.get(studentKey(file.student))?.flatMap((upload) => uploaders.get(upload) ?? []) ?? [];
    return new Set(owners.map(submitterKey)).size === 1 ? owners[0] : undefined;
  };
  const groups = Map.groupBy(files, (file) => {
    const owner = ownerOf(file);
    return owner === undefined ? studentKey(file.student) : submitterKey(owner);
  });
  return [...groups.values()]
    .flatMap((group) => byName(group, isUploaded))
    .map((own) => ({ files: own, submitter: own.map((file) => uploaders.get(file)).find(Boolean) }));
}

/**
 * Divides files by author. Two names are one author's if one contains the words of the other. A file whose name fits several authors,
 * such as one without a name, joins none of them. `isOwners` marks the files that are known to be from the student who has the id.
 */
function byName(files: readonly Submission[], isOwners: (file: Submission) => boolean): readonly (readonly Submission[])[] {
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
