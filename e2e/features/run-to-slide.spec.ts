/** The ways from a lecturer's own run to a lecture, and from there to the students. */
import { readFileSync } from 'node:fs';
import { deflate } from '#scenario';
import { ClusterPage } from '../support/cluster-page.ts';
import { header, teach } from '../support/controls.ts';
import { expect, test } from '../support/test.ts';

const button = (page, name) => page.getByRole('button', { name, exact: true }).first();
const parts = (page) => page.getByRole('list', { name: 'Parts' }).getByRole('listitem');

async function pasteLink(page, link) {
  await teach(page).addPart.click();
  await page.getByRole('searchbox').fill(link);
  await expect(button(page, /^Add this link/)).toBeVisible();
  await page.keyboard.press('Enter');
}

async function openLecture(page, lectureParts) {
  await page.goto(`./#lecture?lecture=${await deflate(JSON.stringify({ version: 2, title: 'Week 3', parts: lectureParts }))}`);
}

test('Share adds the run to a lecture, and Add a part takes links and the laboratory’s run', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.goto('./#leader-crash?step=60');
  await cluster.settled();
  const hash = await cluster.hash();
  await button(page, 'Share').click();
  await button(page, 'Add to a lecture').click();
  await expect(page.getByText('Added as part 1 of “Untitled lecture”.')).toBeVisible();
  await expect(cluster.root).toHaveAttribute('data-hash', hash);
  await button(page, 'Open the lecture').click();

  await pasteLink(page, 'https://example.org/flotilla/#experiment?id=split-votes');
  await expect(parts(page).filter({ hasText: '2. Split votes' })).toContainText('Experiment');
  await pasteLink(page, 'https://example.org/flotilla/#figure-8?step=5');
  await expect(parts(page).filter({ hasText: '3. ' })).toContainText('Live run');
  await pasteLink(page, 'https://example.org/flotilla/#v1/cut');
  await expect(page.getByRole('alert')).toContainText('This link does not open a run');
  await page.keyboard.press('Escape');

  // The editor puts the part's run into the session, and the laboratory's run waits.
  await button(page, 'Edit the lesson').click();
  await expect(cluster.root).not.toHaveAttribute('data-hash', hash);
  await page.goBack();
  await teach(page).addPart.click();
  await button(page, /^The open run/).click();
  await expect(parts(page).filter({ hasText: '4. Leader crash' })).toBeVisible();
});

test('a shared lecture has its speaker notes only on request', async ({ page }) => {
  await openLecture(page, [{ type: 'slide', title: 'Terms', text: 'For all', notes: 'Only for me' }]);
  await button(page, 'Edit a copy').click();
  const editor = page.url();
  await button(page, 'Share').click();
  const link = page.getByRole('dialog').getByRole('textbox').first();
  const savedFile = async () => {
    const download = page.waitForEvent('download');
    await button(page, 'Save as a file').click();
    return readFileSync(await (await download).path(), 'utf8');
  };
  await expect(link).toHaveValue(/lecture=/);
  const forStudents = await link.inputValue();
  expect(await savedFile()).not.toContain('Only for me');
  await page.getByRole('checkbox', { name: 'Include speaker notes' }).check();
  await expect(link).not.toHaveValue(forStudents);
  expect(await savedFile()).toContain('Only for me');

  const expectNotes = async (address, notes) => {
    await page.goto(address);
    if (address === forStudents) await button(page, 'Edit a copy').click();
    await button(page, '1. Terms').click();
    await expect(page.getByRole('textbox', { name: 'Speaker notes' })).toHaveValue(notes);
  };
  await expectNotes(forStudents, '');
  await expectNotes(editor, 'Only for me');
});

test('a broken part names its error, and blocks neither the student nor the lecturer', async ({ page }) => {
  await openLecture(page, [
    { type: 'own', id: 'a', source: 'scenario: Broken\ncluster:\n  voters: 3\nsteps:\n  step 3: manual on\n  step 90: scene "Late"\n' },
    { type: 'own', id: 'b', source: 'scenario: Unreadable\nsteps:\n  crush 1\n' },
    { type: 'slide', title: 'Summary', text: 'The end of the lecture' },
  ]);
  await button(page, '1. Broken').click();
  await expect(page.getByRole('alert')).toContainText('Line 6: The cluster is idle');
  await expect(page.locator('[data-part="picture"]')).toBeHidden();
  await button(page, 'Next').click();
  await expect(page.getByRole('alert')).toContainText('Line 3');
  await button(page, 'Next').click();
  await expect(page.getByText('The end of the lecture').first()).toBeVisible();

  await page.getByText('Lecture', { exact: true }).click();
  await button(page, 'Edit a copy').click();
  await expect(parts(page).filter({ hasText: '1. Broken' })).toContainText('Line 6: The cluster is idle');
  for (const name of ['Handout and PowerPoint', 'Share', 'Present']) await expect(button(page, name)).toBeEnabled();
  await button(page, '2. Unreadable').click();
  await button(page, 'Edit the lesson').click();
  await expect(page.getByText(/the stage still shows the run that was open before/)).toBeVisible();
  await page.goBack();
  await button(page, '1. Broken').click();
  await button(page, 'Edit the lesson').click();
  await expect(button(page, /Broken/)).toBeVisible();
});

test('a broken part is presented as broken, without commands for the hidden run', async ({ page }) => {
  await openLecture(page, [
    { type: 'own', id: 'a', source: 'scenario: Unreadable\nsteps:\n  crush 1\n' },
    { type: 'slide', title: 'Summary', text: 'The end of the lecture' },
  ]);
  await button(page, 'Present').click();
  const next = page.getByRole('button', { name: /^Next scene/ });
  await next.click();
  await expect(page.getByRole('alert')).toContainText(/This lesson cannot be played\.\s*Line 3/);
  await expect(button(page, 'Write a value')).toBeHidden();
  await next.click();
  await expect(page.getByText('The end of the lecture').first()).toBeVisible();
});

test('the handout links to the outcome that a slide of 1.10.0 shows after its first run has ended', async ({ page }) => {
  const stored = JSON.parse(readFileSync(new URL('../../tests/released/golden/kept-slides-1.10.0.json', import.meta.url), 'utf8'));
  const { source } = JSON.parse(Object.values(stored['all-down'])[0]);
  await openLecture(page, [{ type: 'own', id: 'a', source }]);
  await teach(page).openHandout.click();
  await expect(page.getByRole('link', { name: 'Open this step' })).toHaveAttribute('href', /step=19&.*versus-step=19/);
});

test('the scenario editor keeps typed text until the current run is inserted', async ({ page }) => {
  const editor = page.locator('.cm-content');
  const openEditor = async () => {
    await header(page).export.click();
    await page.getByRole('dialog').getByText('Scenario file', { exact: true }).first().click();
  };
  await page.goto('./#leader-crash?step=60');
  await openEditor();
  await expect(editor).toContainText('scenario:');
  await editor.press('ControlOrMeta+Home');
  await page.keyboard.type('# My comment\n');
  await page.reload();
  await openEditor();
  await expect(editor).toContainText('# My comment');
  await expect(page.getByText(/^This is the text that you edited last/)).toBeVisible();
  await button(page, 'Insert the current run').click();
  await button(page, 'Keep my text').click();
  await page
    .getByRole('dialog')
    .locator('input[type=file]')
    .setInputFiles({ name: 'other.raft', mimeType: 'text/plain', buffer: Buffer.from('write x=1') });
  await expect(page.getByRole('alert')).toContainText('Replace your text with “other.raft”?');
  await expect(editor).toContainText('# My comment');
  await button(page, 'Insert the current run').click();
  await expect(page.getByRole('alert')).toContainText('Replace your text with the current run?');
  await button(page, 'Replace my text').click();
  await expect(editor).not.toContainText('# My comment');
  await page.reload();
  await openEditor();
  await expect(editor).toContainText('leader-crash');
  await expect(page.getByText(/^This is the text that you edited last/)).toBeHidden();
});

test('a double click on an offered question adds one question', async ({ page }) => {
  await page.goto('./#teach');
  await button(page, 'New lesson').click();
  await button(page, 'Questions about given logs').click();
  await button(page, 'Question').click();
  await button(page, /^Which nodes can win/).dblclick();
  await expect(page.getByRole('textbox', { name: 'Question', exact: true })).toHaveValue(/Which nodes can win/);
  await expect(page.getByRole('list', { name: 'Scenes' }).locator('> li')).toHaveCount(1);
});

test('Edit a file restores a backup, and names other JSON', async ({ page }) => {
  const pick = async (content) => {
    const chooser = page.waitForEvent('filechooser');
    await page.getByText('Edit a file…').click();
    await (await chooser).setFiles({ name: 'a.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(content)) });
  };
  await page.goto('./#teach');
  await pick({ name: 'a package' });
  await expect(page.getByRole('alert')).toContainText('This file is not a lesson');
  const text = JSON.stringify({ version: 1, source: 'scenario: From the backup\n', savedAt: 1 });
  await pick({ format: 'flotilla-work', version: 1, items: [{ key: 'flotilla/draft/a', text }], unreadable: [] });
  await expect(page.getByText('From the backup').first()).toBeVisible();
});
