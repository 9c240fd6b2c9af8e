/** One tooltip for the page: whatever is pointed at, touched or in focus and has a meaning says it at once, beside itself. */
import { Suspense, useLayoutEffect, useRef } from 'react';
import { type Tip, tipOf } from '#view/tips';
import { magnified } from '../controls/magnified.ts';
import { useSession, useSetup, useText } from '../session-context.tsx';
import { useShownFrame } from '../state/shown-frame.ts';
import { useAsked } from './asked.ts';
import styles from './tips.module.css';

export function Tips() {
  const asked = useAsked();
  // A tip waits for the full catalogue; the stage that contains it must not.
  return <Suspense>{asked !== undefined && <OpenTip key={asked.turn} element={asked.element} />}</Suspense>;
}

/** Milliseconds between two looks at an element that stands still in a paused page. */
const AT_REST = 100;

function OpenTip({ element }: { readonly element: Element }) {
  const box = useRef<HTMLDivElement>(null);
  const tip = useTip(element);
  const session = useSession();
  useLayoutEffect(() => {
    const own = box.current;
    if (own === null) return;
    own.showPopover?.();
    let handle = 0;
    let timer: ReturnType<typeof setTimeout> | undefined;
    // What is in flight moves on.
    const follow = () => {
      own.hidden ||= !element.isConnected;
      const before = own.style.translate;
      place(own, element);
      if (session.store.getState().playing || own.style.translate !== before) handle = requestAnimationFrame(follow);
      else timer = setTimeout(follow, AT_REST);
    };
    follow();
    return () => {
      cancelAnimationFrame(handle);
      clearTimeout(timer);
    };
  }, [element, session]);
  return (
    <div ref={box} className={styles.tip} id="tip" role="tooltip" popover="manual" hidden={tip === undefined}>
      {tip?.title !== undefined && <strong className={styles.title}>{tip.title}</strong>}
      {tip?.text}
    </div>
  );
}

const TEXTS = ['data-tip', 'title', 'data-title'] as const;

function useTip(element: Element): Partial<Tip> | undefined {
  const session = useSession();
  const [frame] = useShownFrame();
  const setup = useSetup();
  const text = useText();
  const mark = element.getAttribute('data-mark');
  if (mark === null) return { text: TEXTS.map((name) => element.getAttribute(name)).find((each) => each !== null) ?? '' };
  const node = element.closest<HTMLElement>('[data-node], [data-of]')?.dataset;
  return tipOf(mark, Number(node?.node ?? node?.of ?? 0), { frame, setup, now: session.now(), text });
}

/** Pixels between the tip and what it explains, and to the edge of the window. */
const GAP = 8;

/** Above what it explains, or below where there is no room: never over it. */
function place(own: HTMLElement, element: Element): void {
  const of = element.getBoundingClientRect();
  const { width, height } = own.getBoundingClientRect();
  const above = of.top - GAP - height;
  const top = above >= GAP ? above : of.bottom + GAP;
  const left = Math.max(GAP, Math.min(innerWidth - width - GAP, of.left + of.width / 2 - width / 2));
  const scale = magnified(own);
  own.style.translate = `${(left / scale).toFixed(1)}px ${(top / scale).toFixed(1)}px`;
}
