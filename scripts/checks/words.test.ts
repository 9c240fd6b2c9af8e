/** Checks that the English catalogue, presets, lessons and README use no phrase that docs/terminology.md rules out. */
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
  const lines = [...english.matchAll(/^(?:title|summary|goal|hint): (.*)$|(?:beat|ask|you|choice|inside [a-z]+) (.*)$/gm)].map(
    ([, head, scene]) => head ?? scene ?? '',
  );
  return [comment, ...lines].map((text) => ({ path: relative('.', path), text }));
}

const FIND = finder(ruledOut(readFileSync('docs/terminology.md', 'utf8')));

test('what the field calls otherwise stands in no text', () => {
  const places = [
    // But for what people type when they search.
    ...filesUnder('src/view/text/en', /(?<!everyday)\.ts$/).flatMap(piecesOf),
    ...filesUnder('src/features', /^[\w-]+\/text\/en\.ts$/).flatMap(piecesOf),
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
