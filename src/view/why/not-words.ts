/** The words of the answers to "Why not?". */
import { type Catalogue, WHY_WORDS, type WhyText } from '../text/index.ts';

export function whyNotWords({ language }: Catalogue): WhyText['not'] {
  return WHY_WORDS[language].why.not;
}
