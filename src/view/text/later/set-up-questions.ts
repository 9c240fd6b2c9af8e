/** The questions with which a set-up ends, in every language. A stored lesson keeps the language in which it was made. */
import { SITUATION_EN } from '../en/free-play/situation.ts';
import { SITUATION_ZH } from '../zh/free-play/situation.ts';

export const SET_UP_QUESTIONS: readonly string[] = [SITUATION_EN, SITUATION_ZH].flatMap((words) => [words.question, words.whichDiffers]);
