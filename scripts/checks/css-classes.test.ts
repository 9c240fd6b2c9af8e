import { expect, test } from 'vitest';
import { undefinedClasses } from './css-classes.ts';

function check(code: string, css: string): readonly string[] {
  const source = `import cells from '../log/cells.module.css';\n${code}`;
  return undefinedClasses(new Map(Object.entries({ 'board/row.tsx': source, 'log/cells.module.css': css, 'base.css': '.wide {}' })));
}

test('a class may be defined anywhere in a selector', () => {
  expect(check("[cells.term, cells['low-cell'], row.cells.length]", ':is(a, .low-cell) { & > .term {} }')).toEqual([]);
});

test.each(['', '.struckOut {}', '/* .struck {} */', 'a { content: ".struck" }', ':global(.struck) {}'])(
  '%j does not define .struck',
  (css) => {
    expect(check('cells.struck', css)).toEqual(['board/row.tsx: ../log/cells.module.css does not define .struck']);
  },
);

test('a literal class needs a global style sheet', () => {
  expect(check('<p className="wide term" />', '.term {}')).toEqual(['board/row.tsx: no global style sheet defines .term']);
});
