/** Checks that texts are declared in one way, and that the English texts, presets, lessons and README use no phrase that docs/terminology.md rules out. */
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { parseSync } from 'vite';
import { expect, test } from 'vitest';
import { filesUnder } from './literals.ts';

interface Place {
  readonly path: string;
  readonly text: string;
}

/** The phrases of the last column; `*` is any ending. */
function ruledOut(table: string): readonly string[] {
  const cells = [...table.matchAll(/^\| .* \| (.*) \|$/gm)].map(([, last]) => last ?? '');
  return cells.flatMap((cell) => [...cell.matchAll(/`([^`]+)`/g)].map(([, phrase]) => phrase ?? ''));
}

function finder(phrases: readonly string[]): RegExp {
  const forms = phrases.map((phrase) => phrase.replaceAll('*', '\\w*').replaceAll(' ', '\\s+'));
  return new RegExp(`\\b(?:${forms.join('|')})\\b`, 'i');
}

/** Every piece of text in a file of the catalogue, whichever sentence it ends up in. */
function piecesOf(path: string): readonly Place[] {
  const pieces: Place[] = [];
  JSON.stringify(parseSync(path, readFileSync(path, 'utf8')).program, (key, value) => {
    if (value?.type === 'ImportDeclaration' || value?.type === 'TSLiteralType' || key === 'key') return undefined;
    const text = value?.type === 'Literal' ? value.value : value?.type === 'TemplateElement' ? value.value.cooked : undefined;
    if (typeof text === 'string') pieces.push({ path: relative('.', path), text });
    return value;
  });
  return pieces;
}

/** What people read of a preset or a lesson: its comment, title, summary, scenes and questions; not its commands, nor its Chinese. */
function wordsOfPreset(path: string): readonly Place[] {
  const [english = ''] = readFileSync(path, 'utf8').split('\nzh:\n');
  const comment = [...english.matchAll(/^# (.*)$/gm)].map(([, line]) => line).join(' ');
  const lines = [...english.matchAll(/^(?:title|summary|goal|hint|conclusion): (.*)$|(?:beat|ask|you|choice|inside [a-z]+) (.*)$/gm)].map(
    ([, head, scene]) => head ?? scene ?? '',
  );
  return [comment, ...lines].map((text) => ({ path: relative('.', path), text }));
}

const SOURCES = filesUnder('src', /(?<!\.test|\.testkit)\.tsx?$/).map((path) => path.replaceAll('\\', '/'));
const ENGLISH = /\/text\/en(?:\/[\w-]+)*\.ts$/;
const CHINESE = /\/text\/zh(?:\/[\w-]+)*\.ts$/;
/** Data that carries both languages: a feature's titles, which are needed before it loads, and rule changes, which assignments copy. */
const BILINGUAL = /^src\/(?:features\/[\w-]+\/about|ui\/app\/screens\/own-screens|scenario\/course\/(?:rule|paper)-changes)\.ts$/;
/** The words that users type into a search field, whatever the field calls them. */
const SEARCH_TERMS = 'src/view/text/en/everyday.ts';
/** Phrases that several Chinese files share. */
const CHINESE_PHRASES = 'src/view/text/zh/words.ts';

// Every text exists in Chinese, so these two tests put every English text where the terminology test reads it.
test('Chinese text stands only in text/zh', () => {
  const others = SOURCES.filter((path) => !CHINESE.test(path) && !ENGLISH.test(path) && !BILINGUAL.test(path));
  const withHan = others.filter((path) => /\p{Script=Han}/u.test(readFileSync(path, 'utf8')));
  expect(withHan.flatMap(piecesOf).filter(({ text }) => /\p{Script=Han}/u.test(text))).toEqual([]);
});

test('every file in text/zh has its counterpart in text/en', () => {
  const counterparts = SOURCES.filter((path) => CHINESE.test(path) && path !== CHINESE_PHRASES).map((path) =>
    path.replace('/text/zh', '/text/en'),
  );
  expect(counterparts.length).toBeGreaterThan(50);
  expect(counterparts.filter((path) => !SOURCES.includes(path))).toEqual([]);
});

const FIND = finder(ruledOut(readFileSync('docs/terminology.md', 'utf8')));

test('what the field calls otherwise stands in no text', () => {
  const places = [
    ...SOURCES.filter((path) => (ENGLISH.test(path) && path !== SEARCH_TERMS) || BILINGUAL.test(path)).flatMap(piecesOf),
    ...filesUnder('src/scenario/presets', /\.raft$/).flatMap(wordsOfPreset),
    ...filesUnder('src/scenario/course', /\.raft$/).flatMap(wordsOfPreset),
    ...readFileSync('README.md', 'utf8')
      .split('\n')
      .map((text) => ({ path: 'README.md', text })),
  ];
  expect(places.length).toBeGreaterThan(2_000);
  expect(places.filter(({ text }) => FIND.test(text)).map(({ path, text }) => `${path}: ${FIND.exec(text)?.[0]} in “${text}”`)).toEqual([]);
});

test('the search finds a phrase in any case, with any ending where that is meant, and no part of a word', () => {
  const find = finder(ruledOut('| node | a server | `stands`, `hand* over` |'));
  expect(['Stands for it', 'it was handed  over', 'hand over'].every((text) => find.test(text))).toBe(true);
  expect(['it withstands', 'hands off', 'a server'].some((text) => find.test(text))).toBe(false);
});
