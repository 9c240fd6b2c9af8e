/** The buttons that zoom in, zoom out and fit the ring. */

import type { Size } from '#view/stage';
import { fit, useLook, ZOOM, zoomBy } from '../../../actions/zoom.ts';
import { Button } from '../../../controls/button.tsx';
import { Icon } from '../../../controls/icon.tsx';
import { useSession, useText } from '../../../session-context.tsx';
import styles from './zoom-buttons.module.css';

export function ZoomButtons({ size }: { readonly size: Size }) {
  const { zoom: words } = useText().stage;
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
