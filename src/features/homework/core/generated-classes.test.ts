/** Grades generated classes with mistyped ids, nicknames, pinyin, namesakes and absent students, for two weeks. */
import { expect, test } from 'vitest';
import { Random } from '#raft';
import { fullName, grade, LIST_KINDS, listOf, PATHS } from './class.testkit.ts';

const CLASSES = 20;
const STUDENTS = 60;
const FAMILY = '王 Wang 李 Li 张 Zhang 刘 Liu 陈 Chen 杨 Yang 黄 Huang 赵 Zhao 周 Zhou 吴 Wu'.match(/\S+ \S+/g);
const GIVEN = '伟 Wei 芳 Fang 娜 Na 敏 Min 静 Jing 强 Qiang 磊 Lei 军 Jun 洋 Yang 勇 Yong 艳 Yan 杰 Jie 涛 Tao 明 Ming 超 Chao'.match(
  /\S+ \S+/g,
);
const NICKNAMES = ['Sunny', 'Ace', 'Kiki', 'Leo', 'Momo', 'Max', 'Coco', 'Sky'];

/** How a class writes its names: the script of the list, and the percentages of students who type pinyin and nicknames. */
const HABITS = {
  'listed names': { script: 1, pinyin: 0, nicknames: 0 },
  'some nicknames': { script: 1, pinyin: 0, nicknames: 15 },
  'mostly pinyin': { script: 0, pinyin: 80, nicknames: 5 },
};

/** There are few names, so each class has several namesakes. */
function classOf(random, { script, pinyin, nicknames }) {
  const pick = (items) => items[random.below(items.length)];
  return Array.from({ length: STUDENTS }, (_, at) => {
    const [last, first, more] = [pick(FAMILY), pick(GIVEN), pick(GIVEN)].map((name) => name.split(' '));
    const isLong = random.below(100) < 70;
    const [han, latin] = [0, 1].map((kind) => ({ last: last[kind], first: first[kind] + (isLong ? more[kind].toLowerCase() : '') }));
    const person = { ...[han, latin][script], id: `${20_270_001 + at}`, login: `u${at}x`, user: 500 + at };
    const habit = random.below(100);
    const typedName = habit < nicknames ? pick(NICKNAMES) : habit < nicknames + pinyin ? `${latin.last} ${latin.first}` : fullName(person);
    return { ...person, typedName };
  });
}

/** A tenth of the class is absent, a tenth hands in by mail, and one in twenty mistypes the last digit, which is mostly a classmate's id. */
function filesOf(random, people, kind) {
  return people.flatMap((person, at) => {
    if (random.below(10) === 0) return [];
    const id = random.below(20) === 0 ? `${person.id.slice(0, -1)}${random.below(10)}` : person.id;
    return [[PATHS[random.below(10) === 0 ? 'plain' : kind](person, `r${at}.json`), id, person.typedName, 1, at]];
  });
}

/** The teacher knows every author, and confirms each held result. */
function gradeWeek(kind, people, files, remembered) {
  const { book, list, confirm } = grade(listOf(kind, people), files, { remembered });
  const rowOf = (source) => list.students[files.find(([path]) => path === source)[4]];
  const wrong = [...book.listed].flatMap(([row, result]) => {
    const duplicates = book.rejected.filter(({ first }) => first === result.source).map(({ source }) => source);
    return [result.source, ...(result.merged ?? []), ...duplicates].filter((source) => rowOf(source) !== row);
  });
  const confirmed = book.held.map(({ result }) => confirm(result.source, rowOf(result.source).id));
  const corrections = book.held.filter(({ result, likely }) => likely !== rowOf(result.source)).length;
  return { wrong, confirmed, corrections };
}

test('no cell gets a classmate’s score, and the second assignment needs few confirmations', () => {
  const random = new Random(1, 1);
  const report = Object.entries(HABITS).flatMap(([habit, shares]) =>
    LIST_KINDS.map((kind) => {
      const weeks = Array.from({ length: CLASSES }, () => {
        const people = classOf(random, shares);
        const first = gradeWeek(kind, people, filesOf(random, people, kind), []);
        const renumbered = kind === 'moodle' ? people.map((person, at) => ({ ...person, user: 500 + ((at + 7) % STUDENTS) })) : people;
        const second = gradeWeek(kind, renumbered, filesOf(random, renumbered, kind), first.confirmed);
        expect([first.wrong, second.wrong]).toEqual([[], []]);
        return [first.confirmed.length, first.corrections, second.confirmed.length];
      });
      const [first, corrections, second] = [0, 1, 2].map((at) => (weeks.reduce((sum, week) => sum + week[at], 0) / CLASSES).toFixed(1));
      return `${habit}, ${kind}: ${first} confirmations per class (${corrections} need a choice), then ${second}`;
    }),
  );
  expect(report).toMatchInlineSnapshot(`
    [
      "listed names, canvas: 0.8 confirmations per class (0.5 need a choice), then 0.3",
      "listed names, moodle: 0.6 confirmations per class (0.2 need a choice), then 0.6",
      "listed names, blackboard: 0.6 confirmations per class (0.3 need a choice), then 0.7",
      "listed names, brightspace: 5.5 confirmations per class (3.3 need a choice), then 3.0",
      "listed names, plain: 5.5 confirmations per class (3.1 need a choice), then 2.8",
      "some nicknames, canvas: 1.1 confirmations per class (0.3 need a choice), then 1.4",
      "some nicknames, moodle: 1.2 confirmations per class (0.3 need a choice), then 0.8",
      "some nicknames, blackboard: 1.1 confirmations per class (0.3 need a choice), then 1.3",
      "some nicknames, brightspace: 11.7 confirmations per class (2.4 need a choice), then 4.2",
      "some nicknames, plain: 12.9 confirmations per class (2.8 need a choice), then 4.5",
      "mostly pinyin, canvas: 4.5 confirmations per class (0.3 need a choice), then 4.2",
      "mostly pinyin, moodle: 6.4 confirmations per class (0.3 need a choice), then 3.9",
      "mostly pinyin, blackboard: 4.3 confirmations per class (0.1 need a choice), then 4.3",
      "mostly pinyin, brightspace: 47.0 confirmations per class (3.0 need a choice), then 8.6",
      "mostly pinyin, plain: 47.0 confirmations per class (3.6 need a choice), then 7.8",
    ]
  `);
});
