/** Runs every scenario, lesson and challenge that the documentation shows. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { scenarioCommand } from '../../src/cli/scenario.ts';
import { readManual, readPage, tokensOfType } from './markdown.ts';

/** A code block is an example if it is marked `raft`, or if it has a `scenario:` line and no language. */
const EXAMPLES = [...readManual(), readPage('README.md')].flatMap(({ path, blocks }) =>
  tokensOfType(blocks, 'code').flatMap(({ lang, text }) => {
    const [name] = /^scenario: .*/m.exec(text) ?? [];
    return lang === 'raft' || (!lang && name !== undefined) ? [{ path, name, text }] : [];
  }),
);

const folder = mkdtempSync(join(tmpdir(), 'flotilla-manual-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test('the pages about scenarios and lessons have examples', () => {
  expect(EXAMPLES.map(({ path }) => path)).toEqual(expect.arrayContaining(['docs/scenarios.md', 'docs/lessons.md', 'docs/manual-mode.md']));
});

test.each(EXAMPLES)('$path, $name', async ({ path, text }) => {
  const file = join(folder, 'example.raft');
  writeFileSync(file, text);
  const output: string[] = [];
  const print = (line: string): void => void output.push(line);
  // Newcomers copy the recipes, so those must not even have a warning.
  const options = path === 'docs/scenarios.md' ? ['--strict'] : [];
  expect(await scenarioCommand([...options, file], { say: print, complain: print }), output.join('\n')).toBe(0);
});
