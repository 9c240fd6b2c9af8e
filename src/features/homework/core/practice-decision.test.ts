import { expect, test } from 'vitest';
import { writeAction } from '#scenario';
import { SAMPLE, sheetOf } from './homework.testkit.ts';
import { practiceDecision } from './practice-decision.ts';
import { decisionOf } from './worksheet.ts';

test('a student whose own answer is that of the usual practice decision gets another one', async () => {
  const sheet = await sheetOf({ ...SAMPLE, version: 5, items: [{ type: 'decisions', role: 'replication' }] });
  const [task] = sheet.tasks;
  const usual = writeAction(practiceDecision({ tasks: [] }, { student: '' }, task.options).key);
  const students = Array.from({ length: 2_000 }, (_, number) => `s${number}`);
  const student = students.find((each) => writeAction(decisionOf({}, task, each).decision.key) === usual);
  expect(student).toBeDefined();
  const { key } = practiceDecision(sheet, { student }, task.options);
  expect(writeAction(key)).not.toBe(usual);
  expect(key.stored).toBeGreaterThan(0);
});
