import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { complaints } from './fence.ts';
import { UI_FOLDERS } from './ui-folders.ts';

test.each([
  ['stage/a.ts', "import { b } from '../controls/b.ts';", true],
  ['course/a.ts', "import { b } from '../stage/b.ts';", true],
  ['state/a.ts', "import type { B } from '../course/b.ts';", true],
  ['stage/ring/a.ts', "import { b } from '../../course/b.ts';", false],
  ['stage/a.ts', "import type { B } from '../compare/b.ts';", false],
  ['stage/a.ts', "const b = import('../app/b.ts');", false],
  ['stage/a.ts', "import { useRoute } from '#page/route.ts';", false],
  ['stage/a.ts', "import { useLesson } from '../state/open-lesson.ts';", false],
  ['other/a.ts', "import { b } from './b.ts';", false],
])('in %s, `%s` is allowed: %s', (path, source, isAllowed) => {
  expect(complaints(`src/ui/${path}`, source)).toHaveLength(isAllowed ? 0 : 1);
});

test('the map in the manual lists the folders from the top down', () => {
  const [map] = /### The folders of the UI.*?\n##/s.exec(readFileSync('docs/architecture.md', 'utf8'));
  expect(map.match(/(?<=^\| `)\w+/gm)).toEqual(UI_FOLDERS.toReversed());
});
