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

/** Calls `draw` while the page is light. The browser does not paint in between. */
export function inLightTheme<T>(draw: () => T): T {
  const { dataset } = document.documentElement;
  const { theme } = dataset;
  dataset.theme = 'light';
  try {
    return draw();
  } finally {
    Object.assign(dataset, { theme });
  }
}
