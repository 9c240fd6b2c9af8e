/** Matches everyday phrases, such as "crash the leader", and converts their nodes, times and message types to a file's spelling. */

import { MESSAGE_TYPES } from '#raft';
import { MESSAGE_NAMES, messageNameOf, messageTypeOf } from '../condition/message-names.ts';
import { meantBy } from '../file/meant.ts';
import type { StepContext } from './context.ts';
import { type Guess, withNotes } from './guesses.ts';
import type { Note } from './text/en.ts';
import { type Surroundings, typedWord, typedWords } from './typed-text.ts';

/** An optional slot that is absent is undefined. */
export type Slots = readonly (string | undefined)[];
export type Rewrite = (slots: Slots, context: StepContext) => string | readonly string[] | Guess | undefined;

/**
 * The pattern is a regular expression for the whole text, in which only slots such as `<node>` capture.
 * In a replacement that is a string, `$1` is the first slot.
 */
export type Phrase = readonly [pattern: string, replacement: string | Rewrite, note?: Note | undefined];

/** These words can also be names, so they count as a qualifier only before a noun. */
const QUALIFIER = '(?:an?|one|another|current|first|second|third|old|new|crashed) (?=(?:leader|follower|node)\\b)';
const NODE = `(?:the )?(?:${QUALIFIER})?(?:node |server |follower (?=\\d))?[\\w()]+(?: node)?`;
const UNIT = '(?:us|ms|millis\\w*|s|secs?|seconds?|m|mins?|minutes?)';
const COUNTS = ['zero', 'one', 'two', 'three', 'four', 'five'];
const ORDINALS: Readonly<Record<string, string>> = { second: 'follower(2)', third: 'follower(3)' };
const EVERYDAY_TYPES: Readonly<Record<string, string>> = {
  append: 'AppendEntries',
  entry: 'AppendEntries',
  write: 'AppendEntries',
  vote: 'RequestVote',
  snapshot: 'InstallSnapshot',
  ack: 'AppendEntries reply',
};

type Conversion = (text: string, context: StepContext, around: Surroundings) => string | undefined;

/** Each slot has its pattern and its conversion. A phrase does not match if a conversion returns undefined. */
const SLOTS: Readonly<Record<string, readonly [string, Conversion]>> = {
  node: [NODE, toNode],
  nodes: ['[\\w(),{}[\\] ]+?', toNodes],
  time: [`(?:\\$\\w+|[\\d.]+(?: ?${UNIT})?|(?:a|${COUNTS.join('|')}) ${UNIT})`, toTime],
  number: [`(?:\\d+|${COUNTS.join('|')})`, toNumber],
  text: ['(?:"[^"]*"|[^\\s"=|<>!,]+)', (text, { typed }, around) => typedWord(text, typed, around)],
  words: ['[^="]+?', (text, { typed }, around) => typedWords(text, typed, around)],
  type: ['[a-z_-]+(?: (?:entries|votes?|snapshot))?(?: (?:requests?|repl(?:y|ies)|responses?))?', toMessageName],
  any: ['.+?', (text) => text],
};

const compiled = new Map<string, RegExp>();

/** Returns the converted slots, or undefined if the text does not match. */
export function match(pattern: string, text: string, context: StepContext): Slots | undefined {
  if (!compiled.has(pattern)) {
    const source = pattern.replace(/(?<!\\)\((?!\?)/g, '(?:').replace(/<([a-z]+)>/g, (_, slot: string) => `(${SLOTS[slot]?.[0]})`);
    compiled.set(pattern, new RegExp(`^(?:${source})$`, 'di'));
  }
  const found = compiled.get(pattern)?.exec(text);
  if (!found) return undefined;
  const captured = found.slice(1);
  const kinds = [...pattern.matchAll(/<([a-z]+)>/g)].map(([, slot = '']) => SLOTS[slot]);
  const slots = captured.map((part, index) => {
    const [start, end] = found.indices?.[index + 1] ?? [];
    return part && kinds[index]?.[1](part, context, { before: text.slice(0, start), after: text.slice(end) });
  });
  return slots.every((slot, index) => slot !== undefined || captured[index] === undefined) ? slots : undefined;
}

/** Yields the replacement of each phrase that matches, in order. */
export function* rewrite(phrases: readonly Phrase[], text: string, context: StepContext): Generator<Guess> {
  for (const [pattern, replacement, note] of phrases) {
    const slots = match(pattern, text, context);
    if (slots === undefined) continue;
    const result =
      typeof replacement === 'string' ? replacement.replace(/\$(\d)/g, (_, index) => slots[index - 1] ?? '') : replacement(slots, context);
    const guess = typeof result === 'object' && 'lines' in result ? result : { lines: [result ?? []].flat() };
    if (guess.lines.length > 0) yield withNotes(guess, note);
  }
}

/** Outside quotes, puts one space between words and around signs. Removes punctuation at the end. */
export function normalize(text: string): string {
  const spaced = (part: string): string =>
    part
      .replace(/↔|<-+>|<=>/g, '<->')
      .replace(/→|-+>|=>/g, '->')
      .replace(/<->|->|[=!<>]=|[=<>]|\|+/g, ' $& ')
      .replace(/ ?,/g, ', ')
      .replace(/\s+/g, ' ');
  return text
    .replace(/"[^"]*"?|[^"]+/g, (part) => (part.startsWith('"') ? part : spaced(part)))
    .replace(/[.;,!\s]+$/, '')
    .trim();
}

export function toNode(phrase: string, { names, leaderNames, crashed }: StepContext): string | undefined {
  const words = phrase.replace(/ node$/, '').split(' ');
  const word = words.at(-1) ?? '';
  const qualifier = words.at(-2) ?? '';
  const name = word.toLowerCase();
  if (names.has(name)) return names.numbers.has(name) ? undefined : name;
  if (words.includes('crashed')) return [...crashed].findLast((node) => !isRole(node));
  if (word === 'leader') return qualifier === 'old' ? leaderNames[0] : word;
  if (word === 'follower') return ORDINALS[qualifier] ?? word;
  if (/^(?:follower|next)\(\w+\)$/.test(word)) return word;
  const number = /^(?:node|server|n|s)?\(?(\d+)\)?$/.exec(word)?.[1];
  return number !== undefined && qualifier === 'follower' ? `follower(${number})` : number;
}

/** Whether a node is chosen by its role, so that the same word may mean another node in the next step. */
export function isRole(node: string): boolean {
  return node === 'leader' || node.startsWith('follower');
}

export function followers(count: number): readonly string[] {
  return Array.from({ length: count }, (_, index) => (index === 0 ? 'follower' : `follower(${index + 1})`));
}

export function isLeader(node: string, { leaderNames }: StepContext): boolean {
  return node === 'leader' || leaderNames.includes(node);
}

/** Is empty unless the node is a leader. */
export function followersOf(node: string, context: StepContext): readonly string[] {
  return isLeader(node, context) ? followers(context.nodes.length - 1 - context.crashed.size) : [];
}

/** Returns the steps for a command of manual mode, which leave the mode as it was. */
export function inManualMode(command: string, { isManual }: StepContext): readonly string[] {
  return isManual ? [command] : ['manual on', command, 'manual off'];
}

/** Returns the nodes with spaces between them. */
function toNodes(phrase: string, context: StepContext): string | undefined {
  if (/^follower \d+$/.test(phrase)) return toNode(phrase, context);
  const { names, nodes, crashed } = context;
  const running = Math.max(0, nodes.length - 1 - crashed.size);
  const expanded = phrase.replace(/(?:\b(\d|two|three|four|both) |\ball (?:the )?)?\bfollowers\b/, (_, count?: string) =>
    followers(count === undefined ? running : Number(toNumber(count.replace('both', 'two')))).join(' '),
  );
  const words = expanded.match(/(?:(?:old|second|third) (?=leader|follower)(?<!old (?=f)))?\w+(?:\(\w+\))?/g) ?? [];
  const named = words.filter((word) => names.has(word) || !/^(?:the|an?|one|and|with|nodes?|servers?|both|new|current)$/.test(word));
  const found = named.map((word) => toNode(word, context));
  return found.length > 0 && !found.includes(undefined) ? found.join(' ') : undefined;
}

function toNumber(text: string): string {
  return COUNTS.includes(text) ? `${COUNTS.indexOf(text)}` : text;
}

/** A bare number is taken for seconds if it is this small, and otherwise for milliseconds. */
const MOST_BARE_SECONDS = 10;

function toTime(text: string): string {
  const [, amount, unit = ''] = /^([\d.]+|[a-z]+ ) ?([a-z]*)$/.exec(text) ?? [];
  if (amount === undefined) return text;
  const value = amount === 'a ' ? 1 : Number(toNumber(amount.trim()));
  if (unit === '') return `${value}${value <= MOST_BARE_SECONDS ? 's' : 'ms'}`;
  if (/^m(?:in|$)/.test(unit)) return `${value * 60}s`;
  return `${value}${unit.startsWith('s') ? 's' : `${unit[0]}s`}`;
}

function toMessageName(text: string): string | undefined {
  if (MESSAGE_TYPES.some((type) => type === text)) return text;
  const [, stem = '', reply] = /^(.+?)[ _-]?(?:requests?|(repl(?:y|ies)|resp(?:onses?)?))?$/i.exec(text) ?? [];
  const type = messageTypeOf(stem);
  const everyday = Object.entries(EVERYDAY_TYPES).find(([word]) => word === stem.toLowerCase().replace(/s$/, ''))?.[1];
  const name = type === undefined ? (everyday ?? meantBy(stem, [...MESSAGE_NAMES, ...MESSAGE_TYPES])) : messageNameOf(type);
  return name && reply ? `${name} reply` : name;
}
