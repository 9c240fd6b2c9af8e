import { useEffect } from 'react';

/** Pictures take their colours from the page, and paper is light. */
export function useLightTheme(isDrawing: boolean): void {
  useEffect(() => {
    const { dataset } = document.documentElement;
    const { theme } = dataset;
    if (!isDrawing) return undefined;
    dataset.theme = 'light';
    return () => void Object.assign(dataset, { theme });
  }, [isDrawing]);
}
