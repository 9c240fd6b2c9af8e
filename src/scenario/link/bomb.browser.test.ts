/** In a browser, as a person meets it: its own inflater is not asked at all, and the page is free again at once. */
import { expect, test, vi } from 'vitest';
import { deflate } from '../pack/deflate.ts';
import { decodeLink } from './decode-link.ts';

test('a bomb of 50 MB is refused before the next task, and the browser unpacks none of it', async () => {
  const bomb = `#v1/${await deflate('0'.repeat(50_000_000))}`;
  const unpacking = vi.spyOn(globalThis, 'DecompressionStream');
  expect(decodeLink(bomb, () => undefined)).toMatchObject({ ok: false, problem: { code: 'too-large' } });
  expect(unpacking).not.toHaveBeenCalled();
  unpacking.mockRestore();
});
