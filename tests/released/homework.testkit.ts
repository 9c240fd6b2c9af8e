/**
 * Grades stored results. A stored answer stays right only while the student's id generates the same variant.
 * Generating logs is slow, so a row marks only some questions; src/features/homework/core/golden.test.ts marks the others.
 */
import { readDocuments } from '#features/homework/core/documents.ts';
import { entryOf } from '#features/homework/core/entry.ts';
import { scoreOf } from '#features/homework/core/marks.ts';
import { sheetOf } from '#testkit/features/homework/core/homework';
import { storedText } from './released.testkit.ts';

export const documentsIn = (name) => readDocuments(storedText(`src/features/homework/core/golden/${name}`)).map(({ document }) => document);

/** Marks the questions with the given keys, or all of them. */
export async function grade(assignmentName, resultName, keys) {
  const [assignment, result] = [assignmentName, resultName].flatMap((name) => documentsIn(`${name}.json`));
  const sheet = await sheetOf(assignment);
  const tasks = sheet.tasks.filter(({ key }) => keys?.includes(key) ?? true);
  const { marks } = await entryOf({ ...sheet, tasks }, { ok: true, source: resultName, document: result });
  return { hasSameFingerprint: sheet.fingerprint === result.assignment, questions: sheet.tasks.length, score: scoreOf(marks, tasks) };
}
