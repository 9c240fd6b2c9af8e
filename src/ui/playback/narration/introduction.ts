import type { Moment } from '#sim';
import { lettersOf } from '#view/drawing';
import type { Catalogue } from '#view/text';

export interface Introduction {
  readonly sentence: string;
  /** The letters of the sentence that are read under the current headline. A sentence that lasts for two headlines has half under each. */
  readonly letters: number;
}

/** Returns the sentence under the headline of `moment`, which is null before the first event, and 'start' while the run waits at its start. */
export function introductionAt(moment: Moment | null | 'start', { story: { introduction, rule } }: Catalogue): Introduction | undefined {
  const under = (headlineCount: number, sentence: string): Introduction => ({ sentence, letters: lettersOf(sentence) / headlineCount });
  if (moment === 'start') return under(1, introduction.purpose);
  if (moment === null) return under(1, introduction.timer);
  if (moment.type === 'candidate' || moment.type === 'vote') return under(2, introduction.majority);
  if (moment.type === 'win') return under(1, introduction.purpose);
  if (moment.type === 'term-commit') return under(1, rule.noOp);
  return undefined;
}
