/** The cluster as a picture: a ring of nodes, links between them, messages on the links. */

import { Suspense, useCallback, useEffect, useMemo, useRef } from 'react';
import type { NodeId } from '#raft';
import type { Flight, Frame } from '#sim';
import { configurationOf, partitionGroups } from '#view/network';
import type { StageLayout } from '#view/stage';
import { CANVAS_ABOVE, FOCUS_ABOVE, flightsOf, partitionWalls } from '#view/stage';
import { magnified } from '../controls/magnified.ts';
import { useBox } from '../controls/use-box.ts';
import { later } from '../later.ts';
import { useSession, useSessionState, useText } from '../session-context.tsx';
import { useTold } from '../told-frame.ts';
import styles from './cluster-view.module.css';
import { Motion, MotionContext } from './motion.ts';
import { useDrawing } from './network/lasso.ts';
import { LinkLayer } from './network/link-layer.tsx';
import { Nodes } from './node/nodes.tsx';
import { VoteLines } from './vote-lines.tsx';
import { useChosen } from './zoom/focus.ts';
import { useFocus, useStageLayout } from './zoom/use-layout.ts';

// The first picture has none; they are fetched as soon as it is drawn.
const Flights = later(async () => (await import('../soon.ts')).Flights);
// Only large clusters, and those with a partition, need them.
const FlightCanvas = later(async () => (await import('./flight/flight-canvas.tsx')).FlightCanvas);
const GroupLayer = later(async () => (await import('./network/group-layer.tsx')).GroupLayer, 'nowhere');
const GroupBadges = later(async () => (await import('./network/group-layer.tsx')).GroupBadges, 'nowhere');
const FocusBar = later(async () => (await import('./zoom/focus-bar.tsx')).FocusBar);
const ManyLayer = later(async () => (await import('./many-layer.tsx')).ManyLayer, 'nowhere');
const DrawingMark = later(async () => (await import('../soon.ts')).DrawingMark, 'nowhere');
const StageMenus = later(async () => (await import('../soon.ts')).StageMenus, 'nowhere');
const Above = later(async () => (await import('../soon.ts')).Above, 'nowhere');
const SectorWords = later(async () => (await import('./many-layer.tsx')).SectorWords, 'nowhere');

/** `isInset`: another view fills the stage, and the ring is drawn small, without words or zoom. */
export function ClusterView({ isInset = false }: { readonly isInset?: boolean }) {
  const session = useSession();
  const { screen } = useText();
  // The static picture of the first visit lies where the ring will be, so its size lets the ring be drawn at once.
  const [box, size] = useBox<HTMLElement>(document.getElementById('first-picture'));
  const motion = useMemo(() => new Motion(session), [session]);
  useEffect(() => motion.start(), [motion]);
  const [frame] = useTold();
  const layout = useStageLayout(frame, size, isInset);
  return (
    <section ref={box} className={styles.cluster} aria-label={screen.stage.label} data-inset={isInset}>
      <MotionContext.Provider value={motion}>{size.width > 0 && <Picture layout={layout} />}</MotionContext.Provider>
      {!isInset && frame.nodes.length > FOCUS_ABOVE && (
        <Suspense>
          <FocusBar frame={frame} />
        </Suspense>
      )}
      <StageMenus />
      <Suspense>
        <Above box={box} layout={layout} />
      </Suspense>
    </section>
  );
}

function Picture({ layout }: { readonly layout: StageLayout }) {
  const session = useSession();
  const { screen } = useText();
  const [frame, previous] = useTold();
  const selection = useSessionState((state) => state.selection);
  const dots = useRef<ReadonlyMap<number, { readonly x: number; readonly y: number }>>(new Map());
  const selectLink = useCallback((from: NodeId, to: NodeId) => session.select({ type: 'link', from, to }), [session]);
  const selectMessage = useCallback(
    (message: number) => {
      session.pause();
      session.select({ type: 'message', message });
    },
    [session],
  );
  const playing = useSessionState((state) => state.playing);
  const drawing = useDrawing(layout, frame, () => session.select(null));
  const { groups, walls } = usePartition(frame, layout);
  const crowd = layout.level === 'arc' || layout.level === 'field';
  const flights = useFlightsDrawn(frame, layout);
  const many = crowd || flights.length > CANVAS_ABOVE;
  const hub = useFocus(frame)[0] ?? 0;
  const chosenLink = selection?.type === 'link' ? selection : undefined;
  const { width, height } = layout;
  return (
    <>
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset cannot hold a picture. */}
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: F walks through the messages on the canvas. */}
      <svg
        className={styles.picture}
        width={width}
        height={height}
        role="group"
        aria-label={screen.stage.hint}
        data-playing={playing}
        onClick={(event) => {
          if (!many) return;
          const { left, top } = event.currentTarget.getBoundingClientRect();
          const scale = magnified(event.currentTarget);
          const near = nearest(dots.current, (event.clientX - left) / scale, (event.clientY - top) / scale);
          if (near !== undefined) selectMessage(near);
        }}
      >
        <Hatch />
        <rect className={styles.ground} width={width} height={height} {...drawing.handlers} />
        {crowd ? (
          <Suspense>
            <ManyLayer frame={frame} layout={layout} hub={hub} selected={chosenLink} onSelect={selectLink} />
          </Suspense>
        ) : (
          <>
            {groups.length > 1 && (
              <Suspense>
                <GroupLayer groups={groups} walls={walls} layout={layout} />
              </Suspense>
            )}
            <LinkLayer
              count={frame.nodes.length}
              links={frame.links}
              walls={walls}
              layout={layout}
              selected={chosenLink}
              onSelect={selectLink}
            />
          </>
        )}
        <VoteLines frame={frame} layout={layout} />
        <Nodes frame={frame} previous={previous} layout={layout} inside={drawing.inside} />
        {!many && (
          <Suspense>
            <Flights frame={frame} walls={walls} layout={layout} onSelect={selectMessage} />
          </Suspense>
        )}
        {crowd && !layout.isInset && (
          <Suspense>
            <SectorWords layout={layout} />
          </Suspense>
        )}
        {groups.length > 1 && !layout.isInset && (
          <Suspense>
            <GroupBadges groups={groups} walls={walls} layout={layout} />
          </Suspense>
        )}
        <Suspense>
          <DrawingMark drawing={drawing} layout={layout} />
        </Suspense>
      </svg>
      {many && (
        <Suspense>
          <FlightCanvas flights={flights} walls={walls} layout={layout} found={dots} />
        </Suspense>
      )}
    </>
  );
}

/** All messages; in a field only those of the chosen nodes, since its bundles tell of the others. */
function useFlightsDrawn(frame: Frame, layout: StageLayout): readonly Flight[] {
  const chosen = useChosen();
  const selection = useSessionState((state) => state.selection);
  return useMemo(() => {
    if (layout.level !== 'field') return frame.flights;
    const nodes = selection?.type === 'node' ? [selection.node, ...chosen] : chosen;
    return flightsOf(frame.flights, nodes, selection?.type === 'message' ? selection.message : 0);
  }, [frame.flights, layout.level, chosen, selection]);
}

function usePartition(frame: Frame, layout: StageLayout) {
  const { nodes, links } = frame;
  const running = nodes.map((node) => `${node.health} ${node.paused}`).join();
  // biome-ignore lint/correctness/useExhaustiveDependencies: nodes count by whether they run and by the configuration alone.
  const groups = useMemo(() => partitionGroups(frame), [links, running, configurationOf(frame)]);
  const walls = useMemo(() => {
    const sides = groups.map((group) => group.nodes);
    return layout.walls ?? partitionWalls(layout, sides);
  }, [layout, groups]);
  return { groups, walls };
}

function Hatch() {
  return (
    <defs>
      <pattern id="hatch" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <rect className={styles.hatchGround} width="7" height="7" />
        <path className={styles.hatchLine} d="M0 0v7" />
      </pattern>
    </defs>
  );
}

/** How near (pixels) a click must be to a dot. */
const NEAR = 14;

function nearest(places: ReadonlyMap<number, { readonly x: number; readonly y: number }>, x: number, y: number): number | undefined {
  let best: number | undefined;
  let distance = NEAR;
  for (const [id, place] of places) {
    const here = Math.hypot(place.x - x, place.y - y);
    if (here < distance) {
      distance = here;
      best = id;
    }
  }
  return best;
}
