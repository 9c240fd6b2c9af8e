import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import manifest from '#package' with { type: 'json' };

test('the manual’s commands exist in a clone, so npx never asks a registry for them', () => {
  // cli.md describes the installed package.
  const pages = readdirSync('docs').flatMap((name) => (name.endsWith('.md') && name !== 'cli.md' ? `docs/${name}` : []));
  for (const page of ['README.md', ...pages]) {
    const text = readFileSync(page, 'utf8');
    for (const [, name] of text.matchAll(/\bnpx ([\w-]+)/g)) expect(Object.keys(manifest.devDependencies), page).toContain(name);
    for (const [, name] of text.matchAll(/\bnpm run (?:--silent )?([\w:-]+)/g)) expect(Object.keys(manifest.scripts), page).toContain(name);
  }
});
