/** Sentences that must claim no more than is known. */
import { expect, test } from 'vitest';
import { COURSE_EN } from './en/course.ts';
import { FOLLOWERS_EN } from './en/narrator/followers.ts';
import { COURSE_ZH } from './zh/course.ts';
import { FOLLOWERS_ZH } from './zh/narrator/followers.ts';

const half = (...voters) => ({ voters, have: voters.slice(0, 1), needed: 2 });

test.each([
  ['a voter', [half(1, 2, 3)], 'voters, counting itself;', /^算上自己/],
  ['only an old voter', [half(3, 4, 5), half(1, 2, 3)], 'counting itself among the old;', /^把自己计入旧配置/],
  ['removed', [half(3, 4, 5)], '1 of 3 voters;', /^领导者/],
])('a leader that is %s counts itself only where it votes', (_name, halves, english, chinese) => {
  expect(FOLLOWERS_EN.acknowledgers({ reached: halves, leader: 1 })).toContain(english);
  expect(FOLLOWERS_ZH.acknowledgers({ reached: halves, leader: 1 })).toMatch(chinese);
});

test('the best known solution is not called a minimum', () => {
  expect(COURSE_EN.solved(8, 7)).toContain('It can be done with 7.');
  for (const used of [6, 7, 8]) expect(COURSE_ZH.solved(used, 7)).toContain('已知');
});
