/** One node as large as the stage: its parts, its three logs, and what moves between them in the substep shown. */

import { type ReactNode, useEffect, useRef } from 'react';
import { isEmbedded } from '#page/address.ts';
import { nodeOf } from '#sim';
import { Button } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { useBox } from '#ui/controls/use-box.ts';
import { useWords } from '#ui/feature-text.ts';
import { leaveInside, termStyle, useInside, useIsWatched, useLed } from '#ui/kit/ring.ts';
import { useDescribeView } from '#ui/kit/run.ts';
import { useSession, useSessionState, useSetup } from '#ui/session-context.tsx';
import { openTab } from '#ui/tabs.ts';
import { type Role, roleOf, roleWord, shownRole } from '#view/frame';
import { INSIDE_NODE } from '../about.ts';
import { INSIDE_WORDS } from '../text/index.ts';
import { type Contents, contentsOf, describeInside, type InsideScene, insideScene, labelWidth, minHeight } from '../view/index.ts';
import { Arrows } from './arrows.tsx';
import styles from './inside.module.css';
import { Logs } from './logs.tsx';
import { Peers } from './peers.tsx';
import { usePlay, useShown, useTypedAt, useWalk, useWritePath } from './place.ts';
import { Stations } from './stations.tsx';
import { Substeps } from './substeps.tsx';
import { TallyBadge } from './tally-badge.tsx';

/** Pixels of the wheel that lead out. */
const OUT = 100;

/** The narrowest picture that can be laid out. In less room, as beside a panel, it is cut off. */
const MIN_WIDTH = 280;

/** The width from which the buttons have words. */
const WITH_WORDS = 720;

/** The pixels above the letters on the node's tab. */
const TAB_TOP = 6;

const ARROWHEADS = { quiet: 'var(--line-strong)', lit: 'var(--subject)', fsync: 'var(--ink-muted)' };

export function Inside() {
  const session = useSession();
  const node = useInside();
  const setup = useSetup();
  const text = useWords(INSIDE_WORDS);
  const { inside: words, screen } = text;
  const root = useRef<HTMLElement>(null);
  const [box, { width, height }] = useBox();
  const size = { width: Math.max(MIN_WIDTH, width), height: Math.max(minHeight(width), height) };
  const shown = useShown(node);
  const position = useWritePath(shown);
  const walk = useWalk(shown, position);
  const isShort = usePlay(shown);
  const { frame, steps } = shown;
  const at = isShort ? Math.max(0, steps.length - 1) : shown.at;
  const now = nodeOf(frame.nodes, node);
  const typed = useTypedAt(node, at < steps.length - 1) ?? '';
  const held = now && contentsOf({ ...shown, at }, setup, text);
  const contents = held && { ...held, request: held.request || typed };
  const scene =
    contents && width > 0
      ? insideScene({ ...shown, at, size, snapshot: contents.snapshot, oneConnection: setup.oneConnection })
      : undefined;
  const description = scene && contents && describeInside(scene, contents, text);
  useDescribeView(description);
  const hidesTab = useReveal(box, scene, height) > TAB_TOP;
  const name = hidesTab && scene && <NodeName scene={scene} node={node} />;
  useEffect(() => {
    if (now === undefined) leaveInside(session);
  }, [session, now]);
  const isLed = useLed() !== undefined;
  const isWatched = useIsWatched();
  useEffect(() => {
    // The ring is hidden now, so a node that was opened by keyboard loses the focus.
    const hasLostFocus = document.activeElement === document.body && navigator.userActivation?.isActive;
    if (hasLostFocus || document.activeElement?.closest('[data-part="ring"]')) root.current?.focus({ preventScroll: true });
  }, []);
  const roomy = scene?.places.roomy ?? true;
  useWheelOut(box);
  const role = roleWord({ screen }, setup, now, now === undefined ? 'off' : shownRole(now, undefined));
  return (
    <section
      ref={root}
      className={styles.inside}
      aria-label={words.label(node, role, now?.term ?? 0)}
      tabIndex={-1}
      data-roomy={roomy}
      aria-busy={shown.reading === undefined}
    >
      <div ref={box} className={styles.scroller}>
        {scene !== undefined && contents !== undefined && (
          <div className={styles.canvas} style={{ height: size.height, minWidth: MIN_WIDTH }}>
            <Picture scene={scene} contents={contents} turn={`${frame.number} ${at}`} node={node} />
            <Buttons hasWords={width >= WITH_WORDS} />
            <ul className="hidden-text">
              {description?.lines.map((line) => (
                <li key={line}>{line}</li>
              ))}
            </ul>
          </div>
        )}
      </div>
      {isLed || isWatched ? name : <Substeps shown={{ ...shown, at }} position={position} walk={walk} heading={name} />}
    </section>
  );
}

/** On a stage that is too low for the picture, scrolls to the parts that the substep uses. Returns the pixels scrolled. */
function useReveal(box: React.RefObject<HTMLElement | null>, scene: InsideScene | undefined, height: number): number {
  const top = scene && scrollToShow(scene, height);
  useEffect(() => {
    if (top !== undefined) box.current?.scrollTo({ top });
  }, [box, top]);
  return top ?? 0;
}

/** Returns the scroll position that shows the lowest lit part. If not all fit, the part at which the substep ends stays in view. */
function scrollToShow({ lit, places }: InsideScene, height: number): number | undefined {
  const parts = lit.flatMap((station) => places.stations[station] ?? []);
  const last = parts.at(-1);
  if (last === undefined) return undefined;
  const positionFor = (part: typeof last): number => part.y + part.height + 6 - height;
  const lowest = Math.max(...parts.map(positionFor));
  return Math.max(0, positionFor(last), Math.min(lowest, last.y));
}

/** Names the node under the picture, while its tab is scrolled out of sight. */
function NodeName({ scene, node }: Pick<PictureProps, 'scene' | 'node'>): ReactNode {
  return (
    <p className={styles.name} data-inside-node={node}>
      {useTab(scene, node).title}
    </p>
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
      if (session.store.getState().view === null || element.clientHeight < minHeight(element.clientWidth)) return;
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
  readonly contents: Contents;
  /** Changes with every step. */
  readonly turn: string;
  readonly node: number;
}

/** Returns the node's role at the substep, and the text of its tab. */
function useTab({ internals, isUp }: InsideScene, node: number): { readonly role: Role; readonly title: string } {
  const session = useSession();
  const role = useSessionState((state) => {
    const view = nodeOf(session.frame(state.cursor).nodes, node);
    if (view === undefined) return 'off';
    return isUp ? roleOf({ ...view, health: 'up', state: internals.state }) : shownRole(view, undefined);
  });
  const { inside: words, screen } = useWords(INSIDE_WORDS);
  const setup = useSetup();
  const word = useSessionState(({ cursor }) => roleWord({ screen }, setup, nodeOf(session.frame(cursor).nodes, node), role));
  return { role, title: words.tab(node, word, internals.term) };
}

function Picture({ scene, contents, turn, node }: PictureProps) {
  const { places, internals, isUp } = scene;
  const { x, y, width, height } = places.frame;
  const { role, title } = useTab(scene, node);
  const wide = 28 + labelWidth(title, places.fontSize);
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset cannot hold a picture.
    <svg
      className={styles.picture}
      style={termStyle(internals.term)}
      width="100%"
      height="100%"
      role="group"
      aria-label={title}
      data-role={role}
    >
      <defs>
        <pattern id="inside-lost" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
          <path className={styles.hatch} d="M0 0v6" />
        </pattern>
        {Object.entries(ARROWHEADS).map(([name, fill]) => (
          <marker
            key={name}
            id={`inside-${name}`}
            viewBox="0 0 10 10"
            refX="8.500"
            refY="5"
            markerUnits="userSpaceOnUse"
            markerWidth={places.roomy ? 12 : 9}
            markerHeight={places.roomy ? 12 : 9}
            orient="auto"
          >
            <path style={{ fill }} d="M0 0 10 5 0 10Z" />
          </marker>
        ))}
      </defs>
      <rect className={styles.frame} x={x} y={y} width={width} height={height} rx="16" />
      <g transform={`translate(${x + 16} ${y - 12})`}>
        <rect className={styles.tab} data-inside-node={node} width={wide} height="24" rx="12" />
        <text className={styles.tabText} x={wide / 2} y="17">
          {title}
        </text>
      </g>
      {isUp && <TallyBadge scene={scene} node={node} x={x + wide + 22} />}
      <Stations scene={scene} contents={contents} />
      <Logs scene={scene} />
      <Arrows scene={scene} contents={contents} />
      <Peers scene={scene} turn={turn} />
    </svg>
  );
}
