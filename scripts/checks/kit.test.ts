import { readdirSync, readFileSync, statSync } from 'node:fs';
import { expect, test } from 'vitest';
import { complaints } from './fence.ts';
import { KIT_IMPORTS } from './kit.ts';

const read = (path) => readFileSync(path, 'utf8');
const features = readdirSync('src/features', { recursive: true })
  .filter((path) => /\.tsx?$/.test(path))
  .map((path) => read(`src/features/${path}`))
  .join('\n');
const supported = read('docs/contributing.md')
  .split('## Supported imports')[1]
  .split('\n## ')[0]
  .match(/#ui\/[\w./-]+/g);
const namesIn = (source, pattern) => [...source.matchAll(pattern)].flatMap(([, names]) => names.match(/\w+(?=\s*(,|$))/g));

test('the kit lists existing files, and includes the supported imports', () => {
  expect(KIT_IMPORTS).toEqual(expect.arrayContaining(supported));
  for (const module of KIT_IMPORTS) {
    expect(statSync(module.replace('#', 'src/')).isFile(), module).toBe(true);
  }
});

test.each(readdirSync('src/ui/kit'))('%s passes on only names that a feature uses', (file) => {
  const source = read(`src/ui/kit/${file}`);
  const used = namesIn(features, new RegExp(`\\{([^{}]+)\\} from '#ui/kit/${file}'`, 'g'));
  expect(source).not.toContain('export *');
  expect(namesIn(source, /export (?:type )?\{([^}]+)\}/g).filter((name) => !used.includes(name))).toEqual([]);
});

test.each(['state/open-lesson.ts', 'shell.tsx', 'layout/workspace.tsx', 'views/stage.tsx'])('a feature cannot import %s', (path) => {
  expect(complaints('src/features/present/ui/a.tsx', `import { a } from '#ui/${path}';`)).toEqual([
    expect.stringContaining('may not be imported'),
  ]);
});
