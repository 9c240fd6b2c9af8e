/** The name of the open page within a screen, such as a chapter of Learn. The browser's tab shows it in place of the screen's name. */
import { useEffect } from 'react';
import { create } from 'zustand';

const store = create<{ readonly name: string | undefined }>(() => ({ name: undefined }));

export function usePageName(): string | undefined {
  return store(({ name }) => name);
}

/** Names the page while the caller is mounted. */
export function useNamePage(name: string | undefined): void {
  useEffect(() => {
    store.setState({ name });
    return () => store.setState({ name: undefined });
  }, [name]);
}
