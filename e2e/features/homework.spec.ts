/** Homework, from the lecturer's mouse through a student's phone to the grades; and printing. */

import { readFileSync } from 'node:fs';
import { strToU8, zipSync } from 'fflate';
import { CONTAINERS } from '../../src/features/homework/core/containers.testkit.ts';
import {
  answerQuestion,
  authorElectionLesson,
  createPanel,
  draftLink,
  ELECTION_LESSON,
  finishLesson,
  lessonArea,
  openOnPhone,
  pick,
  resultLink,
} from '../support/authoring.ts';
import { expectNoViolation } from '../support/axe.ts';
import { expectCommands } from '../support/challenge.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { card, dialogs, header, learn, teach, transport } from '../support/controls.ts';
import { letAllFall } from '../support/handing.ts';
import { expect, type Locator, type Page, test } from '../support/test.ts';

test.use({ viewport: { width: 1366, height: 768 } });

const button = (within: Page | Locator, name: string) => within.getByRole('button', { name, exact: true });
const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true });
const golden = (name: string) => readFileSync(new URL(`../../src/features/homework/core/golden/${name}`, import.meta.url), 'utf8');

async function download(page: Page, name: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return readFileSync(await file.path(), 'utf8');
}

/** Works out who can win from the table on the screen, as a student would. */
async function winnersIn(question: Locator): Promise<readonly number[]> {
  const rows = await question.locator('tbody tr').evaluateAll((all) =>
    all.map((row) => {
      const terms = [...row.querySelectorAll('td')].map((cell) => Number(cell.textContent)).filter(Boolean);
      return { down: row.textContent.includes('down'), rank: 100 * terms.at(-1) + terms.length };
    }),
  );
  const votes = (rank: number) => rows.filter((voter) => !voter.down && voter.rank <= rank).length;
  return rows.flatMap(({ down, rank }, at) => (!down && votes(rank) > rows.length / 2 ? [at + 1] : []));
}

test('homework is written by mouse, answered on a phone, and graded by replay', { tag: '@long' }, async ({ page, browser }) => {
  test.slow();
  await authorElectionLesson(page);
  await button(createPanel(page), 'Add to an assignment').click();
  await page.getByRole('textbox', { name: 'Title' }).fill('Week 3');
  await pick(page, /^Two leaders/);
  await expect(region(page, 'Items').getByRole('listitem')).toHaveCount(2);
  await pick(page, /^Who can win/);
  await page.getByRole('combobox', { name: 'Number of questions' }).selectOption('1');
  await page.reload();
  await expect(region(page, 'Items').getByRole('listitem')).toHaveText([/Who leads\?.*2 points/, /Challenge · 1 point/, /Who can win\?/]);
  await expectNoViolation(page, ['light', 'dark'], 'an assignment', 'main');

  const phone = await openOnPhone(browser, `${await draftLink(page)}).`);
  await phone.getByRole('textbox', { name: 'Student id' }).fill('00123');
  await phone.getByRole('textbox', { name: 'Name' }).fill('=张伟');
  await button(phone, 'Begin').tap();
  const [first, second] = ELECTION_LESSON.questions;
  await button(region(phone, '1. Who leads?'), 'Start').tap();
  await answerQuestion(phone, first.text, first.wrong);
  await phone.reload();
  await expect(lessonArea(phone)).toContainText('Not quite. You chose node 1');
  await answerQuestion(phone, second.text, second.correct);
  await finishLesson(phone);
  await button(phone, 'Back to the assignment').tap();
  await expect(region(phone, 'Hand in')).toContainText('Your score: 1 of 4. 2 questions still unanswered.');

  await learn(phone).start.tap();
  await solveTwoLeaders(phone);
  await button(phone, 'Back to the assignment').tap();
  const question = region(phone, 'Question 3.1');
  for (const node of await winnersIn(question)) await question.getByRole('checkbox', { name: `Node ${node}` }).tap();
  await learn(question).submit.tap();
  await expect(question.getByRole('status')).toContainText('Correct.');
  await expect(region(phone, 'Hand in')).toContainText('Your score: 3 of 4.');
  expect(await phone.getByRole('main').evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);
  await expectNoViolation(phone, ['light', 'dark'], 'a result', 'main');
  const result = JSON.parse(await download(phone, 'Download file'));
  const link = await resultLink(phone);

  await header(page).teach.click();
  await letAllFall(page, {
    'a.json': JSON.stringify({ ...result, score: 4 }),
    'b.txt': `My result: ${link}`,
    'c.json': JSON.stringify(result).slice(0, -9),
    'd.json': golden('result-v1.json'),
  });
  await expect(page.getByText('1 result graded, 3 not counted.')).toBeVisible();
  await expect(region(page, 'Results').getByRole('row').last()).toHaveText('00123=张伟3/4 the file says 4✗✓✓✓');
  await expect(region(page, 'Not counted').getByRole('listitem')).toHaveText([/same answers/, /not valid JSON/, /another assignment/]);
  await expect(card(page, second.text)).toHaveText(/✗ Two0✓ Three1✗ Four0/);
  await expectNoViolation(page, ['light', 'dark'], 'grades', 'main');
  expect(await download(page, 'Download CSV')).toContain("\r\n'00123,'=张伟,3,4,0,1,1,1,http");
  await page.goto((await page.getByRole('link', { name: /^Correct: Solved with/ }).getAttribute('href')) ?? '');
  await expect(lessonArea(page)).toContainText(/Solved/);
});

async function solveTwoLeaders(phone: Page): Promise<void> {
  await expectCommands(lessonArea(phone), 0);
  await new ClusterPage(phone).settled();
  await phone.locator('[data-mark="node"][data-node="3"]').click({ button: 'right' });
  await phone.getByRole('menuitem', { name: /^Isolate/ }).tap();
  await expectCommands(lessonArea(phone), 1);
  for (const key of '++') await phone.keyboard.press(key);
  await expect(lessonArea(phone)).toContainText('Solved.', { timeout: 60_000 });
}

test('an unfinished graded challenge survives the way back and a reload, and its solution counts', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.goto('./#assignment');
  await page.getByRole('textbox', { name: 'Title' }).fill('Week 4');
  await pick(page, /^Commit a write twice/);
  await expect(region(page, 'Items').getByRole('listitem')).toHaveCount(1);
  await page.goto(await draftLink(page));
  await page.getByRole('textbox', { name: 'Student id' }).fill('7');
  await expect(button(page, 'Begin')).toBeDisabled();
  await page.getByRole('textbox', { name: 'Name' }).fill('Ada');
  await button(page, 'Begin').click();
  await learn(page).start.click();
  await expectCommands(lessonArea(page), 0);
  await cluster.settled();
  await cluster.node(1).locator('> g[data-role]').first().click();
  await cluster.button('Crash: Node 1').click();
  await transport(page).pause.click();
  await button(page, 'Back to the assignment').click();
  await learn(page).start.click();
  await expectCommands(lessonArea(page), 1);
  await cluster.settled();
  await expect(page).toHaveURL(new RegExp(`step=${await cluster.frame()}\\b`));
  await page.reload();
  await expectCommands(lessonArea(page), 1);
  await transport(page).play.click();
  for (const key of '++') await page.keyboard.press(key);
  await expect(lessonArea(page)).toContainText('Solved.', { timeout: 60_000 });
  await button(page, 'Back to the assignment').first().click();
  await expect(region(page, 'Hand in')).toContainText('Your score: 1 of 1.');
});

test('an assignment file opens for answering, and its results are graded in another browser', async ({ page }) => {
  await new ClusterPage(page).open('', 'remembered');
  await letAllFall(page, { 'result.json': golden('result-v1.json') });
  await button(page, 'No, I am grading it').click();
  await expect(page.getByText('Add the file or the link of your assignment too.')).toBeVisible();
  await page
    .locator('input[type="file"]')
    .setInputFiles({ name: 'a.json', mimeType: 'text/plain', buffer: Buffer.from(golden('assignment-v1.json')) });
  await expect(region(page, 'Results').getByRole('row').last()).toContainText('s1234Ada20/20');
  await header(page).teach.click();
  await letAllFall(page, { 'a.json': golden('assignment-v1.json') });
  await expect(page.getByRole('heading', { name: 'Week 3' })).toBeVisible();
  await expect(page.getByRole('textbox', { name: 'Student id' })).toBeVisible();
});

test('a cut link says so', async ({ page }) => {
  await page.goto(`./${new URL(golden('links-v1.txt').split('\n')[0]).hash.slice(0, -40)}`);
  await expect(page.getByRole('alert')).toHaveText(
    'The link cannot be opened. The link is incomplete or damaged. Ask for the whole link, or for the file.',
  );
});

test('variants are printed in black and white, with the key on its own page', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  const cluster = new ClusterPage(page);
  await cluster.open('', 'remembered');
  await header(page).teach.click();
  await teach(page).newAssignment.click();
  await button(page, 'Print').click();
  const type = async (name, text) => {
    await page.getByRole('spinbutton', { name }).fill(text);
    await page.keyboard.press('Enter');
  };
  await type('Variants', '101');
  await expect(page.getByRole('alert').last()).toHaveText('Variants: “101” is not a whole number from 1 to 100.');
  await type('Variants', '3');
  await type('Series', '12');
  const key = region(page, 'Answer key').getByRole('heading', { level: 3 });
  await expect(key).toHaveCount(3);
  for (const number of [1, 2, 3]) {
    const winners = await winnersIn(region(page, `Variant 12-${number}`));
    await expect(key.nth(number - 1)).toHaveText(`Variant 12-${number}: ${winners.map((node) => `Node ${node}`).join(', ')}`);
  }
  await page.emulateMedia({ media: 'print' });
  await expect(page.getByRole('button')).toHaveCount(0);
  const cell = page.locator('td > span').first();
  await expect(cell).toHaveCSS('color', 'rgb(0, 0, 0)');
  await expect(cell).toHaveCSS('background-color', 'rgba(0, 0, 0, 0)');
  const printedPages = async () => (await page.pdf({ format: 'A4' })).toString('latin1').match(/\/Type \/Page\b/g);
  expect(await printedPages()).toHaveLength(2);

  // Three variants fill their page, but one leaves room for the key.
  await page.emulateMedia({ media: null });
  await type('Variants', '1');
  await expect(key).toHaveCount(1);
  expect(await printedPages()).toHaveLength(2);
});

test('a Canvas gradebook comes back with the scores that the lecturer decided', async ({ page }) => {
  const result = JSON.parse(golden('result-v1.json'));
  const gradebook = [
    'Student,ID,SIS User ID,SIS Login ID,Section',
    'Points Possible,,,,',
    'Ada,101,s1234,ada,A',
    'Bob,102,007,bob,A',
    'Cy,103,008,cy,A',
  ];
  const submissions = zipSync({
    'ada_101_1_result.json': strToU8(JSON.stringify(result)),
    'ada_101_2_result-1.json': strToU8(JSON.stringify({ ...result, answers: { ...result.answers, '1.1': '2' }, score: 19 })),
    'bob_102_3_result.pdf': strToU8('%PDF-1.7'),
  });
  const files = { 'a.json': golden('assignment-v1.json'), 'export.csv': gradebook.join('\n'), 'submissions.zip': submissions };
  await page.goto('./#grade');
  await button(page, 'Open the example').click();
  await page.getByRole('combobox', { name: 'Result that counts' }).selectOption({ index: 1 });
  expect(await page.evaluate(() => Object.keys(localStorage).join())).not.toContain('homework');
  await page.goBack();
  // The first worker that is asked to replay never hears of it, so there is time to cancel.
  await page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (message, ...rest) {
      if (message?.assignment === undefined) postMessage.call(this, message, ...rest);
      else Worker.prototype.postMessage = postMessage;
    };
  });
  await page
    .locator('main input[type="file"]')
    .setInputFiles(Object.entries(files).map(([name, content]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(content) })));
  await button(region(page, 'Grade'), 'Cancel').click();
  await button(page, 'Continue grading').click();
  await expect(region(page, 'Results').getByRole('row').last()).toContainText('20/20');
  await expect(region(page, 'Not counted').getByRole('listitem')).toHaveText([/contradicts/, /PDF file, which is not searched/]);
  await expect(region(page, 'Class list').getByRole('listitem')).toHaveText([/Bob.*no result/, /Cy.*no submission found/]);
  await page.getByRole('combobox', { name: 'Result that counts' }).selectOption('submissions.zip/ada_101_2_result-1.json');
  await page.getByRole('checkbox', { name: 'Counts towards the score' }).last().uncheck();
  await expectNoViolation(page, ['light', 'dark'], 'a class list', 'main');
  await page.reload();
  expect(await download(page, 'Download with scores')).toBe(
    gradebook.map((row, at) => `${row},${['Week 3', 19, 18, '', ''][at]}`).join('\n'),
  );
  await expect(region(page, 'Grade')).toContainText('stay in this browser until you choose Clear, up to 2,000,000 characters');
  await button(page, 'Clear').click();
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('s1234');
});

test('a result continues the work on another device, as a link and as a file', async ({ page, browser }) => {
  const [assignmentLink] = golden('links-v1.txt')
    .split('\n')
    .map((line) => line.replace(/^[^#]*/, './'));
  await page.goto(assignmentLink);
  const assignmentUrl = page.url();
  const begun = { ...JSON.parse(golden('result-v1.json')), answers: { '1.1': '1' } };
  const chooseResult = (on: Page, result: object) =>
    on
      .locator('main form input[type="file"]')
      .setInputFiles({ name: 'r.json', mimeType: 'text/plain', buffer: Buffer.from(JSON.stringify(result)) });
  await chooseResult(page, begun);
  await expect(region(page, 'Hand in')).toContainText('Your score: 2 of 20.');

  const phone = await openOnPhone(browser, await resultLink(page));
  await button(phone, 'Continue this work').tap();
  await expect(phone.getByText('Open the link or the file of “Week 3” to continue.')).toBeVisible();
  await phone.goto(assignmentUrl);
  await expect(phone.getByText('Ada, student s1234')).toBeVisible();
  await expect(region(phone, 'Hand in')).toContainText('Your score: 2 of 20.');
  await button(phone, 'Change student').tap();
  await chooseResult(phone, { ...begun, answers: { '1.1': '2', '3.1': '2 3' } });
  await expect(phone.getByText('already had other answers')).toBeVisible();
  await expect(region(phone, 'Hand in')).toContainText('Your score: 3 of 20.');
});

test('a local address is named, and the address for students replaces it in every shared link', async ({ page }) => {
  await page.goto('./#assignment');
  await pick(page, /^A lesson or challenge from elsewhere/);
  await page.getByRole('textbox', { name: 'A lesson or challenge from elsewhere' }).fill(golden('links-v1.txt').split('\n')[0]);
  await button(page, 'Add lesson').click();
  await header(page).share.click();
  await page.getByText('This address opens only on this computer.').click();
  await page.getByRole('textbox', { name: 'Address for students' }).fill('https://example.org/lab');
  await expect(dialogs(page).link).toHaveValue(/^https:\/\/example\.org\/lab\/#/);
  await expectNoViolation(page, ['light'], 'the address for students', 'dialog');
  await page.goto('./?layout=lab#calm-election');
  await page.getByRole('button', { name: /^Share/ }).click();
  await expect(page.getByRole('dialog').getByRole('textbox', { name: 'Link', exact: true })).toHaveValue(/^https:\/\/example\.org\/lab\/#/);
});

test('the page takes a class archive with an oversized project, and a lone Word file', async ({ page }) => {
  await new ClusterPage(page).open('', 'remembered');
  await letAllFall(page, { 'result.docx': CONTAINERS.docx(golden('links-v1.txt').split('\n')[2], '')[1] });
  await expect(button(page, 'Continue this work')).toBeVisible();
  await header(page).learn.click();
  const project = zipSync(Object.fromEntries(Array.from({ length: 10_001 }, (_, at) => [`${at}.py`, new Uint8Array()])), { level: 0 });
  const archive = zipSync({ 'ada/result.json': strToU8(golden('result-v1.json')), 'bob/project.zip': project });
  await letAllFall(page, { 'class.zip': archive, 'a.json': golden('assignment-v1.json') });
  await expect(page.getByText('1 result graded, 1 not counted.')).toBeVisible({ timeout: 60_000 });
  await expect(region(page, 'Not counted')).toContainText('class.zip/bob/project.zip');
});

test('a score whose student is not certain waits for the lecturer’s confirmation', async ({ page }) => {
  await new ClusterPage(page).open('', 'remembered');
  const result = JSON.stringify({ ...JSON.parse(golden('result-v1.json')), name: 'Bo T. Chen' });
  const list = 'Id,Name\ns1234,Ada Byron\ns1235,Bo Chen\n';
  await letAllFall(page, { 'a.json': golden('assignment-v1.json'), 'r.json': result, 'list.csv': list });
  const student = page.getByRole('combobox', { name: 'Student for Bo T. Chen (s1234)' });
  await expect(region(page, 'Whose results are these?')).toContainText('resembles that of Bo Chen (s1235).', { timeout: 60_000 });
  await expect(student).toHaveValue('');
  await expect(button(page, 'Download with scores')).toBeHidden();
  await student.focus();
  await student.selectOption({ label: 'Bo Chen (s1235)' });
  await expectNoViolation(page, ['light', 'dark'], 'held results', 'main');
  await button(page, 'Confirm 1 ticked result').click();
  await page.reload();
  expect(await download(page, 'Download with scores')).toMatch(/Ada Byron,\ns1235,Bo Chen,\d+\n/);
});

test('a corrected key grades on every route, and a renamed assignment only after the lecturer says so', async ({ page }) => {
  const handedOut = JSON.parse(golden('grading-assignment.json'));
  const { received } = JSON.parse(golden('grading-decisions-2.0.0.json'));
  const { document: result } = received[0];
  const items = handedOut.items.map((item: object) => ({ ...item, outcome: 'harmless' }));
  const storeDraft = async (title: string) => {
    const values = { [`set/${result.assignment}`]: handedOut, draft: { ...handedOut, title, items: items.with(1, handedOut.items[1]) } };
    await page.goto('./#teach');
    await page.evaluate(
      (all) => {
        localStorage.clear();
        for (const [key, value] of Object.entries(all)) localStorage.setItem(`flotilla/homework/${key}`, JSON.stringify(value));
      },
      { ...values, [`grading/${result.assignment}`]: { version: 2, received: [received[0]], choices: {} } },
    );
    await page.reload();
    await button(page, 'Grade results').click();
    await button(page, 'Open').click();
  };
  const scores = region(page, 'Results');
  await storeDraft(handedOut.title);
  await expect(scores).toContainText('1/2');

  await storeDraft('Next week');
  const options = region(page, 'Which version grades these results?').getByRole('listitem');
  await expect(options).toHaveText([/^Next week.*differs/, /as students answered it/]);
  await expect(scores).toBeHidden();
  await button(options.first(), 'Grade with this').click();
  await expect(scores).toContainText('1/2');
  const late = { name: 'late.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(received[6].document)) };
  await page.locator('input[type=file]').first().setInputFiles(late);
  await expect(scores.getByRole('row')).toHaveText([/Student/, /1\/2/, /1\/2/]);
  await page.reload();
  await button(page, 'Grade with another version').click();
  await button(options.last(), 'Grade with this').click();
  await expect(scores.getByRole('row')).toHaveText([/Student/, /2\/2/, /2\/2/]);
});

test('without an assignment, Grade names a wrong file, and keeps a single result waiting', async ({ page }) => {
  await page.goto('./#grade');
  const add = (name: string, text: string) =>
    page.locator('main input[type="file"]').setInputFiles({ name, mimeType: '', buffer: Buffer.from(text) });
  await add('essay.pdf', '%PDF-1.7');
  await expect(region(page, 'Not counted')).toContainText('essay.pdf It is a PDF file');
  await expect(region(page, 'Grade')).toContainText('No result has been found yet.');
  await add('result.json', golden('result-v1.json'));
  await expect(region(page, 'Grade')).toContainText('1 file waiting. Add the file or the link of your assignment too.');
});
