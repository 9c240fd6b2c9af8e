/** A lecturer's week, from the first lesson to the returned gradebook; one draft with one history; and a lecture. */

import { readFileSync } from 'node:fs';
import { strToU8, zipSync } from 'fflate';
import {
  addScene,
  answerQuestion,
  askOffered,
  authorElectionLesson,
  createPanel,
  draftLink,
  ELECTION_LESSON,
  finishLesson,
  lessonArea,
  lessonCards,
  lessonText,
  openOnPhone,
  pick,
  resultLink,
  sharedLink,
  startDraft,
} from '../support/authoring.ts';
import { expectNoViolation } from '../support/axe.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { dialogs, header, learn, teach } from '../support/controls.ts';
import { letAllFall } from '../support/handing.ts';
import { expect, type Locator, type Page, test } from '../support/test.ts';

test.use({ viewport: { width: 1366, height: 768 } });

const button = (within: Page | Locator, name: string | RegExp) => within.getByRole('button', { name, exact: typeof name === 'string' });
const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true });
const items = (page: Page) => region(page, 'Items').getByRole('listitem');

async function download(page: Page, name: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return readFileSync(await file.path(), 'utf8');
}

/** Writes a lesson worth 6 points, adds a changed rule worth 1, and returns the link for students. */
async function assign(page: Page): Promise<string> {
  await authorElectionLesson(page);
  await header(page).teach.click();
  await teach(page).newAssignment.click();
  await page.getByRole('textbox', { name: 'Title' }).fill('Week 3');
  await page.getByRole('textbox', { name: /^Instructions/ }).fill('Work <alone>.');
  await page.getByLabel('Due date').fill('2027-03-01');
  await pick(page, /^Who leads/);
  const points = items(page).getByRole('spinbutton', { name: 'Points' });
  await points.pressSequentially('2.5');
  await points.blur();
  await expect(items(page).getByRole('alert')).toHaveText('Points: “2.5” is not a whole number from 1 to 100.');
  await button(page, 'Share').click();
  await expect(points).toBeFocused();
  await expect(points).toHaveValue('2.5');
  await points.fill('5');
  await points.press('ArrowUp');
  await pick(page, /^Commit by counting/);
  await button(items(page).first(), 'Remove').click();
  await expect(items(page)).toHaveCount(1);
  await page.keyboard.press('ControlOrMeta+z');

  await header(page).teach.click();
  await expect(teach(page).ownWork.getByRole('listitem')).toHaveText([/^Who leads\?Lesson/, /^Week 3Assignment/]);
  await button(page, /^Who leads/).click();
  await teach(page).lessonTitle.fill('Elections');
  await teach(page).preview.click();
  await expect(lessonArea(page)).toContainText('Preview');
  await button(page, 'Back to editing').click();
  await button(page, 'Add to an assignment').click();
  await button(page.getByRole('dialog'), /^Week 3/).click();
  await expect(items(page)).toHaveText([/^1\. ElectionsLesson · 6 points/, /^2\. .*1 point/]);
  await teach(page).tryAsStudent.click();
  await expect(page.getByText('Preview as a student')).toBeVisible();
  await button(page, 'Back to editing').click();
  return draftLink(page);
}

test('one week: write, assign, begin on a phone, continue on a laptop, hand in twice, grade, read the gradebook', {
  tag: '@guide-homework',
}, async ({ page, browser }) => {
  test.slow();
  const link = await assign(page);
  const [first, second] = ELECTION_LESSON.questions;

  const phone = await openOnPhone(browser, link);
  await expect(phone.getByRole('main')).toContainText(/Graded.*Due March 1, 2027Week 3Work <alone>\./);
  await phone.getByRole('textbox', { name: 'Student id' }).fill('007');
  await phone.getByRole('textbox', { name: 'Name' }).fill('Ada');
  await button(phone, 'Begin').tap();
  await expect(button(phone, /Edit|Grade|Teach|Print/)).toHaveCount(0);
  await learn(phone).start.tap();
  await expect(lessonArea(phone)).toContainText('Graded work · Week 3, item 1, 6 points. Only your first answer counts.');
  await answerQuestion(phone, first.text, first.correct);
  await learn(phone).previous.tap();
  await expect(lessonArea(phone)).toContainText('You have answered this question.');
  await button(phone, 'Back to the assignment').tap();
  await expect(region(phone, 'Hand in')).toContainText('Your score: 3 of 7.');
  const early = await resultLink(phone);

  const laptop = await (
    await browser.newContext({ viewport: { width: 1366, height: 768 }, hasTouch: true, reducedMotion: 'reduce' })
  ).newPage();
  await laptop.goto(early);
  await button(laptop, 'Continue this work').click();
  await laptop.goto(link);
  await header(laptop).learn.click();
  await region(laptop, 'Your assignments')
    .getByRole('listitem')
    .filter({ hasText: /Week 3.*1 of 3 answered · Due March 1, 2027/ })
    .click();
  await button(laptop, 'Open again').click();
  await expect(lessonArea(laptop)).toContainText('Correct. Node 3');
  await learn(laptop).next.click();
  await button(laptop, 'Two').click();
  await expect(button(laptop, /Show me|Teach|Present/)).toHaveCount(0);
  await answerQuestion(laptop, second.text, second.correct);
  await finishLesson(laptop);
  await button(laptop, 'Back to the assignment').click();
  await expect(region(laptop, 'Hand in')).toContainText('Your score: 6 of 7.');
  const late = await download(laptop, 'Download file');

  const gradebook = ['Student,ID,SIS User ID,SIS Login ID,Section', 'Points Possible,,,,', 'Ada,101,007,ada,A', 'Bob,102,008,bob,A'];
  const submissions = zipSync({ 'ada_101_link.html': strToU8(`<a href="${early}">Mine</a>`), 'ada_101_2_result.json': strToU8(late) });
  await header(page).teach.click();
  await letAllFall(page, { 'submissions.zip': submissions, 'export.csv': gradebook.join('\n') });
  await expect(region(page, 'Results').getByRole('row').last()).toContainText('6/7');
  expect(await download(page, 'Download with scores')).toBe(gradebook.map((row, at) => `${row},${['Week 3', 7, 6, ''][at]}`).join('\n'));

  // A correction of the points and the order keeps the answers, and grading again keeps a grade that was entered by hand.
  await button(page, 'Assignment').click();
  await items(page).first().getByRole('spinbutton', { name: 'Points' }).fill('9');
  await button(items(page).first(), 'Move down').click();
  await phone.goto(await draftLink(page));
  await expect(region(phone, 'Hand in')).toContainText('Your score: 4.5 of 10.');
  await phone.goto(new URL('#learn', link).href);
  await expect(region(phone, 'Your assignments').getByRole('link')).toHaveCount(1);
  await button(page, 'Grade').click();
  await expect(region(page, 'Results').getByRole('row').last()).toContainText('9/10');
  const withGrade = (grade) => gradebook.map((row, at) => `${row},${['Week 3 (5)', 20, grade, ''][at]}`).join('\n');
  await page
    .locator('main input[type="file"]')
    .setInputFiles({ name: 'again.csv', mimeType: 'text/csv', buffer: Buffer.from(withGrade('EX')) });
  await expect(region(page, 'To check')).toContainText('has “EX”, and the result gives 18');
  expect(await download(page, 'Download with scores')).toBe(withGrade('EX'));
  await page.getByRole('checkbox', { name: 'Replace this grade' }).check();
  await page.getByRole('spinbutton', { name: 'Out of' }).fill('100');
  expect(await download(page, 'Download with scores')).toBe(withGrade(90));
});

test('the grid, the stage, the cards and the text edit one draft with one undo, and its assignment prints', async ({ page }) => {
  test.slow();
  const cluster = new ClusterPage(page);
  const typeRow = async (node: number, terms: string) => {
    await button(page, new RegExp(`^Node ${node}, index 1,`)).click();
    await page.keyboard.type(terms);
  };
  await startDraft(page, /^Questions about given logs/, 'Exam');
  await teach(page).showBoth.click();
  await typeRow(4, '1 1');
  await expect(lessonText(page)).toContainText(/One row of terms.*4: 1 1\s*5: /);
  await askOffered(page, /^Which future leaders will have entry 4 \(term 2\)/);
  await expect(lessonText(page)).toContainText('step 5: scene "": {explanation}');
  await typeRow(3, '1 1 2 4');
  await expect(lessonCards(page)).toContainText('This question no longer fits the run.');
  await header(page).share.click();
  await expect(dialogs(page).share.getByRole('alert')).toContainText('This link opens only the run.');
  await page.keyboard.press('Escape');
  await page.keyboard.press('ControlOrMeta+z');
  await expect(button(page, /^Node 3, index 4, term 2/)).toBeVisible();
  await expect(teach(page).preview).toBeEnabled();

  await button(page, 'Delete item 1').click();
  await expect(lessonCards(page)).toHaveCount(0);
  await lessonText(page).press('ControlOrMeta+z');
  await expect(lessonCards(page)).toHaveCount(1);
  await page.keyboard.press('Escape');
  await page.keyboard.press('2');
  await page.keyboard.press('k');
  await teach(page).showSource.click();
  await expect(lessonText(page)).toContainText(/step \d+.*: crash 2/);
  await expect(page.locator('[data-mark="node"][data-node="2"]')).toHaveAccessibleName(/crashed|down/);
  await button(createPanel(page), 'Undo the last edit').click();
  await expect(lessonText(page)).not.toContainText('crash 2');
  await expect(button(page, /^Node 2, index 1,/)).toBeVisible();
  await cluster.settled();

  await page.reload();
  await expect(lessonText(page)).toContainText(/4: 1 1\s*5: /);
  await button(page, 'Add to an assignment').click();
  await expect(items(page)).toHaveCount(1);
  await page.getByRole('textbox', { name: 'Title' }).fill('Midterm');
  await button(page, 'Print').click();
  await expect(page.getByRole('heading', { name: 'Midterm', exact: true })).toBeVisible();
  await expect(region(page, 'Question 1.1').locator('tbody tr')).toHaveText(
    ['113', '11', '1122', '11', '1133'].map((terms, at) => `Node ${at + 1} ${terms}`),
  );
  await expect(region(page, 'Answer key')).toContainText(/Question 1\.1: .*Entry 4 of term 2 is/);
});

test('a lecture is presented as one, from its link in another browser', { tag: '@guide-lecture' }, async ({ page, browser }) => {
  test.slow();
  await startDraft(page, /paper’s Raft/, 'Welcome');
  await addScene(page, 'Hello', 'Five followers.');
  await header(page).teach.click();
  await teach(page).newLecture.click();
  await page.getByRole('textbox', { name: 'Title of the lecture' }).fill('Monday');
  await pick(page, /^Welcome/);
  await button(page, 'Edit the lesson').click();
  await teach(page).lessonTitle.fill('Start');
  await page.reload();
  await page.getByRole('link', { name: 'Back to Monday' }).click();
  await expect(button(page, /^1\. Start/)).toBeVisible();
  await expect(button(page, 'Edit the lesson')).toBeVisible();
  await expect(button(page, 'Use the edited lesson')).toBeHidden();
  await button(page, 'Add a slide').click();
  await page.getByRole('textbox', { name: 'Text of the slide' }).fill('- **One** <b>leader</b>');
  await pick(page, /^Leader crash /);
  const position = page.getByRole('combobox', { name: 'Position' });
  await position.selectOption({ label: '1' });
  await expect(button(page, /^1\. Leader crash/)).toBeVisible();
  await expect(position).toBeFocused();
  await position.selectOption({ label: '3' });
  await button(page, 'Delete part 2').click();
  await button(page, 'Undo the last edit').click();
  await page.reload();
  await expect(page.getByRole('textbox', { name: 'Title of the lecture' })).toHaveValue('Monday');
  await expectNoViolation(page, ['light', 'dark'], 'a lecture', 'main');

  const audience = await (await browser.newContext({ reducedMotion: 'reduce' })).newPage();
  await audience.goto(await draftLink(page));
  await expect(teach(audience).parts.getByRole('heading')).toHaveText([/^1\. Start/, /^2\. New slide/, /^3\. Leader crash/]);
  await expect(teach(audience).parts.locator('img')).toHaveCount(2);
  await button(audience, 'Present').click();
  for (const slide of [/^Monday/, /Five followers\./, /One <b>leader<\/b>/, /A leaderScene 1\//]) {
    await expect(region(audience, 'Presentation')).toContainText(slide);
    if (slide.source.startsWith('One')) await audience.reload();
    await expect(region(audience, 'Presentation')).toContainText(slide);
    await audience.keyboard.press('PageDown');
  }
  await expect(region(audience, 'Presentation')).toContainText(/Scene 2\//);
  await audience.reload();
  await expect(region(audience, 'Presentation')).toContainText(/Scene 2\//);
  await audience.keyboard.press('ArrowDown');
  await expect(region(audience, 'Presentation')).not.toContainText(/Scene 2\//);
  // A part without questions has no voting card, so Q shows the link to the step.
  await audience.keyboard.press('q');
  await expect(audience.getByRole('dialog')).not.toContainText('Voting');
  await audience.keyboard.press('Escape');
  await audience.keyboard.press('Escape');
  await expect(lessonArea(audience)).toContainText('Monday, part 3 of 3');
  await button(audience, 'Back to the lecture').click();
  await expect(audience.getByRole('heading', { name: 'Monday' })).toBeVisible();
  await header(page).share.click();
  await letAllFall(audience, { 'monday.json': await download(page, 'Save as a file') });
  await expect(audience.getByRole('textbox', { name: 'Title of the lecture' })).toHaveValue('Monday');
});

test('the unit is presented with one click, and its copies give a handout and an assignment', async ({ page }) => {
  const unit = teach(page).preparedUnit.getByRole('listitem');
  await page.goto('./#teach');
  await button(unit.first(), 'Present').click();
  await expect(region(page, 'Presentation')).toContainText('Raft 1: Elections and replication');
  await page.goBack();
  await button(unit.nth(3), 'Hand it out').click();
  expect(await sharedLink(page)).toContain('homework=');
  await expect(items(page)).toHaveText(Array(17).fill(/· \d points?/));
  await header(page).teach.click();
  await button(unit.last(), 'Edit a copy').click();
  await pick(page, /^Split votes Learn/);
  await teach(page).openHandout.click();
  await expect(button(page, 'Print or save as PDF')).toBeEnabled({ timeout: 30_000 });
  const handout = teach(page).handout;
  await expect(handout.getByRole('img', { name: 'Two candidates' })).toHaveAttribute('src', /candidate/);
  await expect(handout).toContainText(/What to hand in.*Which node wins term 1\?.*Answer: C/);
  await expect(handout.getByRole('img', { name: 'Two candidates' })).toHaveAttribute('alt', /Node \d, candidate/);
  await expect(handout.getByRole('img', { name: /QR/ })).toHaveCount(1);
  const link = await handout.getByRole('link', { name: 'Open this step' }).last().getAttribute('href');
  const pdf = (await page.pdf()).toString('latin1');
  expect([link, '#?screen=code'].filter((address) => !pdf.includes(address))).toEqual([]);
  await page.getByRole('checkbox', { name: 'With answers' }).uncheck();
  await expect(handout).not.toContainText(/Answer:|Node 4 wins/);
  await page.goto(link);
  await expect(button(page, /^Node 4, leader/)).toBeVisible();
});

test('the address of work in another browser says how to bring it', async ({ page }) => {
  for (const kind of ['lecture', 'assignment']) {
    await page.goto(`./#${kind}?id=abc`);
    await expect(page.getByRole('alert')).toContainText(`This browser does not have this ${kind}.`);
    await button(page, `Start a new ${kind}`).click();
    await page.reload();
    await expect(page.getByRole('textbox', { name: /^Title/ })).toBeVisible();
  }
});

test('a damaged lecture file names its part', async ({ page }) => {
  await page.goto('./#teach');
  await expect(teach(page).newLecture).toBeVisible();
  const file = JSON.stringify({ format: 'flotilla-lecture', version: 2, title: '', parts: [{ type: 'slide', title: '' }] }, null, 2);
  await letAllFall(page, { 'a.json': file });
  await expect(page.getByRole('alert')).toContainText('Part 1 needs “text”');
  await letAllFall(page, { 'a.json': file.replace('2,', '2,,') });
  await expect(page.getByRole('alert')).toContainText('at line 3');
});

test('the notice of a dropped file is not printed, and stays behind on its screen', async ({ page }) => {
  await page.goto('./#teach');
  await expect(teach(page).newLecture).toBeVisible();
  await letAllFall(page, { 'a.raft': 'scenario: a\nsteps:\n  when leader: crash leader\n' });
  const notice = page.getByText(/^The run is open/);
  await expect(notice).toBeVisible();
  await page.emulateMedia({ media: 'print' });
  await expect(notice).toBeHidden();
  await page.emulateMedia({ media: null });
  await header(page).present.click();
  await expect(notice).toBeHidden();
});

test('a pasted table becomes markup, and Undo restores what was pasted', async ({ page }) => {
  await page.goto('./#lecture');
  await button(page, 'Add a slide').click();
  const pasted = '\tRaft\nLeader\tyes';
  await page.getByLabel('Speaker notes').fill(pasted);
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.press('ControlOrMeta+c');
  const text = page.getByLabel('Text of the slide');
  await text.fill('Compare');
  await page.keyboard.press('ControlOrMeta+v');
  await expect(text).toHaveValue('Compare\n|  | Raft |\n| --- | --- |\n| Leader | yes |');
  await expect(page.locator('[inert]:not([aria-hidden]) th')).toHaveText(['Raft']);
  await expect(page.getByText('The pasted text was converted.')).toBeVisible();
  await page.keyboard.press('ControlOrMeta+z');
  await expect(text).toHaveValue(`Compare${pasted}`);
  await page.keyboard.press('ControlOrMeta+z');
  await expect(text).toHaveValue('Compare');
});

test('the slide editor reports a link to a rule that does not exist', async ({ page }) => {
  await page.goto('./#lecture');
  await button(page, 'Add a slide').click();
  const text = page.getByLabel('Text of the slide');
  await text.fill('[Why?](#rule-prevote)');
  await expect(page.getByText('There is no rule at #rule-prevote.')).toBeVisible();
  await text.fill('[Why?](#rule-pre-vote)');
  await expect(page.getByText('There is no rule')).toBeHidden();
});

test('in Present, a mistyped link to a rule says that it cannot open', async ({ page }) => {
  await page.goto('./#lecture');
  await button(page, 'Add a slide').click();
  await page.getByLabel('Text of the slide').fill('[Why?](#rule-prevote)');
  await page
    .getByRole('button', { name: /^Present/ })
    .first()
    .click();
  const presented = page.locator('[data-ink]');
  await expect(presented.locator('[data-slide="title"]')).toBeVisible();
  await page.keyboard.press('PageDown');
  await presented.getByRole('link', { name: 'Why?' }).click();
  await expect(presented.getByRole('alert')).toContainText('This link refers to an unknown scenario.');
  await page.keyboard.press('PageUp');
  await expect(presented.getByRole('alert')).toBeHidden();
});

test('the handout tells a rule that is a part of the lecture, and prints its address', async ({ page }) => {
  await page.goto('./#lecture');
  await button(page, 'Add a slide').click();
  await page.getByLabel('Text of the slide').fill('[Why?](#rule-one-vote)');
  await teach(page).openHandout.click();
  const story = page.locator('[data-story="one-vote"]');
  await expect(story).toContainText(/http\S+#rule-one-vote.*Violated: Election safety/);
  await expect(story.locator('img')).toHaveCount(2);
});
