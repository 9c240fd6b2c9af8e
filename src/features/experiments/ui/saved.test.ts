import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { restoreBackup, writeBackup } from '#page/work/backup.ts';
import { Drafts } from '#page/work/drafts.ts';
import { WorkStore } from '#page/work/store.ts';
import { EXPERIMENTS } from '../about.ts';
import { SAVED_EXPERIMENT, saveEdit } from './saved.ts';

test('a backup with an experiment of version 1 is restored whole', async () => {
  const [store, kinds] = [new WorkStore(() => undefined), await EXPERIMENTS.work()];
  const file = readFileSync(new URL('../core/golden/saved-v1.json', import.meta.url), 'utf8');
  restoreBackup(store, kinds, file);
  expect(JSON.parse(writeBackup(store, kinds))).toEqual(JSON.parse(file));
});

test('an edit of an older text does not replace the newer one', () => {
  const drafts = new Drafts(new WorkStore(() => undefined), SAVED_EXPERIMENT);
  const id = saveEdit(undefined, '', 'a', drafts);
  saveEdit(id, 'a', 'ab', drafts);
  saveEdit(id, 'a', 'ac', drafts);
  expect(
    drafts
      .list()
      .map(({ source }) => source)
      .sort(),
  ).toEqual(['ab', 'ac']);
});
