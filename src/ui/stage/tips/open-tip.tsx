/** The tooltip of one element, which follows it. */
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { type Tip, tipOf } from '#view/tips';
import { useAnchored } from '../../controls/anchored.ts';
import { useSession, useSessionState, useSetup, useText } from '../../session-context.tsx';
import { useShownFrame } from '../../state/steps/shown-frame.ts';
import { useMarks } from '../../state/steps/step.ts';
import styles from './tips.module.css';

/** Milliseconds between two checks of whether the element is still in the page. */
const CHECK_EVERY = 100;

export function OpenTip({ element }: { readonly element: Element }): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  const tip = useTip(element);
  const [isGone, setGone] = useState(false);
  // A message moves during playback, and glides to its place after a step.
  const isPlaying = useSessionState(({ playing }) => playing);
  const { mode } = useText().views;
  // The cross that drops a waiting message is above it.
  const isOffered = element.getAttribute('data-status') === 'offered';
  // Following an anchor forces a layout in every frame, and controls stay in place.
  const mayMove = isPlaying && element.closest('button') === null;
  useAnchored(box, () => element, isOffered ? 'bottom' : 'top', mayMove || element.hasAttribute('data-message'));
  useEffect(() => {
    const timer = setInterval(() => setGone(!element.isConnected), CHECK_EVERY);
    return () => clearInterval(timer);
  }, [element]);
  return (
    <div ref={box} className={styles.tip} id="tip" role="tooltip" popover="manual" hidden={tip === undefined || isGone}>
      {tip?.title !== undefined && <strong className={styles.title}>{tip.title}</strong>}
      {isOffered ? mode.clickToDeliver : tip?.text}
    </div>
  );
}

const TEXTS = ['data-tip', 'title', 'data-title'] as const;

function useTip(element: Element): Partial<Tip> | undefined {
  const session = useSession();
  const [frame] = useShownFrame();
  const setup = useSetup();
  const text = useText();
  const marks = useMarks();
  const mark = element.getAttribute('data-mark');
  if (mark === null) return { text: TEXTS.map((name) => element.getAttribute(name)).find((each) => each !== null) ?? '' };
  const node = element.closest<HTMLElement>('[data-node], [data-of]')?.dataset;
  return tipOf(mark, Number(node?.node ?? node?.of ?? 0), {
    frame,
    setup,
    now: session.now(),
    text,
    marks,
    isFocused: element.matches(':focus-visible'),
  });
}
