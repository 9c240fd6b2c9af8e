/** A generated class over three assignments, graded by a teacher who accepts every preselection. */
import { readFileSync } from 'node:fs';
import { weeksOf } from '../../src/features/homework/core/generated-class.testkit.ts';
import { Random } from '../../src/raft/random.ts';
import { expect, test } from '../support/test.ts';

test('confirmations carry over, and no score is in a wrong row', async ({ page }) => {
  await page.goto('./#grade');
  const asked = [];
  for (const { assignment, list, files, people, scores } of weeksOf(new Random(3, 1), 'mostly pinyin', 'plain')) {
    const results = Object.fromEntries(files.map(({ source, document }) => [source, JSON.stringify(document)]));
    const all = Object.entries({ 'a.json': JSON.stringify(assignment), 'list.csv': list, ...results });
    await page
      .locator('main input[type="file"]')
      .setInputFiles(all.map(([name, text]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })));
    const held = page.getByRole('region', { name: 'Whose results are these?' }).locator('form tbody tr');
    await expect(held.first()).toBeVisible({ timeout: 60_000 });
    const lines = await held.evaluateAll((rows) =>
      rows.map((row) => [row.querySelector('label').title, row.querySelector('select').value]),
    );
    asked.push(lines.length);
    for (const [at, [source, preselected]] of lines.entries()) {
      if (preselected !== '') continue;
      const { author } = files.find((file) => file.source === source);
      await held.nth(at).getByRole('combobox').focus();
      await held.nth(at).getByRole('combobox').selectOption(`${author} ${people[author].id}`);
    }
    await page.getByRole('button', { name: `Confirm ${lines.length} ticked result` }).click();
    const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Download with scores' }).click()]);
    const rows = readFileSync(await file.path(), 'utf8').split('\n');
    expect(rows.slice(1).map((row) => Number(row.split(',').at(-1)) || undefined)).toEqual(scores);
  }
  expect(Math.max(...asked.slice(1))).toBeLessThan(asked[0] / 2);
});
