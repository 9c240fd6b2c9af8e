/** Tests the emphasis on the stage, and the words of its marks. */
import { expect, test } from 'vitest';
import { convertElement } from '../../pictures/dom/convert.ts';
import { mountStage } from './mount.testkit.ts';
import { LAPTOP, PHONE, PROJECTOR } from './screens.testkit.ts';

const textsOf = (elements) => elements.map(({ textContent }) => textContent);

test('in a scene about a snapshot, the other messages recede, and no row is framed or checked', async () => {
  const { visible } = await mountStage(PROJECTOR, 'follower-far-behind', { frame: 331 });
  expect(new Set(visible('[data-message] > [data-face="sign"]').map((token) => getComputedStyle(token).opacity))).toEqual(
    new Set(['0.45']),
  );
  const backings = visible('[data-message] > [data-backing]');
  expect(backings, 'no line shows through a pale token').toHaveLength(visible('[data-message] > [data-face="sign"]').length);
  expect(visible('[data-part="tag-frame"], [data-check]')).toEqual([]);
  expect(textsOf(visible('[data-part="ring-key"] text'))).toEqual(['election timer', 'heartbeat', 'commit index']);
});

test.each([PROJECTOR, PHONE])('$name: a winner has one tally, and its own messages do not recede', async (screen) => {
  const { visible } = await mountStage(screen, 'minority-partition', { frame: 72 });
  expect(visible('[data-tally="reached"]')).toHaveLength(1);
  expect(visible('[data-message][data-recedes="false"][aria-label^="AppendEntries"]').length).toBeGreaterThanOrEqual(2);
});

test('without a ring, the row of each leader names its role and its term', async () => {
  const { visible } = await mountStage(LAPTOP, 'minority-partition', { frame: 88, scene: { hidden: ['ring'] } });
  expect(textsOf(visible('[data-part="leader-label"]'))).toEqual(['leaderterm 1', 'leaderterm 2']);
});

test.each([PHONE, PROJECTOR])('$name: a leader’s label keeps clear of the first entry’s outline', async (screen) => {
  const { visible } = await mountStage(screen, 'log-replication', { frame: 60, scene: { hidden: ['ring'] } });
  const [label] = visible('[data-part="leader-label"]');
  const cell = label.closest('[role="row"]').querySelector('[data-index="1"]');
  expect(cell.getBoundingClientRect().left - label.getBoundingClientRect().right).toBeGreaterThanOrEqual(6);
});

test('a divided slide has the logs’ key, and names no heartbeat where it draws none', async () => {
  const { visible } = await mountStage(PROJECTOR, 'ack-before-disk', { frame: 37 });
  expect(textsOf(visible('[data-part="log-key"] li'))).toEqual(['≠conflict', 'in memory', 'on disk', 'committed']);
  expect(textsOf(visible('[data-part="ring-key"] text'))).toEqual(['election timer']);
});

test.each([LAPTOP, PHONE, PROJECTOR])('$name: the ring’s key names the election options that are on', async (screen) => {
  const { visible, faults } = await mountStage(screen, 'quiet-hub', { frame: 0 });
  expect(textsOf(visible('[data-part="ring-key"] text'))[0]).toBe('PreVote on');
  expect(faults()).toEqual([]);
});

test('a slide’s key names the commit index while a token carries it', async () => {
  const { visible, show } = await mountStage(PROJECTOR, 'leader-crash', { frame: 0 });
  const key = () => textsOf(visible('[data-part="ring-key"] text'));
  expect(key()).toEqual(['election timer']);
  await show({ frame: 60 });
  expect(visible('[data-sign="commit"]')).not.toEqual([]);
  expect(key()).toContain('commit index');
});

test('an arriving entry keeps its command in a narrow column', async () => {
  const lowPhone = { ...PHONE, stageHeight: { run: 372, lesson: 372 } };
  const { visible } = await mountStage(lowPhone, 'minority-partition', { frame: 88 });
  expect(textsOf(visible('[data-previous="false"]'))).toEqual(['x=kept']);
});

test('an exported command that fits its cell is not clipped', async () => {
  const { visible } = await mountStage(LAPTOP, 'minority-partition', { frame: 95 });
  const { content } = convertElement(visible('[data-part="picture"]')[0], 'input');
  const commands = [...content.querySelectorAll('text')].filter(({ textContent }) => textContent === 'no-op');
  expect(commands.length).toBeGreaterThan(4);
  expect(commands.filter((text) => text.closest('[clip-path]')?.textContent === 'no-op')).toEqual([]);
});
