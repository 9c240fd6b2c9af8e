/** Nearer, farther, all: the buttons, and the wheel over the stage. */

import { useEffect } from 'react';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { magnified } from '../../controls/magnified.ts';
import { useFirstPageText, useSession } from '../../session-context.tsx';
import { fit, panBy, useLook, ZOOM, zoomBy } from './zoom.ts';
import styles from './zoom-buttons.module.css';

interface Size {
  readonly width: number;
  readonly height: number;
}

export function ZoomButtons({ size }: { readonly size: Size }) {
  const { zoom: words } = useFirstPageText().stage;
  const session = useSession();
  const { zoom } = useLook();
  // The middle of a large ring holds only links, so the buttons zoom towards the nodes at its top.
  const top = { x: size.width / 2, y: 0 };
  return (
    // biome-ignore lint/a11y/useSemanticElements: three buttons are no form's fieldset.
    <div className={styles.zoom} role="group" aria-label={words.label} data-paper="no">
      <Button kind="icon" label={words.in} disabled={zoom >= ZOOM.most} onClick={() => zoomBy(session, ZOOM.step, top, size)}>
        <Icon name="plus" />
      </Button>
      <Button kind="icon" label={words.out} disabled={zoom <= ZOOM.least} onClick={() => zoomBy(session, 1 / ZOOM.step, top, size)}>
        <Icon name="minus" />
      </Button>
      <Button kind="icon" label={words.fit} disabled={zoom === 1} onClick={() => fit(session)}>
        <Icon name="fit" />
      </Button>
    </div>
  );
}

/** Pixels of the wheel for which the picture grows by one step. */
const NOTCH = 100;

/** The wheel zooms about the pointer; with Shift, or sideways, it moves what is seen. */
export function useWheel(box: React.RefObject<HTMLElement | null>, size: Size): void {
  const session = useSession();
  useEffect(() => {
    const element = box.current;
    if (element === null) return;
    const wheel = (event: WheelEvent) => {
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
