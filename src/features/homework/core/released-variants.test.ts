/** What students were asked by release 1.2.0. The digests come from that release, and never change. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { RULE_CHANGES } from '#scenario';
import { readDocuments } from './documents.ts';
import { perfectResult, sheetOf } from './homework.testkit.ts';

const digestOf = (value) => createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 12);

/** Returns a result in the form of that release. Version 3 only adds a digest of its run to each question. */
function asReleased(result) {
  if (result.version < 3) return result;
  const questions = Object.entries(result.questions).map(([key, { run: _run, ...question }]) => [key, question]);
  return { ...result, version: 2, questions: Object.fromEntries(questions) };
}

test('released assignments keep their questions and each student’s variants', async () => {
  const digests = {};
  for (const version of ['v1', 'v2', 'v3', 'v4', 'v5', 'v5-chapters']) {
    const [{ document }] = readDocuments(readFileSync(new URL(`golden/assignment-${version}.json`, import.meta.url), 'utf8'));
    const sheet = await sheetOf(document);
    digests[version] = digestOf(['s1', '2002'].map((student) => asReleased(perfectResult(sheet, student))));
  }
  expect(digests).toMatchInlineSnapshot(`
    {
      "v1": "1c405019bafd",
      "v2": "ec307766f652",
      "v3": "23679ce70c79",
      "v4": "12921199027c",
      "v5": "7fa4e25e0e34",
      "v5-chapters": "a07b93ecf0aa",
    }
  `);
});

test('released rule changes keep their order, their statements and their answers', () => {
  const released = RULE_CHANGES.slice(0, 12).map(({ id, outcome, edits, en, zh }) => [id, outcome, edits, en[1], zh[1]]);
  expect(digestOf(released)).toMatchInlineSnapshot(`"3f6c7ce77eed"`);
});
