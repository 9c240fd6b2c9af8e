/** A lecturer's own lessons: written in Create, and opened from links and files. */
import { GOLDEN_LESSON, GOLDEN_SOLUTION } from '../src/scenario/link/golden-lesson-links.testkit.ts';
import { encodeLessonLink } from '../src/scenario/link/lesson-link.ts';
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
  sharedLink,
  startDraft,
} from './support/authoring.ts';
import { expectNoViolation } from './support/axe.ts';
import { expectCommands } from './support/challenge.ts';
import { ClusterPage } from './support/cluster-page.ts';
import { dialogs, header, learn, presenter, scenarioNamed, teach } from './support/controls.ts';
import { letFall } from './support/handing.ts';
import { expect, type Page, test } from './support/test.ts';

test.use({ viewport: { width: 1366, height: 768 } });
test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }));

const button = (page: Page, name: string | RegExp) => new ClusterPage(page).button(name);
const courseProgress = (page: Page) => page.evaluate(() => localStorage.getItem('flotilla/course'));

test('a lesson is written by mouse, and answered from its link in a new profile on a phone', async ({ page, browser }) => {
  const link = await authorElectionLesson(page);
  await teach(page).showBoth.click();
  await expect(lessonText(page)).toContainText(/step \d+: crash 3/);
  await expectNoViolation(page, ['light', 'dark'], 'a draft', 'aside');
  const [first, second] = ELECTION_LESSON.questions;

  const phone = await openOnPhone(browser, link);
  await expect(scenarioNamed(phone, ELECTION_LESSON.title)).toBeVisible();
  await expect(lessonArea(phone)).toContainText('Compare the election timers.');
  await answerQuestion(phone, first.text, first.correct);
  await expect(lessonArea(phone)).toContainText('Correct. Node 3 receives a majority of the votes');
  await phone.reload();
  await answerQuestion(phone, second.text, second.wrong);
  await expect(lessonArea(phone)).toContainText(/You chose “Two”\..*The answer is “Three”\./);
  await expect(phone.locator('[data-mark="node"][data-node="3"]')).toHaveAccessibleName(/crashed|down/);
  await finishLesson(phone);
  await expect(lessonArea(phone)).toContainText('Correct answers: 1 of 2.');
  expect(await courseProgress(phone)).toBeNull();
  await header(phone).share.tap();
  expect(await sharedLink(phone)).toBe(link);

  await test.step('Present asks the questions of the open draft', async () => {
    await header(page).present.click();
    const slide = presenter(page).slide;
    await expect(async () => {
      await page.keyboard.press('PageDown');
      await expect(slide).toContainText(ELECTION_LESSON.questions[0].text, { timeout: 2_000 });
    }).toPass({ timeout: 20_000 });
  });
});

test('a draft is reordered and previewed, survives a reload, and is not replaced by a link', async ({ page }) => {
  await startDraft(page, /etcd’s Raft/, 'Mine');
  await addScene(page, 'First', 'The first text.');
  await new ClusterPage(page).inTimeMenu('Next headline');
  await addScene(page, 'Second', 'The second text.');
  await button(page, 'Move item 2 up').click();
  await expect(lessonCards(page)).toHaveText([/^1\. Second/, /^2\. First/]);
  await teach(page).preview.click();
  await expect(lessonArea(page)).toContainText('The second text.');
  await learn(page).start.click();
  await expect(lessonArea(page)).toContainText('The first text.');
  await learn(page).next.click();
  await button(page, 'Back to editing').click();
  await button(page, 'Delete item 1').click();
  await expect(lessonCards(page)).toHaveText([/^1\. First/]);
  await button(page, 'Undo the last edit').click();

  await page.reload();
  await expect(lessonCards(page)).toHaveText([/^1\. Second/, /^2\. First/]);
  await header(page).scenario.click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Figure 8/ })
    .first()
    .click();
  await expect(createPanel(page)).toContainText('The stage shows a different run');
  await expect(teach(page).addScene).toBeDisabled();
  await new ClusterPage(page).follow(GOLDEN_LESSON);
  await expect(lessonArea(page)).toContainText('Who wins?');
  await header(page).teach.click();
  await button(page, /^Mine/).click();
  await expect(lessonCards(page)).toHaveText([/^1\. Second/, /^2\. First/]);
});

test('the text has completion, help and inline errors, and the scenes follow it', async ({ page }) => {
  await startDraft(page, /etcd’s Raft/, 'Typed');
  await teach(page).showBoth.click();
  await lessonText(page).click();
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.type('  when leader: cras');
  // CodeMirror ignores Enter for a moment after the list opens, so the option is clicked.
  await page.getByRole('option', { name: /^crash/ }).click();
  await expect(lessonText(page)).toContainText(/leader: crash$/);
  await expect(createPanel(page)).toContainText('Crashes a node, or a site as in “crash site East”; unsynced writes are lost.');
  await page.keyboard.type(' odl');
  await expect(page.locator('.cm-lintRange-error')).toHaveText('odl');
  await expect(button(page, /^Line 6: “odl” is not the name of a node/)).toBeVisible();
  await expect(teach(page).preview).toBeDisabled();
  for (const _letter of 'odl') await page.keyboard.press('Backspace');
  await page.keyboard.type('3\nscene "Down"');
  await expect(lessonCards(page)).toHaveText([/^1\. Down/]);
  await expect(page.locator('.cm-lintRange-error')).toHaveCount(0);
});

test('a question about given logs gets its answer from them', async ({ page, browser }) => {
  await startDraft(page, /^Questions about given logs/, 'Exam');
  await askOffered(page, /^Which nodes can win the next election\?/);
  const phone = await openOnPhone(browser, await draftLink(page));
  await expect(phone.locator('[data-part="stage"]')).toHaveAttribute('data-view', 'logs');
  await answerQuestion(phone, 'Which nodes can win the next election?', /^Nodes 1, 3 and 5$/);
  await expect(lessonArea(phone)).toContainText('Correct.');
});

test('a built-in lesson is shared as a lesson, and its copy is edited without storage', async ({ page }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await page.goto('./?lesson=lessons/04-log');
  await expect(learn(page).start).toBeVisible();
  await header(page).share.click();
  expect(await sharedLink(page)).toMatch(/\?lesson=lessons(\/|%2F)04-log$/);
  await teach(page).editCopy.click();
  await expect(createPanel(page)).toContainText('This browser cannot save the draft.');
  await button(page, /^1\. The log step/).click();
  await page.getByRole('textbox', { name: 'Text for students' }).fill('My own <b>words</b> # 1.');
  await teach(page).preview.click();
  await expect(lessonArea(page)).toContainText('My own <b>words</b> # 1.');
});

test('a file with a question opens as a lesson, is presented with voting cards, and can be embedded', async ({ page }) => {
  await new ClusterPage(page).open('', 'remembered');
  const question = '  ask "How many leaders?"\n  choice "None" if leaders == 0\n  choice "One" if leaders == 1\n';
  await letFall(page, 'quiz.raft', `scenario: Quiz\nsteps:\n${question}  when leader: scene "Elected"\n`);
  await expect(lessonArea(page)).toContainText('How many leaders?');
  await header(page).share.click();
  await button(page, 'Embed').click();
  const [, embed = ''] = /src="(.*?)"/.exec(await dialogs(page).embedCode.inputValue()) ?? [];
  await page.keyboard.press('Escape');

  await header(page).present.click();
  await expect(presenter(page).slide).toBeVisible();
  await page.keyboard.press('q');
  await expect(page.getByRole('dialog')).toContainText('?card');
  await expect(async () => {
    await page.keyboard.press('PageDown');
    await expect(page.locator('[data-card]')).toHaveText(['A', 'B'], { timeout: 2_000 });
  }).toPass();
  await page.keyboard.press('PageDown');
  await expect(page.locator('[data-card]')).toHaveText(['B']);

  await page.goto(embed.replaceAll('&amp;', '&'));
  await button(page, 'One').click();
  await expect(lessonArea(page)).toContainText(/Elected\s*Correct\./);
});

test('a solution link is judged again, and without the commands it is the challenge alone', async ({ page }) => {
  await page.goto(`./${GOLDEN_SOLUTION}`);
  await expect(lessonArea(page)).toContainText('Solved. No shorter solution is known.');
  await learn(page).shareSolution.click();
  const link = dialogs(page).link;
  await expect(link).toHaveValue(/run=/);
  await page.getByRole('checkbox', { name: 'Include my commands' }).uncheck();
  await expect(link).not.toHaveValue(/run=/);
  await page.goto(await sharedLink(page));
  await expectCommands(lessonArea(page), 0);
});

test('a long question and long choices wrap on a phone', async ({ browser, baseURL }) => {
  const question = 'Which of these holds? '.repeat(9).trim();
  const choices = ['correct', 'wrong'].map((mark) => `  choice "${`A ${mark} one. `.repeat(5)}" ${mark}\n`).join('');
  const link = await encodeLessonLink(`scenario: Long\nsteps:\n  ask "${question}"\n${choices}  scene "End"\n`);
  const phone = await openOnPhone(browser, `${baseURL}${link}`);
  await answerQuestion(phone, question, /^A correct one/);
  await expect(lessonArea(phone)).toContainText('Correct.');
});

test('a phone shows the whole form of a new scene', async ({ browser, baseURL }) => {
  const phone = await openOnPhone(browser, `${baseURL}#teach`);
  await teach(phone).newLesson.tap();
  await teach(phone).etcdLesson.tap();
  await teach(phone).addScene.tap();
  await expect(teach(phone).editor.locator('form')).toBeInViewport({ ratio: 0.99 });
});
