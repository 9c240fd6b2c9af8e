/** One node as large as the stage: its parts, its three logs, and what moves between them in the small step shown. */

import { useEffect, useMemo, useRef } from 'react';
import { isEmbedded } from '#page/address.ts';
import { leaderOf, nodeOf } from '#sim';
import { Button } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { useBox } from '#ui/controls/use-box.ts';
import { useWords } from '#ui/feature-text.ts';
import { leaveInside, useInside, useLed } from '#ui/kit/ring.ts';
import { giveCommand } from '#ui/kit/run.ts';
import { useSession, useSessionState } from '#ui/session-context.tsx';
import { openTab } from '#ui/tabs.ts';
import { roleOf } from '#view/frame';
import { INSIDE_NODE } from '../about.ts';
import { INSIDE_WORDS } from '../text/index.ts';
import { type InsideScene, insideScene, MIN_HEIGHT } from '../view/index.ts';
import { Holds } from './holds.tsx';
import styles from './inside.module.css';
import { Logs } from './logs.tsx';
import { Peers } from './peers.tsx';
import { usePlay, useShown, useTypedAt, useWalk, useWay } from './place.ts';
import { Stations } from './stations.tsx';
import { Substeps } from './substeps.tsx';
import { Ways } from './ways.tsx';

/** Pixels of the wheel that lead out. */
const OUT = 100;

export function Inside() {
  const session = useSession();
  const node = useInside();
  const { inside: words, screen } = useWords(INSIDE_WORDS);
  const root = useRef<HTMLElement>(null);
  const [box, { width, height }] = useBox();
  const size = useMemo(() => ({ width, height: Math.max(MIN_HEIGHT, height) }), [width, height]);
  const shown = useShown(node);
  const way = useWay(shown);
  const walk = useWalk(shown, way);
  const isShort = usePlay(shown);
  const { frame, previous, steps, written } = shown;
  const at = isShort ? Math.max(0, steps.length - 1) : shown.at;
  const scene = useMemo(
    () => (size.width === 0 ? undefined : insideScene({ frame, previous, node, steps, at, written, size })),
    [frame, previous, node, steps, at, written, size],
  );
  const now = nodeOf(frame.nodes, node);
  useEffect(() => {
    if (now === undefined) leaveInside(session);
  }, [session, now]);
  const isLed = useLed() !== undefined;
  useEffect(() => {
    // The ring is hidden now, so a node that was opened by keyboard loses the focus.
    const hasLostFocus = document.activeElement === document.body && navigator.userActivation?.isActive;
    if (hasLostFocus || document.activeElement?.closest('[data-part="ring"]')) root.current?.focus({ preventScroll: true });
  }, []);
  const roomy = scene?.places.roomy ?? true;
  useWheelOut(box);
  const role = screen.role[now === undefined ? 'off' : roleOf(now)];
  return (
    <section ref={root} className={styles.inside} aria-label={words.label(node, role, now?.term ?? 0)} tabIndex={-1} data-roomy={roomy}>
      <div ref={box} className={styles.scroller}>
        {scene !== undefined && (
          <div className={styles.canvas} style={{ height: size.height }}>
            <Picture scene={scene} turn={`${frame.number} ${at}`} node={node} />
            {roomy && <Client scene={scene} node={node} />}
            <Buttons hasWords={roomy} />
            <Holds scene={scene} />
          </div>
        )}
      </div>
      {!isLed && <Substeps shown={{ ...shown, at }} way={way} walk={walk} />}
    </section>
  );
}

/** Opens the Source panel, and leaves the node. */
function Buttons({ hasWords }: { readonly hasWords: boolean }) {
  const session = useSession();
  const { inside: words } = useWords(INSIDE_WORDS);
  return (
    <div className={styles.buttons} data-needs-page="">
      <Button
        data-low=""
        data-tool={INSIDE_NODE.id}
        title={words.source.title}
        aria-label={words.source.choose}
        onClick={() => openTab(INSIDE_NODE.id)}
      >
        {hasWords ? words.source.choose : <Icon path={INSIDE_NODE.icon} />}
      </Button>
      <Button data-low="" title={words.outHint} aria-label={words.out} onClick={() => leaveInside(session)}>
        {hasWords ? words.out : <Icon name="close" />}
      </Button>
    </div>
  );
}

/** The wheel zooms out of a node that the user has opened. In a scenario's own view and in an embed, it scrolls as usual. */
function useWheelOut(box: React.RefObject<HTMLElement | null>): void {
  const session = useSession();
  useEffect(() => {
    const element = box.current;
    if (element === null || isEmbedded()) return;
    let turned = 0;
    const wheel = (event: WheelEvent) => {
      if (session.store.getState().view === null || element.clientHeight < MIN_HEIGHT) return;
      event.preventDefault();
      event.stopPropagation();
      turned = event.deltaY > 0 ? turned + event.deltaY : 0;
      if (turned >= OUT) leaveInside(session);
    };
    element.addEventListener('wheel', wheel, { passive: false });
    return () => element.removeEventListener('wheel', wheel);
  }, [session, box]);
}

interface PictureProps {
  readonly scene: InsideScene;
  /** Changes with every step. */
  readonly turn: string;
  readonly node: number;
}

function Picture({ scene, turn, node }: PictureProps) {
  const session = useSession();
  const { places, inner, isUp } = scene;
  const { x, y, width, height } = places.frame;
  const role = useSessionState((state) => {
    const view = nodeOf(session.frame(state.cursor).nodes, node);
    return view === undefined ? 'off' : roleOf(isUp ? { ...view, health: 'up', state: inner.state } : view);
  });
  const { inside: words, screen } = useWords(INSIDE_WORDS);
  // On a small stage the core's box has no room for the vote.
  const vote = places.roomy || inner.vote === 0 ? [] : [words.votedFor(inner.vote)];
  const title = [words.tab(node, screen.role[role], inner.term), ...vote].join(' · ');
  const wide = 22 + [...title].reduce((sum, character) => sum + (character > '\u2e7f' ? 13 : 7.4), 0);
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset cannot hold a picture.
    <svg className={styles.picture} width="100%" height="100%" role="group" aria-label={title} data-role={role}>
      <defs>
        <pattern id="inside-lost" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
          <path className={styles.hatch} d="M0 0v6" />
        </pattern>
        <marker
          id="inside-end"
          viewBox="0 0 10 10"
          refX="8.500"
          refY="5"
          markerUnits="userSpaceOnUse"
          markerWidth={places.roomy ? 16 : 9}
          markerHeight={places.roomy ? 16 : 11}
          orient="auto-start-reverse"
        >
          <path className={styles.head} d="M0 0 10 5 0 10Z" />
        </marker>
      </defs>
      <rect className={styles.frame} x={x} y={y} width={width} height={height} rx="16" />
      {role === 'leader' && <rect className={styles.innerFrame} x={x + 5} y={y + 5} width={width - 10} height={height - 10} rx="12" />}
      <g transform={`translate(${x + 16} ${y - 12})`}>
        <rect className={styles.tab} data-inside-node={node} width={wide} height="25" rx="6" />
        <text className={styles.tabText} x={wide / 2} y="17">
          {title}
        </text>
      </g>
      <Ways scene={scene} turn={turn} />
      <Stations scene={scene} />
      <Logs scene={scene} />
      <Peers scene={scene} turn={turn} />
    </svg>
  );
}

/** At the left edge: who asks this node, and waits. */
function Client({ scene, node }: { readonly scene: InsideScene; readonly node: number }) {
  const session = useSession();
  const { inside: words } = useWords(INSIDE_WORDS);
  const { client } = scene.places;
  const waiting = useSessionState((state) => {
    const frame = session.frame(state.cursor);
    const call = frame.calls.findLast((each) => each.node === node && (each.status === 'pending' || each.call === scene.step?.call));
    return (
      call &&
      (call.op.type === 'get'
        ? `get ${call.op.key}`
        : call.op.type === 'delete'
          ? `del ${call.op.key}`
          : `${call.op.key} = ${call.op.value}`)
    );
  });
  const mayWrite = useSessionState(({ status, access }) => status !== 'opening' && access === 'write');
  const typed = useTypedAt(node);
  const waits = waiting ?? typed;
  const write = () => {
    const frame = session.frame(session.store.getState().cursor);
    const count = session.scenario().acts.filter(({ command }) => command.type === 'request').length;
    void giveCommand(session, {
      type: 'request',
      node: node || (leaderOf(frame)?.id ?? 1),
      op: { type: 'put', key: 'x', value: `${count + 1}` },
    });
  };
  return (
    <div className={styles.client} style={{ left: client.x, top: client.y - 20, width: client.width }}>
      <span>{words.client}</span>
      {waits === undefined ? (
        <button type="button" data-moves-run="" title={words.writeHint} disabled={!mayWrite} onClick={write}>
          {words.write}
        </button>
      ) : (
        <>
          <b style={{ height: client.height }} title={waits}>
            {waits}
          </b>
          <span>{words.waits}</span>
        </>
      )}
    </div>
  );
}
