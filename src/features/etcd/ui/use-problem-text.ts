import { INPUT_WORDS } from '#input';
import { useWords } from '#ui/feature-text.ts';
import { ETCD_WORDS } from '../text/index.ts';
import { problemText } from '../view/index.ts';
import type { Problem } from './reading.ts';

/** Returns a function that says, in the user's language, why a file could not be read. */
export function useProblemText(): (problem: Problem) => string {
  const { realLog } = useWords(ETCD_WORDS);
  const { problem: inputProblem } = useWords(INPUT_WORDS);
  return (problem) => ('path' in problem ? inputProblem(problem) : problemText(realLog, problem));
}
