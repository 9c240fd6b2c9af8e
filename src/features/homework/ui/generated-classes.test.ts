/** Grades generated classes as the page does, for a teacher who accepts every preselection and knows the other authors. */
import { strToU8 } from 'fflate';
import { expect, test } from 'vitest';
import { Random } from '#raft';
import { FakeStorage } from '#testkit/page/storage';
import { openTab } from '#testkit/page/work/tab';
import { HABITS, weeksOf } from '../core/generated-class.testkit.ts';
import { sheetOf } from '../core/homework.testkit.ts';
import { entryOf } from '../core/index.ts';
import { LIST_KINDS } from '../core/lists.testkit.ts';
import { outcomeOf } from './outcome.ts';
import { StoredGradings } from './stored-grading.ts';

const CLASSES = 5;

async function gradeWeek(gradings, { assignment, list: text, files, scores }) {
  const sheet = await sheetOf(assignment);
  const table = { source: 'list.csv', ok: false, problem: { code: 'not-homework' }, table: strToU8(text) };
  const received = [table, ...files.map(({ source, document }) => ({ ok: true, source, document }))];
  const entries = await Promise.all(received.map((each) => entryOf(sheet, each)));
  const remembered = gradings.confirmedOutside(sheet.fingerprint);
  const outcome = () => outcomeOf(sheet, received, entries, gradings.read(sheet.fingerprint).choices, remembered);
  const { book, list } = outcome();
  const authorOf = ({ source }) => list.students[files.find((file) => file.source === source).author];
  const confirmed = book.held.flatMap(({ result, likely }) => book.confirmations(result, likely ?? authorOf(result)));
  gradings.choose(sheet.fingerprint, { confirmed });
  const after = outcome();
  expect(after.list.students.map((row) => after.book.listed.get(row)?.score)).toEqual(scores);
  return { asked: book.held.length, chosen: book.held.filter(({ likely }) => likely === undefined).length };
}

test('in three assignments no score is in a wrong row, and the later ones need few confirmations', async () => {
  const random = new Random(1, 1);
  const report = [];
  for (const habit of Object.keys(HABITS)) {
    for (const kind of LIST_KINDS) {
      const weeks = [[], [], []];
      for (let count = 0; count < CLASSES; count++) {
        const gradings = new StoredGradings(openTab(new FakeStorage()).store);
        for (const [at, week] of weeksOf(random, habit, kind).entries()) weeks[at].push(await gradeWeek(gradings, week));
      }
      const means = (field) =>
        weeks.map((classes) => (classes.reduce((sum, each) => sum + each[field], 0) / CLASSES).toFixed(1)).join(', ');
      report.push(`${habit}, ${kind}: ${means('asked')} confirmations per class (${means('chosen')} without a preselection)`);
    }
  }
  expect(report).toMatchInlineSnapshot(`
    [
      "listed names, canvas: 0.4, 0.4, 0.2 confirmations per class (0.4, 0.2, 0.0 without a preselection)",
      "listed names, moodle: 0.8, 0.4, 0.4 confirmations per class (0.6, 0.4, 0.2 without a preselection)",
      "listed names, blackboard: 0.2, 0.6, 0.2 confirmations per class (0.0, 0.6, 0.2 without a preselection)",
      "listed names, brightspace: 4.6, 3.8, 2.6 confirmations per class (4.2, 3.4, 2.4 without a preselection)",
      "listed names, plain: 4.8, 1.8, 2.8 confirmations per class (3.2, 1.4, 2.6 without a preselection)",
      "some nicknames, canvas: 1.2, 0.8, 1.0 confirmations per class (1.0, 0.8, 0.8 without a preselection)",
      "some nicknames, moodle: 1.8, 1.6, 1.6 confirmations per class (1.0, 1.6, 1.4 without a preselection)",
      "some nicknames, blackboard: 1.0, 1.2, 1.4 confirmations per class (0.8, 0.6, 1.2 without a preselection)",
      "some nicknames, brightspace: 13.0, 4.0, 2.4 confirmations per class (3.6, 2.8, 2.2 without a preselection)",
      "some nicknames, plain: 13.0, 6.8, 4.0 confirmations per class (12.4, 6.2, 4.0 without a preselection)",
      "mostly pinyin, canvas: 5.4, 5.2, 5.4 confirmations per class (0.6, 1.0, 1.6 without a preselection)",
      "mostly pinyin, moodle: 5.4, 4.6, 3.0 confirmations per class (0.4, 0.8, 0.4 without a preselection)",
      "mostly pinyin, blackboard: 4.8, 6.0, 4.4 confirmations per class (0.8, 2.0, 0.2 without a preselection)",
      "mostly pinyin, brightspace: 45.8, 11.4, 6.0 confirmations per class (5.6, 5.8, 4.8 without a preselection)",
      "mostly pinyin, plain: 46.6, 11.8, 5.8 confirmations per class (8.8, 10.6, 5.6 without a preselection)",
    ]
  `);
});
