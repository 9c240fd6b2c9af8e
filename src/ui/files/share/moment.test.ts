import { expect, test } from 'vitest';
import { previewPage, withoutPreview } from './moment.ts';

test('a page that tells chats about a scenario leads to the same address without it, under any path', () => {
  expect(previewPage('figure-8', 'zh')).toBe('s/figure-8.zh.html');
  const moment = '?layout=lab#figure-8?step=12';
  for (const site of ['https://example.org/', 'https://example.org/docs/']) {
    expect(withoutPreview(`${site}${previewPage('figure-8', 'en')}${moment}`)).toBe(site + moment);
    expect(withoutPreview(site + moment)).toBe(site + moment);
  }
});
