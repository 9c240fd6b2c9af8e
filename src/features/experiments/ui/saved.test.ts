import { expect, test } from 'vitest';
import { Drafts } from '#page/work/drafts.ts';
import { WorkStore } from '#page/work/store.ts';
import { SAVED_EXPERIMENT, saveEdit } from './saved.ts';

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
