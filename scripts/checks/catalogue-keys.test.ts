/** No text of the catalogue that nothing says; and the search for them finds what it must. */
import { expect, test } from 'vitest';
import { WHOLE_EN } from '#testkit/view/text/whole-catalogue';
import { FILE_ERRORS_EN } from '../../src/view/text/en/file-errors.ts';
import { pathsOf, unsaid, unsaidUnder } from './catalogue-keys.ts';

/** The English words of the features. */
const OF_FEATURES = import.meta.glob<Readonly<Record<string, unknown>>>('../../src/features/*/text/en.ts', { eager: true });

const unsaidOf = unsaidUnder(process.cwd());

test('every text of the catalogue is said somewhere', () => {
  expect(unsaidOf({ ...WHOLE_EN, errors: FILE_ERRORS_EN })).toEqual([]);
});

/** Only those that the page opens say their texts there; the others are said by a command so far. */
const ON_THE_PAGE = Object.keys(import.meta.glob('../../src/features/*/about.ts')).map((file) => file.replace('about.ts', 'text/en.ts'));

test.each(Object.entries(OF_FEATURES).filter(([file]) => ON_THE_PAGE.includes(file)))('every text of %s is said somewhere', (_, words) => {
  expect(unsaidOf(Object.assign({}, ...Object.values(words)))).toEqual([]);
});

const CATALOGUE = { panel: { title: 'A', rows: { left: 'B', right: () => 'C' } }, notices: { 'link.cut-off': { text: 'D' } } };
const SAID = ['const { title, rows } = useText().panel; return rows[side];', "return { reason: 'cut-off' };"];

test('what is said by name, by a value or by a code is not reported', () => {
  expect(unsaid(pathsOf(CATALOGUE), SAID)).toEqual([]);
});

test('a table that was given another name is not reported', () => {
  expect(unsaid([['panel', 'rows', 'left']], ['const { rows: words } = useText().panel; return words[side];'])).toEqual([]);
});

test.each([
  ['a text that no file names', 'title', 'heading', ['panel.title']],
  ['a text that only a remark names', 'const { title, rows } = ', '// title\nconst { rows } = ', ['panel.title']],
  ['a table that nobody looks into', 'rows[side]', 'rows', ['panel.rows.left', 'panel.rows.right']],
  ['a code that no layer gives', 'cut-off', 'too-long', ['notices.link.cut-off.text']],
])('reported: %s', (_, from, to, found) => {
  const sources = SAID.map((source) => source.replace(from, to));
  expect(unsaid(pathsOf(CATALOGUE), sources)).toEqual(found);
});

test('a text named in one file and its panel in another is not said', () => {
  expect(unsaid([['panel', 'title']], ['const { panel } = useText();', 'document.title'])).toEqual(['panel.title']);
});
