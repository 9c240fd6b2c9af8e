/** Reads one picked file through the input module, and words its problems for the user. */
import { INPUT_WORDS, InputError, type InputFile, openInput, sourcesOfFiles } from '#input';
import type { Catalogue } from '#view/text';
import type { Work } from './work.ts';

/** Runs `task`, and shows an `InputError` that it throws. */
export async function reportingProblems(text: Catalogue, say: Work['say'], task: () => Promise<void>): Promise<void> {
  try {
    await task();
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    say(INPUT_WORDS[text.language].problem(error.problem), true);
  }
}

/** Passes the file to `use`. An archive must hold exactly one file. */
export function withOneFile(text: Catalogue, picked: File, say: Work['say'], use: (file: InputFile) => Promise<void>): Promise<void> {
  return reportingProblems(text, say, async () => {
    const { files, skipped } = await openInput(sourcesOfFiles([picked]));
    const [[file], [problem]] = [files, skipped];
    if (file === undefined && problem !== undefined) throw new InputError(problem.path, problem);
    if (file === undefined || files.length > 1) return say(text.share.files[file === undefined ? 'none' : 'one'], true);
    await use(file);
  });
}
