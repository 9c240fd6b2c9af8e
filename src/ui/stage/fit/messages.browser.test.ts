/** Messages have room, or share a label or a count. */
import { expect, test } from 'vitest';
import { mountStage } from './mount.testkit.ts';
import { LAPTOP, TALL_PHONE } from './screens.testkit.ts';

test('one label names every receiver of the messages that a partition stops', async () => {
  const { visible } = await mountStage(TALL_PHONE, 'figure-7', { frame: 237 });
  expect(visible('text').filter(({ textContent }) => textContent.includes('AppendEntries to 1–4, 7'))).toHaveLength(1);
  expect(document.querySelectorAll('[data-message][data-look="sign"]')).toHaveLength(0);
});

test('messages without room are counted', async () => {
  const { visible } = await mountStage(TALL_PHONE, 'full-disk', { frame: 217 });
  const hidden = document.querySelectorAll('[data-message][data-look="none"]');
  expect(visible('[data-counted]').map(({ textContent }) => textContent)).toEqual([`+${hidden.length} in flight`]);
});

test('a message that is not painted is a fault', async () => {
  const stage = await mountStage(LAPTOP, 'split-vote', { frame: 10 });
  expect(stage.faults()).toEqual([]);
  for (const message of stage.visible('[data-message]')) message.style.display = 'none';
  expect(stage.faults()).toContain('MsgVote from 1 to 2 is not painted');
});

test('a missing arrow of the cause is a fault', async () => {
  const stage = await mountStage(LAPTOP, 'log-replication', { frame: 63 });
  expect(stage.faults()).toEqual([]);
  stage.visible('[data-cause-arrow]')[0].removeAttribute('data-cause-arrow');
  expect(stage.faults()).toEqual(['the arrow of the cause is absent, but should be from 5 to 2']);
});
