import { afterEach, expect, test, vi } from 'vitest';
import { copyText } from './copy.ts';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

class FakeClipboardItem {
  readonly parts: Record<string, Promise<Blob>>;

  constructor(parts: Record<string, Promise<Blob>>) {
    this.parts = parts;
  }
}

test('text that is not ready yet is handed to the clipboard at once, while the gesture lasts', async () => {
  const written: FakeClipboardItem[] = [];
  vi.stubGlobal('ClipboardItem', FakeClipboardItem);
  vi.stubGlobal('navigator', { clipboard: { write: async (items: FakeClipboardItem[]) => written.push(...items) } });
  const copying = copyText(Promise.resolve('a link'));
  expect(written).toHaveLength(1);
  expect(await copying).toBe(true);
  expect(await (await written[0]?.parts['text/plain'])?.text()).toBe('a link');
});

test('without ClipboardItem, the text is written when it is ready', async () => {
  const writeText = vi.fn();
  vi.stubGlobal('navigator', { clipboard: { writeText } });
  expect(await copyText(Promise.resolve('a link'))).toBe(true);
  expect(writeText).toHaveBeenCalledWith('a link');
});

test.each([
  ['rejects', () => Promise.reject(new Error('refused'))],
  ['never answers', () => new Promise(() => {})],
])('a clipboard that %s has not copied', async (_, writeText) => {
  vi.useFakeTimers();
  vi.stubGlobal('navigator', { clipboard: { writeText } });
  const copying = copyText('a link');
  await vi.runAllTimersAsync();
  expect(await copying).toBe(false);
});
