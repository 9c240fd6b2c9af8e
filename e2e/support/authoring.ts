/** The steps of a lecturer who writes a lesson in Create, and of a student who answers it. */
import type { Browser } from 'playwright/test';
import { ClusterPage } from './cluster-page.ts';
import { dialogs, header, learn, scenarioNamed, teach, transport } from './controls.ts';
import { expect, type Locator, type Page } from './test.ts';

export const createPanel = (page: Page): Locator => teach(page).editor;
export const lessonArea = (page: Page): Locator => learn(page).lesson;
export const lessonText = (page: Page): Locator => page.getByRole('textbox', { name: 'The lesson as text' });
export const lessonCards = (page: Page): Locator => createPanel(page).getByRole('list', { name: 'Scenes' }).getByRole('listitem');

const click = (within: Locator, name: string | RegExp) => within.getByRole('button', { name, exact: typeof name === 'string' }).click();
const field = (page: Page, name: string): Locator => createPanel(page).getByRole('textbox', { name, exact: true });

/** Opens the first page and starts a draft with one of the options of Teach. */
export async function startDraft(page: Page, option: RegExp, title: string): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const cluster = new ClusterPage(page);
  await cluster.open('', 'remembered');
  await header(page).teach.click();
  await teach(page).newLesson.click();
  await click(page.getByRole('main'), option);
  await expect(cluster.button(/^Scenario: (Untitled|Questions about)/)).toBeVisible();
  await cluster.settled();
  await field(page, 'Title of the lesson').fill(title);
  await expect(scenarioNamed(page, title)).toBeVisible();
  await cluster.settled();
}

export async function addScene(page: Page, name: string, note: string): Promise<void> {
  await teach(page).addScene.click();
  await field(page, 'Title').fill(name);
  await field(page, 'Text for students').fill(note);
  await click(createPanel(page), 'Done');
}

/** Picks one of the questions that are offered at the step shown, and leaves its form open. */
async function pickQuestion(page: Page, question: RegExp): Promise<void> {
  await teach(page).addQuestion.click();
  const offers = page.getByRole('region', { name: 'Questions about this step' });
  await expect(offers).toHaveAttribute('aria-busy', 'false');
  await click(offers, question);
  await expect(field(page, 'Question')).toBeVisible();
}

export async function askOffered(page: Page, question: RegExp): Promise<void> {
  await pickQuestion(page, question);
  await click(createPanel(page), 'Done');
  await new ClusterPage(page).settled();
}

/** `correct`: an index in `choices`. */
export async function askMultipleChoice(page: Page, question: string, choices: readonly string[], correct: number): Promise<void> {
  await pickQuestion(page, /^Your own multiple-choice question/);
  await field(page, 'Question').fill(question);
  for (const [i, choice] of choices.entries()) {
    if (i >= 2) await click(createPanel(page), 'Add a choice');
    await field(page, `Text of choice ${i + 1}`).fill(choice);
  }
  await page.getByRole('radio', { name: `Choice ${correct + 1} is correct` }).check();
  await click(createPanel(page), 'Done');
}

/** Returns the link in the Share dialog, which must be opening, and closes the dialog. */
export async function sharedLink(page: Page): Promise<string> {
  const link = dialogs(page).link;
  await expect(link).toHaveValue(/^http/);
  const address = await link.inputValue();
  await page.keyboard.press('Escape');
  return address;
}

/** Shares the open lesson, lecture or assignment, and returns its link. */
export async function draftLink(page: Page): Promise<string> {
  await header(page).share.click();
  return sharedLink(page);
}

/** The lesson that `authorElectionLesson` writes. An answer is the accessible name of its button. */
export const ELECTION_LESSON = {
  title: 'Who leads?',
  questions: [
    { text: 'Which node will be the next leader?', correct: /^Node 3, /, wrong: /^Node 1, / },
    { text: 'How many votes does a new leader need?', correct: /^Three$/, wrong: /^Two$/ },
  ],
} as const;

/** Writes a lesson with a scene, a command and two questions, without its syntax. Leaves the draft open, and returns its link. */
export async function authorElectionLesson(page: Page): Promise<string> {
  const cluster = new ClusterPage(page);
  await startDraft(page, /etcd’s Raft/, ELECTION_LESSON.title);
  await addScene(page, 'Five followers', 'Compare the election timers.');
  await pickQuestion(page, /^Which node will be the next leader\?/);
  await click(createPanel(page), 'Keep them');
  await click(createPanel(page), 'Done');
  await cluster.settled();
  await cluster.button(/^Crash the leader/).click();
  await transport(page).pause.click();
  await cluster.settled();
  await askMultipleChoice(page, ELECTION_LESSON.questions[1].text, ['Two', 'Three', 'Four'], 1);
  return draftLink(page);
}

/** Opens a link in a new browser profile on a phone. */
export async function openOnPhone(browser: Browser, link: string): Promise<Page> {
  const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true } as const;
  const page = await (await browser.newContext({ ...phone, reducedMotion: 'reduce' })).newPage();
  await page.goto(link);
  return page;
}

/** Continues by touch until `target` is shown in the lesson's area. */
async function continueTo(page: Page, target: Locator): Promise<void> {
  const next = lessonArea(page).getByRole('button', { name: /^(Start|Next|Continue)$/, disabled: false });
  await expect(async () => {
    if (await next.isVisible()) await next.tap({ timeout: 1_000 });
    await expect(target).toBeVisible({ timeout: 1_000 });
  }).toPass({ timeout: 60_000 });
}

/** Continues to a question, and taps an answer. */
export async function answerQuestion(page: Page, question: string, answer: RegExp): Promise<void> {
  const choices = lessonArea(page).getByRole('group', { name: question });
  await continueTo(page, choices);
  const button = choices.getByRole('button', { name: answer });
  await expect(button).toBeInViewport({ ratio: 1 });
  const submit = learn(choices).submit;
  const isGraded = await submit.isVisible();
  await button.tap();
  if (isGraded) await submit.tap();
  await expect(lessonArea(page)).toContainText(/Correct\.|Not quite\./);
}

export function finishLesson(page: Page): Promise<void> {
  return continueTo(page, lessonArea(page).getByText('Lesson complete.').first());
}

/** Adds the first entry of the picker whose name matches, to the open assignment or lecture. */
export async function pick(page: Page, entry: RegExp): Promise<void> {
  await page.getByRole('button', { name: /^Add (an item|a part)$/ }).click();
  await page.getByRole('dialog').getByRole('button', { name: entry }).first().click();
}

/** Returns the link in the section "Hand in" of a student's page. */
export async function resultLink(page: Page): Promise<string> {
  const link = dialogs(page).link;
  await expect(link).toHaveValue(/homework=/);
  return link.inputValue();
}
