/** Each catalogue together with the texts that load later, for tests that read every text. */
import { COURSE_WORDS, EN, EXPORT_WORDS, WHY_WORDS } from './index.ts';
import { ZH } from './zh.ts';

const withLaterTexts = (text) => Object.assign({}, text, ...[COURSE_WORDS, EXPORT_WORDS, WHY_WORDS].map((words) => words[text.language]));

// The narrator's words have a test of their own.
const { narrator: _, ...withoutNarrator } = ZH;

export const WHOLE_EN = withLaterTexts(EN);
export const WHOLE_ZH = withLaterTexts(withoutNarrator);
