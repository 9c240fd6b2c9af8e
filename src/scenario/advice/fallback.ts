/** Chooses an example for a step whose meaning cannot be guessed. */
import { meantBy } from '../file/meant.ts';
import type { FileProblem } from '../file/problem.ts';
import type { StepContext } from './context.ts';
import { ACTION_EXAMPLES, COMMAND_EXAMPLES, CONDITION_EXAMPLES, MOMENT_EXAMPLES } from './examples.ts';
import { splitStep } from './guess.ts';
import { type Guess, withNotes } from './guesses.ts';
import { isOptionName } from './option-names.ts';
import { toNode } from './phrases.ts';
import type { Note } from './text/en.ts';

const LINK_SETTINGS = /^(?:set )?(?:latency|jitter|loss|duplicates|reorder|slow|link all)\b/;
/** An example needs no more of a line's words than this. */
const MOST_WORDS = 12;

function lookUp(table: Readonly<Record<string, string>>, word = ''): string | undefined {
  const key = meantBy(word, Object.keys(table)) ?? word;
  return Object.hasOwn(table, key) ? table[key] : undefined;
}

/** Returns a valid step of the same kind, with the line's own moment and nodes if they fit. */
export function exampleFor(text: string, problem: FileProblem, context: StepContext): Guess {
  const [moment, action] = splitStep(text);
  const isMomentValid = moment === '' || context.problemIn([`${moment}: wait`]) === undefined;
  const [keyword = '', ...words] = (isMomentValid ? action : moment).split(/[\s,:]+/, MOST_WORDS);
  const hasCondition = keyword === 'expect' || keyword === 'when';
  const condition = hasCondition ? lookUp(CONDITION_EXAMPLES, words[0]) : undefined;
  const [limit = ''] = / (?:within|for|by) \d{1,3}m?s$/.exec(action) ?? [];
  const own = lookUp({ ...ACTION_EXAMPLES, ...COMMAND_EXAMPLES, ...MOMENT_EXAMPLES }, LINK_SETTINGS.test(action) ? 'link' : keyword);
  const example =
    condition === undefined ? (own ?? COMMAND_EXAMPLES.crash) : `${keyword} ${condition}${keyword === 'when' ? ': …' : limit}`;
  const forms = [withOwnNodes(example, own === undefined ? [] : words, context), example].flatMap((form) => [
    form.replace('…', () => action),
    form.replace('…', 'wait'),
  ]);
  const prefix = isMomentValid && moment !== '' ? `${moment}: ` : '';
  const candidates = [...new Set(forms)].map((form) => [prefix + form]);
  if (keyword === 'choice') candidates.push([ACTION_EXAMPLES.ask, example]);
  const lines = candidates.find((each) => context.problemIn(each) === undefined) ?? [COMMAND_EXAMPLES.crash];
  const setting = keyword === 'set' ? words[0] : words[0] === '=' ? keyword : undefined;
  const topic = hasCondition ? topicOf(words) : topicOfCommand(action, setting);
  const isLowerBound = /^(?:term|committed|applied) /.test(condition ?? '');
  return withNotes({ lines }, isLowerBound ? 'lowerBound' : undefined, topic ?? noteFor(keyword, problem, hasCondition, own !== undefined));
}

function topicOfCommand(action: string, setting: string | undefined): Note | undefined {
  if (isOptionName(setting ?? '')) return 'option';
  return LINK_SETTINGS.test(action) ? 'allLinks' : undefined;
}

function topicOf(words: readonly string[]): Note | undefined {
  if (words.some((word) => /^(?:put|get|write|read|request|client|answered|acknowledged)$/.test(word))) return 'answered';
  if (words.includes('term')) return 'earlier';
  return words.includes('log') || words.includes('entry') ? 'log' : undefined;
}

function noteFor(keyword: string, problem: FileProblem, hasCondition: boolean, isKnown: boolean): Note | undefined {
  if (problem.code === 'unknown-message' || problem.missing === 'message') return 'types';
  if (problem.condition?.code === 'unknown-field') return 'fields';
  if (hasCondition) return 'conditions';
  if (/^(?:repeat|loop|for|while|else|random)$/.test(keyword)) return 'noLoops';
  return isKnown ? undefined : 'commands';
}

/** Replaces the nodes of an example, if the line names as many. */
function withOwnNodes(example: string, words: readonly string[], context: StepContext): string {
  if (/^(?:let|measure) /.test(example)) return example.replace(/\w+(?= =)/, (name) => words[0] ?? name);
  const places = /(?<=^(?!step|region)[a-z-]+ |node |at |-> |peer |not )(?:\d|leader)(?= |$)(?! within| not)|\d(?= ->)/g;
  const nodes = words.filter((_, index) => words[index - 1] !== '=').flatMap((word) => toNode(word, context) ?? []);
  return nodes.length < (example.match(places)?.length ?? 0) || example.includes('leader not')
    ? example
    : example.replace(places, (node) => nodes.shift() ?? node);
}
