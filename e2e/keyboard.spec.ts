/** The whole keyboard map, key by key; the palette that lists it; and the switch for keys without Ctrl or Alt. */

import { SHORTCUTS } from '../src/ui/actions/shortcuts.ts';
import { ClusterPage } from './support/cluster-page.ts';
import { dialogs, presenter, transport } from './support/controls.ts';
import { holdRequests } from './support/hold-requests.ts';
import { expect, type Page, test } from './support/test.ts';

const frameIs = (page: Page, step: number) => expect(page.locator('[data-settled]')).toHaveAttribute('data-frame', String(step));

async function openPalette(page: Page): Promise<void> {
  await page.keyboard.press('Control+k');
  await expect(dialogs(page).search.getByRole('listbox')).toBeVisible();
}

/** As the journeys write a key. */
function asPressed(chord: string): string {
  return chord
    .replace(/\b(Key|Digit)(?=.$)/, '')
    .replace('Ctrl', 'Control')
    .replaceAll(' ', '+')
    .toLowerCase();
}

/** What is pressed from now on. */
function pressedOn({ keyboard }: Page): ReadonlySet<string> {
  const pressed = new Set<string>();
  const press = keyboard.press.bind(keyboard);
  keyboard.press = (key, options) => {
    pressed.add(key.toLowerCase());
    return press(key, options);
  };
  return pressed;
}

test('every key of the map does what the map says', { tag: '@long' }, async ({ page }) => {
  test.setTimeout(120_000);
  const pressed = pressedOn(page);
  const cluster = new ClusterPage(page);
  const press = async (key: string) => {
    await page.keyboard.press(key);
    await cluster.settled();
  };
  const moves = async (key: string, way: 1 | -1) => {
    const before = await cluster.frame();
    await page.keyboard.press(key);
    await expect.poll(async () => Math.sign((await cluster.frame()) - before), { message: key }).toBe(way);
    await cluster.settled();
  };
  const told = transport(page).narration.first();
  await cluster.open('#leader-crash?step=40');

  await test.step('time', async () => {
    for (const [on, back] of [
      ['ArrowRight', 'ArrowLeft'],
      ['.', ','],
      ['>', '<'],
      ['Shift+ArrowRight', 'Shift+ArrowLeft'],
      ['}', '{'],
      [']', '['],
      ['End', 'Home'],
    ] as const) {
      if (on === 'End') await press('Home');
      await moves(on, 1);
      await moves(back, -1);
    }
    await page.keyboard.press('Space');
    await expect(transport(page).pause).toBeVisible();
    await page.keyboard.press('Space');
    await expect(transport(page).play).toBeVisible();
    const speed = page.getByText(/^1 s shows /).first();
    const before = await speed.textContent();
    await press('+');
    await expect(speed).not.toHaveText(before ?? '');
    await press('-');
    await expect(speed).toHaveText(before ?? '');
    await press('F2');
    await expect((await cluster.menu('time')).getByRole('button', { name: 'Remove this bookmark' })).toBeVisible();
    await page.keyboard.press('Escape');
    await press('F2');
    for (const key of ['b', 'Shift+B']) {
      await press(key);
      await expect(page.getByRole('combobox', { name: 'Stop when' })).toBeFocused();
      await page.keyboard.press('Escape');
    }
    await page.keyboard.press('g');
    await expect(dialogs(page).goTo).toBeVisible();
    await page.keyboard.type('#77');
    await page.keyboard.press('Enter');
    await frameIs(page, 77);
    await page.keyboard.press('Shift+F');
    await expect(dialogs(page).rules.getByRole('button', { name: 'Change an option' })).toBeVisible();
    await expect(cluster.button('Another branch')).toHaveCount(0);
    await page.keyboard.press('Escape');
    await press('Home');
    await press('f');
    await expect(page.getByRole('alert')).toContainText('Forked at step 0: later actions were dropped.');
    await page.keyboard.press('Shift+F');
    await expect(cluster.button('Another branch')).toBeVisible();
    await page.keyboard.press('Escape');
  });

  await test.step('nodes', async () => {
    await page.goto('about:blank');
    await cluster.open('#calm-election?step=100');
    const leader = await cluster.leaderId();
    const other = leader === 1 ? 2 : 1;
    await press(String(other));
    await expect(cluster.node(other)).toHaveAttribute('aria-pressed', 'true');
    await cluster.node(other).focus();
    await page.keyboard.press('ArrowRight');
    await expect(cluster.node(other + 1)).toBeFocused();
    await press(String(other));
    for (const key of ['s', 'm', 't']) {
      const head = await cluster.head();
      await page.keyboard.press(key);
      await expect.poll(() => cluster.head(), { message: key }).toBe(head + 1);
      await cluster.settled();
    }
    await press('z');
    await expect(cluster.node(other)).toHaveAccessibleName(/paused/);
    await press('z');
    await expect(cluster.node(other)).not.toHaveAccessibleName(/paused/);
    await press('k');
    await expect(cluster.node(other)).toHaveAccessibleName(/crashed/);
    await press('Control+z');
    await expect(cluster.node(other)).not.toHaveAccessibleName(/crashed/);
    await press('Control+y');
    await expect(cluster.node(other)).toHaveAccessibleName(/crashed/);
    await press('k');
    await expect(cluster.node(other)).not.toHaveAccessibleName(/crashed/);
    await page.keyboard.press('c');
    await expect(page.getByRole('textbox', { name: 'Key' })).toBeFocused();
    await page.keyboard.press('Escape');
  });

  await test.step('network', async () => {
    await page.goto('about:blank');
    await cluster.open('#calm-election?step=60');
    await press('j');
    await expect(page.getByRole('tabpanel').getByRole('button', { name: 'Drop', exact: true })).toBeVisible();
    await press('Shift+J');
    for (const [key, done] of [
      ['l', /is held/],
      ['Shift+D', /is duplicated/],
      ['d', /is dropped/],
    ] as const) {
      const head = await cluster.head();
      await page.keyboard.press(key);
      await expect.poll(() => cluster.head(), { message: key }).toBe(head + 1);
      await expect(told).toContainText(done);
      await cluster.settled();
    }
    await press('x');
    await expect(cluster.button('Done')).toBeVisible();
    await press('x');
    await cluster.choose('faults', 'Isolate the leader');
    await cluster.settled();
    await press('Shift+X');
    await expect(told).toContainText('The network heals.');
  });

  await test.step('page', async () => {
    await press('w');
    await expect(page.getByRole('tabpanel', { name: /^Why/ })).toBeVisible();
    await page.keyboard.press('Escape');
    await press('Shift+W');
    await page.keyboard.press('Escape');
    await cluster.show('events');
    const heartbeats = page.getByRole('checkbox', { name: 'All events' });
    const on = await heartbeats.isChecked();
    await page.keyboard.press('h');
    await expect(heartbeats).toBeChecked({ checked: !on });
    for (const view of ['Space-time', 'Inside', 'Disk', 'Cluster']) {
      await page.keyboard.press('v');
      await expect(page.getByRole('button', { name: `${view} view`, pressed: true })).toBeVisible();
    }
    await press('0');
    await press('i');
    await expect(page.getByRole('region', { name: /^Inside node/ })).toBeVisible();
    await press('i');
    await expect(page.getByRole('region', { name: /^Inside node/ })).toHaveCount(0);
    await page.keyboard.press('Alt+2');
    await page.keyboard.press('Alt+l');
    await expect(page.getByText(/^About to happen/)).toHaveCount(0);
    await page.keyboard.press('Alt+4');
    await expect(page.getByRole('region', { name: 'Space-time diagram' })).toBeVisible();
    await page.keyboard.press('Alt+Shift+L');
    await expect(page.getByRole('region', { name: 'Space-time diagram' })).toHaveCount(0);
    await expect(page.getByText(/^About to happen/)).toHaveCount(1);
    await page.keyboard.press('Alt+2');
    await expect(page.getByRole('tab', { name: 'Inspector', selected: true })).toBeVisible();
    await page.keyboard.press('Alt+1');
    await expect(page.getByRole('tab', { name: 'Events', selected: true })).toBeVisible();
    await page.keyboard.press('Alt+3');
    await expect(page.getByRole('region', { name: 'Logs' })).toBeVisible();
    await page.keyboard.press('?');
    await expect(dialogs(page).help).toBeVisible();
    await page.keyboard.press('Escape');
    await page.keyboard.press('a');
    await expect(dialogs(page).scenarios).toBeVisible();
    await page.keyboard.press('Escape');
    await page.keyboard.press('p');
    await expect(presenter(page).slide).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(presenter(page).slide).toHaveCount(0);
    await page.keyboard.press('Control+k');
    await expect(dialogs(page).search).toBeVisible();
    await page.keyboard.press('Escape');
    await press('1');
    await page.keyboard.press('Escape');
    await expect(cluster.node(1)).toHaveAttribute('aria-pressed', 'false');
  });

  await test.step('the outcome, and manual mode', async () => {
    await cluster.open('#calm-election?step=60');
    await press('u');
    await expect(told).toContainText('nothing is left to commit');
    await press('Shift+M');
    await press('j');
    await moves('e', 1);
    await press('Shift+L');
    await expect(told).toContainText('waiting messages are lost');
    await press(`${await cluster.leaderId()}`);
    await press('t');
    await moves('Shift+E', 1);
  });

  // Whoever adds a key adds what it does above.
  const keys = Object.values(SHORTCUTS)
    .map(({ key }) => key)
    .map(asPressed);
  expect(keys.filter((key) => !pressed.has(key))).toEqual([]);
});

test('the palette finds every command and does it', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=40');
  const palette = dialogs(page).search;
  await openPalette(page);
  const options = palette.getByRole('option');
  await expect(options).toHaveCount(5);
  await options.filter({ hasText: 'split vote' }).click();
  await expect(dialogs(page).searchField).toHaveValue('split vote');
  await page.keyboard.press('Control+a');
  await page.keyboard.type('previous ev');
  await expect(options.first()).toContainText('Previous event');
  await expect(options.first()).toContainText(',');
  await page.keyboard.press('Enter');
  await expect(palette).toHaveCount(0);
  await frameIs(page, 39);

  await openPalette(page);
  await page.keyboard.type('panel text');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('tabpanel', { name: 'Text' })).toBeVisible();

  await openPalette(page);
  await page.keyboard.type('zzzzqq');
  await expect(palette.getByRole('status')).toHaveText('No results');
  await page.keyboard.press('Enter');
  await expect(palette).toBeVisible();
});

test('keys typed while the palette loads are kept, and none of them runs as a shortcut', async ({ page }) => {
  const release = await holdRequests(page, /\/palette-results-[^/]*\.js$/);
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=40');
  await page.keyboard.press('Control+k');
  await page.keyboard.type('previous evx');
  await page.keyboard.press('Backspace');
  await page.keyboard.press('Enter');
  const palette = dialogs(page).search;
  await expect(palette.getByRole('combobox')).toHaveValue('previous ev');
  await expect(palette.getByRole('option')).toHaveCount(0);
  release();
  await expect(palette).toHaveCount(0);
  await frameIs(page, 39);
  await expect(page.getByRole('button', { name: 'Cluster view', pressed: true })).toBeVisible();
});

test('keys without Ctrl or Alt can be switched off, which is remembered; the others and the palette go on', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=40');
  await page.keyboard.press('?');
  await page.getByRole('checkbox', { name: /Single-key shortcuts/ }).uncheck();
  await page.keyboard.press('Escape');
  await page.reload();
  await cluster.settled();
  await page.keyboard.press('1');
  await page.keyboard.press('k');
  await page.keyboard.press('?');
  await page.keyboard.press('ArrowLeft');
  await frameIs(page, 39);
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(cluster.node(1)).toHaveAttribute('aria-pressed', 'false');
  await openPalette(page);
  await page.keyboard.type('select node 1');
  await page.keyboard.press('Enter');
  await expect(cluster.node(1)).toHaveAttribute('aria-pressed', 'true');
});

test('a key can be given to another act, is swapped where it had one, and is remembered', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=40');
  await page.keyboard.press('?');
  const map = dialogs(page).help;
  await map.getByRole('button', { name: 'Change shortcuts' }).click();
  await map.getByRole('button', { name: /^Go to a step.*: G$/ }).click();
  await page.keyboard.press('5');
  await expect(map.getByRole('status')).toContainText('5 cannot be used here.');
  await page.keyboard.press('h');
  await expect(map.getByRole('status')).toHaveText('H is already used for: Heartbeats in the event list.');
  await map.getByRole('button', { name: 'Swap the two keys' }).click();
  await expect(map.getByRole('button', { name: /^Heartbeats.*: G$/ })).toBeVisible();
  await page.reload();
  await cluster.settled();
  await page.keyboard.press('h');
  await expect(dialogs(page).goTo).toBeVisible();
  await page.keyboard.type('t1');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  expect(await cluster.frame()).toBeLessThan(40);
});

test('Space pauses after a click on a command, and does not give the command again', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=30', 'learn');
  await cluster.button('Write a value').click();
  await expect(transport(page).pause).toBeVisible();
  await page.keyboard.press('Space');
  await expect(transport(page).play).toBeVisible();
  await expect(page.getByRole('gridcell', { name: /x ?= ?8/ })).toHaveCount(0);
});
