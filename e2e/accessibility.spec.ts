/** Nothing for axe to complain about and nothing too small to read, wherever one looks; and the main journey without a mouse. */

import { sampleSize } from '#testkit/sample';
import { EN } from '#view/text';
import { expectNoViolation } from './support/axe.ts';
import { ClusterPage } from './support/cluster-page.ts';
import { dialogs, header } from './support/controls.ts';
import { holdRequests } from './support/hold-requests.ts';
import { momentOfPreset, oneCrashed } from './support/moments.ts';
import { smallTexts } from './support/small-texts.ts';
import { type Look, lookAtTheDialogs, lookAtThePanels, lookAtTheStage, lookElsewhere } from './support/states.ts';
import { expect, type Locator, test } from './support/test.ts';

/** Runs axe on every state in light colours. In a sample, each of the `others` is checked in every third state. */
function axeIn(others: Parameters<typeof expectNoViolation>[1]): Look {
  let turn = 0;
  return (state, page, part) => {
    const sample = others.filter((_, at) => (turn + at) % sampleSize(1, 3) === 0);
    turn += 1;
    return expectNoViolation(page, ['light', ...sample], state, part);
  };
}

/** In one language: colours know none, and view/text/zh.test.ts holds that no name is missing in the other. */
function axeAndTextSize(): Look {
  const axe = axeIn(['dark']);
  return async (state, page, part) => {
    await axe(state, page, part);
    await expect.poll(() => smallTexts(page), `${state}: too small`).toEqual([]);
  };
}

test('axe finds nothing to complain about on the stage', async ({ page }) => {
  await lookAtTheStage(page, EN, axeIn(['dark', 'high contrast', 'high contrast, dark']));
});

test('axe finds nothing to complain about in the panels', { tag: '@long' }, async ({ page }) => {
  await lookAtThePanels(page, EN, axeAndTextSize());
});

test('axe finds nothing to complain about in menus, dialogs and other windows', { tag: ['@windows', '@long'] }, async ({ page }) => {
  const look = axeAndTextSize();
  await lookAtTheDialogs(page, EN, look);
  await lookElsewhere(page, EN, look);
});

test('axe finds nothing to complain about in the palette while its list is loading or empty', async ({ page }) => {
  const release = await holdRequests(page, /\/palette-results-[^/]*\.js$/);
  await new ClusterPage(page).open('#calm-election?step=40');
  await page.keyboard.press('Control+k');
  const field = page.getByRole('combobox', { name: EN.palette.find });
  await expect(field).toHaveAttribute('aria-expanded', 'false');
  await expectNoViolation(page, ['light'], 'the loading palette', 'dialog');
  release();
  await expect(field).toHaveAttribute('aria-expanded', 'true');
  await field.fill('zzzzqq');
  await expect(field).toHaveAttribute('aria-expanded', 'false');
  await expectNoViolation(page, ['light'], 'the empty palette', 'dialog');
});

test('axe finds nothing to complain about on any screen, and no text is too small', async ({ page }) => {
  const look = axeAndTextSize();
  for (const screen of [
    'learn',
    'teach',
    'assignment',
    'grade',
    'print',
    'log-analysis',
    'etcd-files',
    '?screen=code',
    '?lesson=lessons/04-log',
  ]) {
    await page.goto(`./#${screen}`);
    await expect(page.getByRole('main')).toContainText(/\w/);
    await page.waitForLoadState('networkidle');
    await look(`the screen ${screen}`, page);
  }
});

test('elect, propose, partition, heal, share: by keyboard alone', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();

  // Elect.
  for (const key of '++') await page.keyboard.press(key);
  await page.keyboard.press('Space');
  await expect(cluster.leader()).toBeVisible();
  await cluster.pause();
  const leader = await cluster.leaderId();

  // Propose: C opens the client with the key field in focus.
  await page.keyboard.press('c');
  await expect(page.getByRole('textbox', { name: 'Key', exact: true })).toBeFocused();
  await page.keyboard.type('colour');
  await page.keyboard.press('Tab');
  await page.keyboard.type('teal');
  await page.keyboard.press('Enter');
  await cluster.settled();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Space');
  await expect(page.getByText(/^after .*: done/).first()).toBeVisible();
  await cluster.pause();

  // Partition: X picks nodes; the leader is put on the other side.
  await page.keyboard.press('Alt+2');
  await page.keyboard.press('x');
  await page.getByRole('checkbox', { name: `Select node ${leader}` }).focus();
  await page.keyboard.press('Space');
  await cluster.button('Isolate selected').focus();
  await page.keyboard.press('Enter');
  await cluster.settled();
  await expect(page.getByText(/4 of 5: can elect and commit/).first()).toBeVisible();
  await expect(page.locator('[data-mark="wall"]').first()).toBeAttached();

  // Heal.
  await page.keyboard.press('Escape');
  await page.keyboard.press('Shift+X');
  await cluster.settled();
  await expect(page.getByText(/4 of 5/)).toHaveCount(0);

  // Share.
  await header(page).share.focus();
  await page.keyboard.press('Enter');
  await expect(dialogs(page).link).toHaveValue(/#v1\//);
});

/** How far a colour of an element stands out from the one it stands on, as WCAG counts it; what is transparent does not at all. */
function standsOut(element: Locator, of: string, ground: string): Promise<number> {
  return element.first().evaluate(
    (at, [property, standsOn]) => {
      const brush = document.createElement('canvas').getContext('2d');
      if (brush === null) throw new Error('no canvas');
      const look = getComputedStyle(at);
      const luminance = (...colours: readonly string[]) => {
        for (const colour of colours) {
          brush.fillStyle = colour;
          brush.fillRect(0, 0, 1, 1);
        }
        const [r = 0, g = 0, b = 0] = [...brush.getImageData(0, 0, 1, 1).data]
          .map((byte) => byte / 255)
          .map((c) => (c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4));
        return 0.2126 * r + 0.7152 * g + 0.0722 * b;
      };
      const below = standsOn === 'Canvas' ? 'Canvas' : getComputedStyle(at).getPropertyValue(standsOn);
      const [low = 0, high = 0] = [luminance(below), luminance(below, look.getPropertyValue(property))].sort((a, b) => a - b);
      return (high + 0.05) / (low + 0.05);
    },
    [of, ground] as const,
  );
}

test('in colours forced by a dark system all can be told, though light was chosen by hand', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active', colorScheme: 'dark', reducedMotion: 'reduce' });
  await page.addInitScript(() => localStorage.setItem('flotilla/theme', 'light'));
  const cluster = new ClusterPage(page);
  await cluster.open(await momentOfPreset('leader-crash', oneCrashed));
  const shape = (role: string) => page.locator(`[data-node] > [data-role="${role}"] > *`);
  for (const role of ['follower', 'leader', 'down']) expect(await standsOut(shape(role), 'stroke', 'Canvas'), role).toBeGreaterThan(3);
  for (const role of ['follower', 'leader', 'crashed']) {
    expect(await standsOut(page.locator('[data-node]').getByText(role, { exact: true }), 'fill', 'Canvas'), role).toBeGreaterThan(4.5);
  }

  const halo = (id: number) => cluster.node(id).locator('circle');
  expect(await standsOut(halo(1), 'stroke', 'Canvas')).toBeLessThan(1.5);
  await cluster.node(1).press('Enter');
  expect(await standsOut(halo(1), 'stroke', 'Canvas'), 'selected').toBeGreaterThan(3);
  await page.keyboard.press('ArrowRight');
  await expect(cluster.node(2)).toBeFocused();
  expect(await standsOut(halo(2), 'stroke', 'Canvas'), 'in focus').toBeGreaterThan(3);

  const cell = (state: string) => page.getByRole('grid').locator(`[data-state="${state}"]`);
  const tick = cell('applied').first().locator('svg');
  await expect(tick, 'committed').toBeVisible();
  expect(await standsOut(tick, 'stroke', 'fill'), 'committed').toBeGreaterThan(3);
  expect(await standsOut(cell('applied'), 'color', 'background-color'), 'a term').toBeGreaterThan(4.5);
  expect(
    await standsOut(page.locator('[data-node][data-acting="true"] > circle'), 'stroke', 'Canvas'),
    'whose event it is',
  ).toBeGreaterThan(3);
  await cluster.show('client');
  expect(await standsOut(cluster.button('Send'), 'color', 'background-color'), 'the button to press').toBeGreaterThan(4.5);
});
