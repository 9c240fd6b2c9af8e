/** One line of help for each word of a scenario file. docs/scenarios.md and docs/lesson-reference.md have the full reference. */
import { ACTION_EXAMPLES, COMMAND_EXAMPLES, CONDITION_EXAMPLES, MOMENT_EXAMPLES } from '#scenario';
import type { SyntaxWords } from './text/en.ts';

export interface Help {
  readonly example: string;
  readonly meaning: (words: SyntaxWords) => string;
}
export type HelpTable = Readonly<Record<string, Help>>;

/** Pairs each example with its text. A word that lacks either does not compile. */
function helpTable<Word extends string>(
  meanings: (words: SyntaxWords) => Readonly<Record<Word, string>>,
  examples: Readonly<Record<Word, string>>,
): Readonly<Record<Word, Help>> {
  const entries = (Object.keys(examples) as Word[]).map((word): [Word, Help] => [
    word,
    { example: examples[word], meaning: (words) => meanings(words)[word] },
  ]);
  return Object.fromEntries(entries) as Record<Word, Help>;
}

export const KEY_HELP: HelpTable = helpTable(({ key }) => key, {
  scenario: 'scenario: Two crashes',
  title: 'title: Two crashes',
  seed: 'seed: 7',
  cluster: 'cluster:',
  logs: 'logs:',
  steps: 'steps:',
  view: 'view: logs',
  goal: 'goal: Keep two leaders.',
  hide: 'hide: terms votes',
  reached: 'reached: leaders == 2 for 1s',
  lost: 'lost:',
  may: 'may: crash restart',
  spare: 'spare: 1',
  best: 'best: 2',
  hint: 'hint: Look at the logs.',
  conclusion: 'conclusion: A majority is enough.',
  next: 'next: 04-log',
  also: 'also: figure-8',
  zh: 'zh:',
  runs: 'runs: 1000',
  compare: 'compare:',
  versus: 'versus: preVote on',
});

export const MOMENT_HELP: HelpTable = helpTable(({ moment }) => moment, MOMENT_EXAMPLES);

export const ACTION_HELP: HelpTable = helpTable(({ action }) => action, ACTION_EXAMPLES);

export const COMMAND_HELP: HelpTable = helpTable(({ command }) => command, COMMAND_EXAMPLES);

export const CONDITION_HELP: HelpTable = helpTable(({ condition }) => condition, CONDITION_EXAMPLES);
