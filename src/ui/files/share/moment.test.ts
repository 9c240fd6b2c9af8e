import { expect, test } from 'vitest';
import { previewPage } from './moment.ts';

test('each language has its own page that tells chats about a scenario', () => {
  expect([previewPage('figure-8', 'en'), previewPage('figure-8', 'zh')]).toEqual(['s/figure-8.html', 's/figure-8.zh.html']);
});
