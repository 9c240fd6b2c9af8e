import { useEffect } from 'react';
import type { Size } from '#view/stage';
import { panBy, ZOOM, zoomBy } from '../../../actions/zoom.ts';
import { magnified } from '../../../controls/magnified.ts';
import { useSession } from '../../../session-context.tsx';

/** Pixels of the wheel for which the picture grows by one step. */
const NOTCH = 100;

/** The wheel zooms about the pointer; with Shift, or sideways, it moves what is seen. */
export function useWheel(box: React.RefObject<HTMLElement | null>, size: Size): void {
  const session = useSession();
  useEffect(() => {
    const element = box.current;
    if (element === null) return;
    const wheel = (event: WheelEvent): void => {
      event.preventDefault();
      if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY))
        panBy(session, { x: event.deltaX, y: event.shiftKey ? event.deltaY : 0 }, size);
      else {
        const { left, top } = element.getBoundingClientRect();
        const scale = magnified(element);
        zoomBy(
          session,
          ZOOM.step ** (-event.deltaY / NOTCH),
          { x: (event.clientX - left) / scale, y: (event.clientY - top) / scale },
          size,
        );
      }
    };
    element.addEventListener('wheel', wheel, { passive: false });
    return () => element.removeEventListener('wheel', wheel);
  }, [session, box, size]);
}
