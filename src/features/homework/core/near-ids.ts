/** Finds the students who could have typed an id by mistake, because their own id is one slip away from it. */
import { editDistance } from '#scenario';
import { type ClassList, idKey, type ListedStudent, numberKey } from './class-list.ts';
import { textAt } from './table.ts';

/** A list may have lost the leading zeros that students type. */
const formsOf = (id: string): readonly string[] => [...new Set([idKey(id), numberKey(idKey(id))])].filter(Boolean);

/** Returns the id and each form of it that lacks one character. Two ids that are one slip apart always share one of these. */
const shorteningsOf = (id: string): readonly string[] => [id, ...id.split('').map((_, at) => id.slice(0, at) + id.slice(at + 1))];

/** Returns a function that finds those of `students` whose id differs from a typed one by one character, or by two swapped ones. */
export function nearIdIndex({ idColumns }: ClassList, students: readonly ListedStudent[]): (typed: string) => readonly ListedStudent[] {
  const ids = students.flatMap((student) =>
    idColumns.flatMap((column) => formsOf(textAt(student.row, column))).map((id) => ({ student, id })),
  );
  const index = Map.groupBy(
    ids.flatMap((each) => shorteningsOf(each.id).map((shortening) => ({ ...each, shortening }))),
    ({ shortening }) => shortening,
  );
  return (typed) => {
    const near = formsOf(typed).flatMap((form) =>
      shorteningsOf(form)
        .flatMap((shortening) => index.get(shortening) ?? [])
        .filter(({ id }) => editDistance(id, form) === 1),
    );
    return [...new Set(near.map(({ student }) => student))];
  };
}
