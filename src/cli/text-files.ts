/** Finds the text files of one kind, such as scenario files, among the paths on a command line. */
import { INPUT_WORDS, InputError, type InputFile, type InputProblem, openInput } from '#input';
import { STDIN_PATH, sourcesOfPaths } from '#input/node';
import { CommandError } from './command.ts';

/** A file that is asked for, or the reason why it cannot be read. */
export type WantedFile = InputFile | InputProblem;

interface FoundFiles {
  readonly wanted: readonly WantedFile[];
  /** The other files in the folders and archives, each with a sentence that says why it is skipped. */
  readonly skipped: readonly { readonly path: string; readonly text: string }[];
}

export interface FileFilter {
  /** Matches the paths that are wanted whatever they contain. */
  readonly names: RegExp;
  /** Recognises other files by their content. */
  readonly accepts?: (file: InputFile) => boolean;
  /** As in "it is not a scenario file". */
  readonly noun: string;
}

/** A file that is named itself is always wanted. Folders and archives are searched with `filter`. */
export async function findFiles(paths: readonly string[], { names, accepts, noun }: FileFilter): Promise<FoundFiles> {
  const wanted: WantedFile[] = [];
  const skipped: FoundFiles['skipped'][number][] = [];
  for (const argument of paths) {
    const input = await sourcesOfPaths([argument])
      .then(openInput)
      .catch((error: unknown) => {
        throw error instanceof InputError ? new CommandError(INPUT_WORDS.en.problem(error.problem)) : error;
      });
    const isWanted = (path: string) => path === (argument === '-' ? STDIN_PATH : argument) || names.test(path);
    for (const file of input.files) {
      if (isWanted(file.path) || accepts?.(file)) wanted.push(file);
      else skipped.push({ path: file.path, text: `${file.path} is skipped: it is not ${noun}.` });
    }
    for (const problem of input.skipped) {
      if (problem.code !== 'system' && isWanted(problem.path)) wanted.push(problem);
      else skipped.push({ path: problem.path, text: INPUT_WORDS.en.problem(problem) });
    }
  }
  return { wanted, skipped };
}

/** The text of a file of at most `limit` bytes, or a sentence that says why it cannot be read. */
export async function textOf(file: WantedFile, limit: number): Promise<{ readonly text: string } | { readonly error: string }> {
  if ('code' in file) return { error: INPUT_WORDS.en.problem(file) };
  try {
    return { text: await file.readText(limit) };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { error: INPUT_WORDS.en.problem(error.problem) };
  }
}
