/** The state of the page's offline copy, and the offer of a newer version. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { CopyProblem } from './protocol.ts';

export type OfflineStatus =
  | { readonly type: 'saving' | 'ready' }
  /** `insecure`: the host uses plain http. `refused`: the browser has no service workers, or does not allow them. */
  | { readonly type: 'insecure' | 'refused' }
  | { readonly type: 'failed'; readonly problem: CopyProblem; readonly hasOlderCopy: boolean };

/** The outcome of looking for a newer version. `uncached`: no service worker serves the page, so a reload gets the server's version. */
export type UpdateSearch = 'found' | 'none' | 'failed' | 'uncached';

export interface OfflineState {
  /** Undefined on a page that stores no copy: an embed, or the development server. */
  readonly status: OfflineStatus | undefined;
  /** Loads the newer version that is waiting; undefined if there is none. */
  readonly loadUpdate: (() => void) | undefined;
}

export const offlineStore: StoreApi<OfflineState> = createStore<OfflineState>(() => ({ status: undefined, loadUpdate: undefined }));
