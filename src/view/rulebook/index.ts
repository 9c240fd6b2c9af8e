/** Every rule with its sections, its place in the code and its broken forms; and what a search for a counterexample has found. */
export { brokenText } from './broken-text.ts';
export { bugReports } from './bug-reports.ts';
export type { Hit } from './counterexample.ts';
export { asideText, eventRate, hitName, nextText } from './counterexample.ts';
export type { Happenings, RulebookEntry } from './rulebook.ts';
export {
  brokenTitles,
  REGION_EXAMPLES,
  RULEBOOK,
  SEARCHED_BREAKS,
  stampOf,
  switchBreak,
  upTo,
  withBrokenRules,
} from './rulebook.ts';
