import { afterEach, expect, test, vi } from 'vitest';
import { drafts, keepDraft } from './open-draft.ts';

// The kit reads the page's address when it loads.
vi.mock('#ui/kit/lesson.ts', () => ({ forgetLeftLesson: () => {} }));

afterEach(() => void vi.unstubAllGlobals());

test('a slide that the browser does not store is not reported as kept, and stays in the page', () => {
  vi.stubGlobal('localStorage', undefined);
  expect(keepDraft('scenario: A slide\n')).toBeUndefined();
  expect(drafts.list().map(({ source }) => source)).toEqual(['scenario: A slide\n']);
});
