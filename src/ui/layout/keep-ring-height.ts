/** Keeps the ring in place when a phone's sheet takes the room of the logs. */
import { type RefObject, useEffect } from 'react';
import { onSidePanelChange } from '../tabs.ts';

/** Sets `--stage-over-sheet` to the stage's height down to the ring's lower edge, measured just before the sheet opens. */
export function useKeepRingHeight(root: RefObject<HTMLElement | null>): void {
  useEffect(
    () =>
      onSidePanelChange(({ isOpened }) => {
        const page = root.current;
        if (page === null || !isOpened || page.dataset.sheet === 'true') return;
        const boxOf = (part: string): DOMRect | undefined => page.querySelector(`[data-part="${part}"]`)?.getBoundingClientRect();
        const stage = boxOf('stage');
        const ring = boxOf('logs') && boxOf('ring');
        page.style.setProperty('--stage-over-sheet', stage && ring ? `${ring.bottom - stage.top}px` : null);
      }),
    [root],
  );
}
