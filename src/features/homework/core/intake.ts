/** Finds assignments and results in what a lecturer opens: files, folders and archives. */
import { type Input, InputError, type InputProblem } from '#input';
import { type ReadDocument, readDocuments } from './documents.ts';
import { HOMEWORK_LIMITS } from './format.ts';

/** `source` is the file's path, followed by a number if the file has several links. */
export type Received = { readonly source: string } & (ReadDocument | { readonly ok: false; readonly unreadable: InputProblem });

/** An export of a course system can hold the links of a whole class. */
const FILE_BYTES = 16 * HOMEWORK_LIMITS.document;

/** Yields at least one item for every file, except the files that operating systems leave in folders. */
export async function* receivedIn({ files, skipped }: Input): AsyncGenerator<Received> {
  for (const problem of skipped) if (problem.code !== 'system') yield { source: problem.path, ok: false, unreadable: problem };
  for (const file of files) {
    try {
      yield* receivedInText(file.path, file.encoding === undefined ? '' : await file.readText(FILE_BYTES));
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      yield { source: file.path, ok: false, unreadable: error.problem };
    }
  }
}

export function receivedInText(source: string, text: string): readonly Received[] {
  return readDocuments(text).map((read, i, all) => ({ ...read, source: all.length === 1 ? source : `${source} (${i + 1})` }));
}
