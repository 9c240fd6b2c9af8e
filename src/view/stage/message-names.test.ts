import { expect, test } from 'vitest';
import { placeNamesAlike } from './message-names.ts';
import { Space } from './space.ts';

test('equal messages get the same wording, even if one has room for a longer one', () => {
  const nameAt = (x, y, wordings) => ({ key: `${y}`, wordings, fontSize: 12, term: 1, places: [(size) => [{ ...size, x, y }]] });
  const vote = ['vote granted', 'granted'];
  const names = [nameAt(150, 20, vote), nameAt(30, 50, vote), nameAt(150, 80, ['RequestVote', 'vote?'])];
  const placed = placeNamesAlike(new Space({ left: 0, top: 0, right: 300, bottom: 100 }), names, []);
  expect(placed.map(({ text }) => text)).toEqual(['granted', 'granted', 'RequestVote']);
});
