/** The sentences that introduce Raft in the run of a first visit. */
import { openingScenario } from '#scenario';
import type { SessionState } from '#session';
import type { Moment } from '#sim';
import { lettersOf } from '#view/drawing';
import type { Catalogue } from '#view/text';

const OPENING_NAME = openingScenario().name;

/** True in the run of a first visit, until the user gives a command. */
export function isFirstVisit({ name, acts }: SessionState): boolean {
  return name === OPENING_NAME && acts === 0;
}

export interface Introduction {
  readonly sentence: string;
  /** The letters of the sentence that are read under the current headline. A sentence that lasts for two headlines has half under each. */
  readonly letters: number;
}

/** Returns the sentence under the headline of `moment`, which is null before the first event. */
export function introductionAt(moment: Moment | null, { story: { introduction } }: Catalogue): Introduction | undefined {
  const under = (headlineCount: number, sentence: string): Introduction => ({ sentence, letters: lettersOf(sentence) / headlineCount });
  if (moment === null) return under(1, introduction.purpose);
  if (moment.type === 'candidate' || moment.type === 'vote') return under(2, introduction.timer);
  if (moment.type === 'win' || moment.type === 'term-commit') return under(2, introduction.noOp);
  return undefined;
}
