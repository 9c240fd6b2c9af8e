/** The gestures that open the Inside view: two clicks or taps on a node, Enter once its details are open, or two fingers that move apart on it. */
import { type RefObject, useEffect } from 'react';
import type { NodeId } from '#raft';
import { useSession } from '../../../session-context.tsx';
import { leaveInside, lookInside, nodeInside } from '../../../state/steps/inside.ts';

/** Milliseconds between two clicks that belong together, and pixels: the first may move the picture, but not the pointer. */
const TWICE = { within: 500, near: 16 };

type StageElement = RefObject<HTMLElement | null>;

export function InsideGestures({ stage }: { readonly stage: StageElement }): null {
  useWaysIn(stage);
  usePinch(stage);
  return null;
}

function useWaysIn(stage: StageElement): void {
  const session = useSession();
  useEffect(() => {
    let last = { at: 0, x: 0, y: 0, node: 0 };
    const click = (event: MouseEvent) => {
      const { timeStamp: at, clientX: x, clientY: y, target } = event;
      const isTwice = at - last.at < TWICE.within && Math.hypot(x - last.x, y - last.y) < TWICE.near;
      if (last.node > 0 && isTwice) {
        event.stopPropagation();
        lookInside(session, last.node);
      }
      last = { at, x, y, node: isTwice ? 0 : nodeAt(stage, target) };
    };
    const press = (event: KeyboardEvent) => {
      const node = nodeAt(stage, event.target);
      if (event.key !== 'Enter' || node === 0 || (event.target as Element).getAttribute('aria-pressed') !== 'true') return;
      event.stopPropagation();
      event.preventDefault();
      lookInside(session, node);
    };
    // Before the page's own, which would select the node once more.
    const early = { capture: true, passive: false };
    addEventListener('click', click, early);
    addEventListener('keydown', press, early);
    return () => {
      removeEventListener('click', click, early);
      removeEventListener('keydown', press, early);
    };
  }, [session, stage]);
}

/** How much farther apart two fingers must be than at first, or nearer. */
const PINCH = 1.35;

/** Two fingers on a node lead into it, and together again out. All others are the browser's, which makes the page larger. */
function usePinch(element: StageElement): void {
  const session = useSession();
  useEffect(() => {
    const stage = element.current;
    let first: { readonly apart: number; readonly node: NodeId } | undefined;
    const pinch = (event: TouchEvent) => {
      const [a, b] = event.touches;
      if (a === undefined || b === undefined || event.touches.length > 2) return;
      const apart = Math.hypot(a.clientX - b.clientX, a.clientY - b.clientY);
      if (event.type === 'touchstart') {
        const under = document.elementFromPoint((a.clientX + b.clientX) / 2, (a.clientY + b.clientY) / 2);
        first = { apart, node: nodeInside(session) === 0 ? nodeAt(element, under) : 0 };
      }
      if (first === undefined) return;
      if (first.node > 0) event.preventDefault();
      const isLarger = (visualViewport?.scale ?? 1) > 1.01;
      if (first.node > 0 && apart > first.apart * PINCH) lookInside(session, first.node);
      else if (nodeInside(session) > 0 && !isLarger && apart * PINCH < first.apart) leaveInside(session);
      else return;
      first = undefined;
    };
    const options = { passive: false };
    stage?.addEventListener('touchstart', pinch, options);
    stage?.addEventListener('touchmove', pinch, options);
    return () => {
      stage?.removeEventListener('touchstart', pinch);
      stage?.removeEventListener('touchmove', pinch);
    };
  }, [session, element]);
}

/** Returns 0 if the target is not a node of this stage. */
function nodeAt(stage: StageElement, target: EventTarget | null): NodeId {
  const mark = target instanceof Element ? target.closest<SVGGElement>('[data-mark="node"][data-node]') : null;
  return stage.current?.contains(mark) ? Number(mark?.dataset.node) : 0;
}
