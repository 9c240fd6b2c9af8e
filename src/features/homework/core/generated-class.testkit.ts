/** Generates a class with mistyped ids, nicknames, pinyin, namesakes and absent students, and its results for three assignments. */
import { fullName, listOf, PATHS } from './lists.testkit.ts';

const STUDENTS = 60;
const FAMILY = '王 Wang 李 Li 张 Zhang 刘 Liu 陈 Chen 杨 Yang 黄 Huang 赵 Zhao 周 Zhou 吴 Wu'.match(/\S+ \S+/g);
const GIVEN = '伟 Wei 芳 Fang 娜 Na 敏 Min 静 Jing 强 Qiang 磊 Lei 军 Jun 洋 Yang 勇 Yong 艳 Yan 杰 Jie 涛 Tao 明 Ming 超 Chao'.match(
  /\S+ \S+/g,
);
const NICKNAMES = ['Sunny', 'Ace', 'Kiki', 'Leo', 'Momo', 'Max', 'Coco', 'Sky'];

/** How a class writes its names: the script of the list, and the percentages of students who type pinyin and nicknames. */
export const HABITS = {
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

const POINTS = [1, 2, 4, 8, 16, 32];
export const MAXIMUM = 63;

const items = POINTS.map((points) => ({
  type: 'change',
  text: `Rule ${points} is dropped.`,
  outcome: 'unsafe',
  link: '?tab=own-raft',
  points,
}));

/** The first two assignments have one title. Their fingerprints are written out, because end-to-end tests cannot import the code for them. */
const WEEKS = [
  ['Homework', '122867346a480d32'],
  ['Homework', 'ea5c2395030389bd'],
  ['Last homework', '05d4bc816fa0af80'],
].map(([title, fingerprint], seed) => ({
  assignment: { format: 'flotilla-assignment', version: 2, title, seed, items },
  blank: { format: 'flotilla-result', version: 1, assignment: fingerprint, title, solutions: {} },
}));

/** A tenth of the class is absent, a tenth hands in by mail, and one in twenty mistypes the last digit, which is mostly a classmate's id. */
function filesOf(random, people, kind, blank) {
  return people.flatMap((person, author) => {
    if (random.below(10) === 0) return [];
    const id = random.below(20) === 0 ? `${person.id.slice(0, -1)}${random.below(10)}` : person.id;
    const answers = Object.fromEntries(POINTS.map((points, at) => [`${at + 1}.1`, (author + 1) & points ? 'unsafe' : 'harmless']));
    const source = PATHS[random.below(10) === 0 ? 'plain' : kind](person, `r${author}.json`);
    return [{ source, author, document: { ...blank, student: id, name: person.typedName, answers } }];
  });
}

/** Each student's score is their position in the list, from 1, so `scores` shows whose score each row must get. */
export function weeksOf(random, habit, kind) {
  const students = classOf(random, HABITS[habit]);
  return WEEKS.map(({ assignment, blank }, week) => {
    const people = kind === 'moodle' ? students.map((person, at) => ({ ...person, user: 500 + ((at + 7 * week) % STUDENTS) })) : students;
    const files = filesOf(random, people, kind, blank);
    const scores = people.map((_, at) => (files.some(({ author }) => author === at) ? at + 1 : undefined));
    return { assignment, people, list: listOf(kind, people), files, scores };
  });
}
