/** The page reads its language and its layout from the browser when its modules load. A test in Node that reaches them imports this first. */
import { vi } from 'vitest';

vi.stubGlobal('location', new URL('https://example.org/'));
vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener: () => {}, removeEventListener: () => {} }));
vi.mock('./language/language.ts', async () => {
  const { EN } = await import('#view/text');
  return { currentCatalogue: () => EN };
});
