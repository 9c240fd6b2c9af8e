/** The stage for a projector: laid out for a small screen and drawn large, so that 12-pixel text is at least 20 pixels high. */
import { type ReactNode, useEffect, useLayoutEffect, useMemo } from 'react';
import { useBox } from '../controls/use-box.ts';
import { SlideContext, type SlideLayout } from '../state/slide.ts';
import { speakToRoom } from '../state/wording.ts';
import { closeSidePanel, useSidePanel } from '../tabs.ts';
import { Stage } from '../views/stage.tsx';
import { Side } from './side.tsx';
import styles from './slide-stage.module.css';

const MIN_SCALE = 20 / 12;
/** The height at which the stage is laid out, and the size below which its parts would overlap. */
const LAYOUT = { height: 340, min: { width: 400, height: 240 } };

export function SlideStage({ showsProgress, hasLargeLogs }: SlideLayout): ReactNode {
  const slide = useMemo(() => ({ showsProgress, hasLargeLogs }), [showsProgress, hasLargeLogs]);
  useEffect(speakToRoom, []);
  // A slide shows only a panel that the presenter opens on it.
  useLayoutEffect(closeSidePanel, []);
  const hasPanel = useSidePanel(({ isOpened }) => isOpened);
  const [box, { width, height }] = useBox();
  const scale = Math.max(1, Math.min(Math.max(MIN_SCALE, height / LAYOUT.height), width / LAYOUT.min.width, height / LAYOUT.min.height));
  const size = `${100 / scale}%`;
  return (
    <div ref={box} className={styles.frame}>
      {width > 0 && (
        <div className={styles.scaled} style={{ width: size, height: size, transform: `scale(${scale})` }}>
          <SlideContext value={slide}>
            <Stage panel={hasPanel && <Side isSheet={false} hasEvents={false} canClose={true} />} hasSheet={hasPanel} />
          </SlideContext>
        </div>
      )}
    </div>
  );
}
