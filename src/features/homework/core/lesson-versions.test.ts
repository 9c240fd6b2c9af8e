import { expect, test } from 'vitest';
import { earlierVersion } from './lesson-versions.ts';

const lesson = (title, draft) => ({ type: 'lesson', source: `scenario: ${title}`, draft });
const ITEMS = [{ type: 'logs' }, lesson('Votes', 'a'), lesson('Logs')];

test.each([
  ['a renamed draft', 'Elections', 'a', 1],
  ['another draft with the same title', 'Votes', 'b', undefined],
  ['a file with the title of a draft', 'Votes', undefined, 1],
  ['a draft with the title of a pasted lesson', 'Logs', 'b', 2],
  ['a new lesson', 'Reads', undefined, undefined],
])('%s', (_, title, draft, position) => {
  expect(earlierVersion(ITEMS, `scenario: ${title}\nseed: 2`, draft)).toBe(position);
});
