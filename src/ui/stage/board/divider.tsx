/** The handle between the ring and the logs, which changes their proportion by dragging or with the arrow keys. */
import type { KeyboardEvent, PointerEvent, ReactNode } from 'react';
import type { StagePlan } from '#view/stage';
import { useSession, useText } from '../../session-context.tsx';
import { RING_SHARE, setRingShare } from '../../state/room/ring-share.ts';
import styles from './board.module.css';

/** The percentage points that each key adds to the ring's share. */
const KEY_CHANGES: Readonly<Record<string, number>> = { ArrowLeft: -2, ArrowUp: -2, ArrowRight: 2, ArrowDown: 2, Home: -100, End: 100 };

export function Divider({ ring, isUpright: isHorizontal, share }: NonNullable<StagePlan['divider']>): ReactNode {
  const session = useSession();
  const { divider } = useText().views;
  const ringShare = Math.round(share);
  const drag = ({ currentTarget, pointerId, clientX, clientY }: PointerEvent): void => {
    if (!currentTarget.hasPointerCapture(pointerId) || currentTarget.parentElement === null) return;
    const stage = currentTarget.parentElement.getBoundingClientRect();
    setRingShare(session, 100 * (isHorizontal ? (clientY - stage.top) / stage.height : (clientX - stage.left) / stage.width));
  };
  const press = (event: KeyboardEvent): void => {
    const change = KEY_CHANGES[event.key];
    if ((change === undefined && event.key !== 'Enter') || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    setRingShare(session, change === undefined ? undefined : ringShare + change);
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: a window splitter is a control, which <hr> is not.
    <div
      className={styles.divider}
      style={isHorizontal ? { left: ring.right / 2, top: ring.bottom } : { left: ring.right, top: 0, height: ring.bottom }}
      role="separator"
      tabIndex={0}
      title={divider.hint}
      aria-label={divider.label}
      aria-orientation={isHorizontal ? 'horizontal' : 'vertical'}
      aria-valuenow={ringShare}
      aria-valuemin={RING_SHARE.min}
      aria-valuemax={RING_SHARE.max}
      data-paper="no"
      // A drag takes no focus, so that the arrow keys keep stepping through the run.
      onMouseDown={(event) => event.preventDefault()}
      onPointerDown={({ currentTarget, pointerId }) => currentTarget.setPointerCapture(pointerId)}
      onPointerMove={drag}
      onDoubleClick={() => setRingShare(session, undefined)}
      onKeyDown={press}
    />
  );
}
