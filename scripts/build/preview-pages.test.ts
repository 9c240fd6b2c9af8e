import { expect, test } from 'vitest';
import { PRESETS } from '#scenario';
import { previewPages } from './preview-pages.ts';
import { PREVIEW } from './preview-picture.ts';

test('every scenario has a page in each language and a picture, with whole addresses where the site is known', () => {
  const files = new Map(previewPages('https://example.org/lab/').map(({ fileName, source }) => [fileName, source]));
  expect(files.size).toBe(3 * PRESETS.length);
  expect(files.get('s/figure-8.html')).toContain('property="og:image" content="https://example.org/lab/s/figure-8.png"');
  expect(files.get('s/figure-8.zh.html')).toContain('<html lang="zh">');
  const picture = files.get('s/figure-8.png') as Buffer;
  expect([picture.toString('latin1', 1, 4), picture.readUInt32BE(16), picture.readUInt32BE(20)]).toEqual([
    'PNG',
    PREVIEW.width,
    PREVIEW.height,
  ]);
});
