/** The space-time diagram: a lane for each node, an arrow for each message; it fills whatever box it is given. */

import { type RefObject, useCallback, useEffect, useMemo, useRef } from 'react';
import type { FrameNumber } from '#sim';
import type { Cone, SpaceTimeIndex, SpaceTimePlan } from '#view/space-time';
import { coneOf, laneCentre, laneIndex, laneOf } from '#view/space-time';
import { useBox } from '../controls/use-box.ts';
import { useFrame, useSession, useSessionState, useText } from '../session-context.tsx';
import { runState } from '../state/run-state.ts';
import { Diagram } from './diagram.tsx';
import { EventRows } from './event-rows.tsx';
import { Foot } from './foot.tsx';
import { useOptions } from './options.ts';
import type { Comparison, Pointed } from './pointed.ts';
import styles from './space-time.module.css';
import { Toolbar } from './toolbar.tsx';
import { usePlan } from './use-plan.ts';

const inspected = runState<{ readonly pointed?: Pointed | undefined; readonly compared?: Comparison | undefined }>({});

export function SpaceTime() {
  const session = useSession();
  const { spaceTime } = useText();
  const [panel, panelSize] = useBox<HTMLElement>();
  const [box, size] = useBox();
  const scroller = useRef<HTMLDivElement>(null);
  const options = useOptions();
  const down = options.down ?? panelSize.height >= panelSize.width;
  const plan = usePlan(down, down ? size.width : size.height);
  const { pointed, compared } = inspected.useValue();
  const setPointed = useCallback((next: Pointed | undefined) => inspected.set(session, { pointed: next }), [session]);
  const setCompared = useCallback((next: Comparison | undefined) => inspected.set(session, { compared: next }), [session]);
  useEffect(() => () => setPointed(undefined), [setPointed]);
  const selected = useSelectedEvent(plan.index.last.number);
  useCurrentLaneInView(box, plan);
  const shown = pointed ?? (selected === undefined ? undefined : { from: selected, to: [selected] });
  const cone = useCone(plan.index, shown);
  const choose = (frame: FrameNumber) => setCompared(compared === undefined ? undefined : { ...compared, with: frame });
  return (
    <section ref={panel} className={styles.panel} aria-label={spaceTime.label}>
      <Toolbar plan={plan} scroller={scroller} />
      <div ref={box} className={styles.box}>
        {size.width > 0 &&
          (options.list ? (
            <EventRows plan={plan} />
          ) : (
            <Diagram plan={plan} size={size} scroller={scroller} cone={cone} compared={compared} onPoint={setPointed} onCompare={choose} />
          ))}
      </div>
      <Foot plan={plan} pointed={shown} selected={selected} compared={compared} onCompare={setCompared} cone={cone} />
    </section>
  );
}

/** Made anew when something else is pointed at, or the run has grown. */
function useCone(index: SpaceTimeIndex, shown: Pointed | undefined): Cone | undefined {
  const from = shown?.from;
  const to = shown?.to.join();
  // biome-ignore lint/correctness/useExhaustiveDependencies: from and to say all of what is shown.
  return useMemo(() => (shown === undefined ? undefined : coneOf(index, shown.from, shown.to)), [index, from, to]);
}

function useSelectedEvent(last: FrameNumber): FrameNumber | undefined {
  return useSessionState(({ selection }) => (selection?.type === 'event' && selection.frame <= last ? selection.frame : undefined));
}

/** Where the lanes need more room than the box has, scrolls to the lane of the current event while the run is paused. */
function useCurrentLaneInView(box: RefObject<HTMLDivElement | null>, plan: SpaceTimePlan): void {
  const playing = useSessionState((state) => state.playing);
  const node = laneOf(useFrame());
  const centre = playing || node === 0 ? undefined : laneCentre(plan, laneIndex(plan.choice, node));
  const { down } = plan;
  useEffect(() => {
    const element = box.current;
    if (element === null || centre === undefined) return;
    const [from, room] = down ? [element.scrollLeft, element.clientWidth] : [element.scrollTop, element.clientHeight];
    const to = Math.min(centre - LANE_MARGIN, Math.max(from, centre + LANE_MARGIN - room));
    element.scrollTo(down ? { left: to } : { top: to });
  }, [box, centre, down]);
}

const LANE_MARGIN = 20;
