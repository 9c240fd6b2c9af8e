/** The page reads its language and its layout from the browser when its modules load, so a test in Node needs substitutes for both. */
import { vi } from 'vitest';

/** Call it in `vi.hoisted`. A bare import would not do, because a process evaluates this module once but drops its mocks after each file. */
export function withoutBrowser() {
  vi.stubGlobal('location', new URL('https://example.org/'));
  vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener: () => {}, removeEventListener: () => {} }));
  vi.doMock('./language/language.ts', async () => {
    const { EN } = await import('#view/text');
    return { currentCatalogue: () => EN, whenLanguageIsLoaded: async () => {} };
  });
}
