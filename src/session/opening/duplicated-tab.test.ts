/** In the laboratory, a duplicated tab shows the user's run, whichever screen the other tab is on. */
import { expect, test, vi } from 'vitest';
import { opened, tabWithBranches } from './tab.testkit.ts';

/** Saves the first tab, and waits until the second has been told. */
async function tell(first, second, isTold) {
  (await opened(first)).hide();
  await expect.poll(() => isTold(JSON.parse(second.save()))).toBe(true);
}

function close(first, second) {
  first.session.dispose();
  second.lease.take();
  return opened(second);
}

async function openChallenge(tab) {
  await tab.go('lesson');
  await tab.show('split-vote');
  await tab.session.act({ type: 'crash', node: 2 });
  return opened(tab);
}

const ENDINGS = [
  ['it takes over', close],
  ['it takes a copy', (_first, second) => second.session.takeCopy().then(() => second)],
  ['a reload', async (_first, second) => opened((await opened(second)).reload())],
];

test.each(ENDINGS)('a duplicate of a challenge shows the user’s run in the laboratory, also after %s', async (_, end) => {
  const first = await tabWithBranches();
  const work = first.work();
  const second = await opened((await openChallenge(first)).duplicate());
  expect(second.state().name).toBe('split-vote');
  await second.go('lab');
  expect([second.work(), second.state().notice.code]).toEqual([work, 'other-tab']);
  await first.session.act({ type: 'crash', node: 3 });
  const writes = vi.spyOn((await opened(second)).storage, 'setItem');
  await tell(first, second, () => writes.mock.calls.length > 0);
  expect((await end(first, second)).work()).toEqual(work);
});

test('closing the challenge in a duplicate that only watches does not make its run the user’s', async () => {
  const first = await tabWithBranches();
  const link = await first.session.share();
  const second = await opened((await openChallenge(first)).duplicate());
  await second.go('lab', { takesOverRun: true });
  expect(await second.session.share()).toBe(link);
});

test('a duplicate in the laboratory takes over the user’s latest run and its branches from a tab that has gone to a challenge', async () => {
  const first = await tabWithBranches();
  const second = await opened(first.duplicate());
  await first.session.act({ type: 'crash', node: 4 });
  const { headHash, branches } = (await opened(first)).work();
  const before = JSON.parse(second.save()).link;
  await tell(await openChallenge(first), second, ({ link }) => link !== before);
  await close(first, second);
  expect(second.work()).toMatchObject({ headHash, branches });
  expect(second.state()).toMatchObject({ access: 'write', notice: { code: 'tab-taken-over' } });
});

test('a duplicate in a challenge continues the other tab’s attempt, and then finds the user’s run', async () => {
  const first = await tabWithBranches();
  const link = await first.session.share();
  const second = await opened((await openChallenge(first)).duplicate());
  await first.session.act({ type: 'crash', node: 3 });
  await tell(first, second, ({ head }) => head === first.state().head);
  await close(first, second);
  expect(second.work().headHash).toBe(first.work().headHash);
  await second.go('lab');
  expect(await second.session.share()).toBe(link);
});

test('a duplicate in a challenge keeps that run, and learns what the other tab has since done in the laboratory', async () => {
  const first = await openChallenge(await tabWithBranches());
  const second = await opened(first.duplicate());
  const attempt = second.work();
  await first.go('lab');
  first.session.seek(10);
  await first.session.act({ type: 'crash', node: 4 });
  const link = await first.session.share();
  await tell(first, second, () => second.stored.address === link);
  expect((await close(first, second)).work()).toEqual(attempt);
  await second.go('lab');
  expect(second.work()).toEqual(first.work());
});

test.each(ENDINGS.slice(0, 2))('a duplicate that has gone to a challenge sets the user’s run aside when %s', async (_, end) => {
  const first = await tabWithBranches();
  const second = await opened(first.duplicate());
  const work = second.work();
  await second.go('lesson');
  await end(first, second);
  await second.session.act({ type: 'crash', node: 4 });
  await second.go('lab');
  expect(second.work()).toEqual(work);
});
