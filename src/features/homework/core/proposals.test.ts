import { expect, test } from 'vitest';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { evidenceText } from '../view/index.ts';
import { grade } from './class.testkit.ts';

/** Returns the preselected row of the first result, or else the reason for none. The other results have ids and names too. */
function proposalFor(students, ...results) {
  const files = results.map((result, at) => [`${at}.json`, ...result.split(',')]);
  const { book } = grade(['ID,Name', ...students].join('\n'), files);
  const held = book.held.find(({ result }) => result.source === '0.json');
  return held.likely?.id ?? evidenceText(HOMEWORK_WORDS.en.homework, held);
}

test.each([
  ['a longer first name', ['11,Cy Young', '27,Bo Diaz'], '27,Cyrus Young'],
  ['a name in the other order', ['11,Li Wei', '27,Wei Li'], '27,Li Wei'],
  ['other accents', ['11,Nguyễn Văn Hùng', '27,Nguyễn Văn Hưng'], '27,Nguyễn Văn Hùng'],
  ['other vowel signs', ['11,करण', '27,किरण'], '27,किरण'],
  ['pinyin with the first initial', ['11,安欧', '27,王芳'], '27,An Ou'],
  ['pinyin', ['11,张晓明', '27,王芳'], '27,Xiaoming Zhang'],
])('an id preselects nobody while %s fits a student without a result, who is named', (_what, students, result) => {
  expect(proposalFor(students, result)).toMatch(new RegExp(`The name (?:resembles that of|fits) .*${students[0].slice(3)} \\(11\\)`));
});

const CLASS = ['101,Ann Lee', '102,Bo Lee', '110,Cy Diaz', '345,王芳'];

test('an id is preselected once the similar students have results of their own', () => {
  expect(proposalFor(CLASS, '101,Annie Lee', '102,Bo Lee')).toBe('101');
  expect(proposalFor(CLASS, '101,Annie Lee', '102,Bobby Lee')).toBe('101');
  expect(proposalFor(CLASS, '101,Sunny', '102,Bo Lee', '110,Cy Diaz')).toBe('101');
  expect(proposalFor([...CLASS, '346,李伟'], '345,Wang Fang')).toBe('345');
});

test('a nickname preselects nobody while the id could be the slip of a student without a result', () => {
  expect(proposalFor(CLASS, '101,Sunny')).toBe(
    'The id fits Ann Lee (101). It could also be the mistyped id of Cy Diaz (110) or Bo Lee (102), for whom no result is known.',
  );
});

test('a result that is itself in doubt does not rule out its student', () => {
  expect(proposalFor(CLASS, '102,Annie Lee', '101,Sunny')).toContain('Ann Lee (101)');
});

test('a name that resembles only a classmate’s preselects nobody, even if that classmate has a result', () => {
  expect(proposalFor(CLASS, '345,Cyrus Diaz', '110,Cy Diaz')).toContain('Cy Diaz (110)');
});
