/** Turns off every browser storage in an embed, so that no code can leave anything behind. The entry point imports this module first. */
import { isEmbedded } from './address.ts';

const STORAGES = ['localStorage', 'sessionStorage', 'indexedDB', 'caches'] as const;

if (isEmbedded()) {
  for (const name of STORAGES) {
    Object.defineProperty(window, name, {
      get: () => {
        throw new DOMException('An embed stores nothing.', 'SecurityError');
      },
    });
  }
}
