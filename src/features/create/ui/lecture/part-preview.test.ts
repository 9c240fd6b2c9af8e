import { expect, test } from 'vitest';
import { plannedMinutes, previewScene, slidePreview } from './part-preview.ts';

test('a run is pictured before its first answer', () => {
  const asking = { question: {} };
  expect(previewScene([{}, asking, {}, asking, {}, {}, {}])).toBe(1);
  expect(previewScene([{}, {}, {}, {}, {}])).toBe(2);
});

test('a slide is not pictured by the end of its story', () => {
  const story = 'Voting\n\n![A](picture:with-election-restriction)\n![B](picture:without-election-restriction)';
  expect(slidePreview(story).text.trim()).toBe('Voting');
  expect(slidePreview(`${story}\n![C](picture:repair)`)).toEqual({ picture: 'repair' });
});

test('only notes that begin with minutes give a planned time', () => {
  expect(['3 min. Ask.', '10 分钟。提问。', '2 minorities', 'Wait 3 min.'].map(plannedMinutes)).toEqual([3, 10, undefined, undefined]);
});
