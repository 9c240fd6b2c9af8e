import { expect, test } from 'vitest';
import { ATTEMPTS } from '#page/work/attempts.ts';
import { restoreBackup, writeBackup } from '#page/work/backup.ts';
import { WorkStore } from '#page/work/store.ts';
import { openingScenario } from '#scenario';
import { FakeStorage } from '#testkit/page/storage';
import { AttemptSaver, type ShownAttempt, savedAttempt } from './stored-attempts.ts';

function attempt(commands: number, step: number, status: ShownAttempt['status'] = 'unfinished', runId = 1): ShownAttempt {
  const acts = Array.from({ length: commands }, (_, after) => ({ after, command: { type: 'heal-all' } as const }));
  return { runId, scenario: { ...openingScenario(), acts }, step, status };
}

const START = attempt(0, 0, 'empty');

/** Shows the attempts in a new tab, one after the other. */
function play(storage: Storage | undefined, shown: readonly ShownAttempt[], id = 'a') {
  const store = new WorkStore(() => storage);
  const saver = new AttemptSaver(id, store);
  saver.open(shown[0]);
  for (const each of shown) saver.save(each);
  return { store, saver };
}

async function commandsAndStep(store: WorkStore, id = 'a') {
  const saved = await savedAttempt(id, store);
  return saved && [saved.scenario.acts.length, saved.step];
}

test.each([
  ['opening and leaving another run keeps it', [attempt(1, 5), attempt(1, 5)], [3, 9]],
  ['opening it at another step keeps its step', [attempt(3, 5), attempt(3, 5)], [3, 9]],
  ['playing another run to the goal keeps it', [attempt(1, 5), attempt(1, 6), attempt(1, 7, 'solved')], [3, 9]],
  ['starting again from another run keeps it', [attempt(1, 5), START], [3, 9]],
  ['a command in another run replaces it', [attempt(1, 5), attempt(2, 6)], [2, 6]],
  ['playing it stores the step', [attempt(3, 9), attempt(3, 12)], [3, 12]],
  ['playing it to the goal removes it', [attempt(3, 9), attempt(3, 12, 'solved')], undefined],
  ['starting it again removes it', [attempt(3, 9), START], undefined],
  ['undoing a new start brings it back', [attempt(3, 9), START, attempt(3, 9)], [3, 9]],
])('a stored attempt: %s', async (_name, shown, expected) => {
  const storage = new FakeStorage();
  play(storage, [START, attempt(3, 9)]);
  expect(await commandsAndStep(play(storage, shown).store)).toEqual(expected);
});

test.each([
  ['saves the commands that were added to its run', 1, [4, 10]],
  ['does not save a run that was opened meanwhile', 2, [3, 9]],
])('a challenge that appears again %s', async (_name, runId, expected) => {
  const { store, saver } = play(new FakeStorage(), [START, attempt(3, 9)]);
  const shown = attempt(4, 10, 'unfinished', runId);
  saver.open(shown);
  saver.save(shown);
  expect(await commandsAndStep(store)).toEqual(expected);
});

test('a backup adds attempts, and reports one that differs instead of replacing it', async () => {
  const elsewhere = new FakeStorage();
  const [source] = ['a', 'b'].map((id) => play(elsewhere, [START, attempt(1, 5)], id));
  const { store } = play(new FakeStorage(), [START, attempt(3, 9)]);
  expect(await commandsAndStep(store, 'b')).toBeUndefined();
  expect(restoreBackup(store, [ATTEMPTS], writeBackup(source.store, [ATTEMPTS]))).toMatchObject({ ok: true, hasDropped: true });
  expect(await commandsAndStep(store)).toEqual([3, 9]);
  expect(await commandsAndStep(store, 'b')).toEqual([1, 5]);
});

test('an attempt that could not be saved does not undo another tab’s change to another challenge', async () => {
  const storage = new FakeStorage();
  await commandsAndStep(play(storage, [START, attempt(1, 5)], 'b').store);
  storage.refuses = () => true;
  const { store, saver } = play(storage, [START, attempt(3, 9)]);
  await commandsAndStep(store);
  expect(store.warnsOnLeaving()).toBe(true);
  storage.refuses = () => false;
  const other = play(storage, [attempt(1, 5), attempt(2, 6)], 'b');
  saver.save(attempt(4, 10));
  expect(await commandsAndStep(other.store)).toEqual([4, 10]);
  expect(await commandsAndStep(other.store, 'b')).toEqual([2, 6]);
});

test('a page without storage keeps the attempt, and can be left without a warning', async () => {
  const { store } = play(undefined, [START, attempt(3, 9)]);
  expect([await commandsAndStep(store), store.warnsOnLeaving()]).toEqual([[3, 9], false]);
});
