/** Tracks the visible part of the log grid, and keeps it at the end of the logs until the user scrolls away. */
import { type RefObject, type UIEvent, useEffect, useRef, useState } from 'react';

interface Viewport {
  readonly left: number;
  readonly width: number;
  readonly height: number;
}

/** Scrolling to within this many pixels of the end resumes following. */
const NEAR_END = 16;

const measure =
  ({ scrollLeft: left, clientWidth: width, offsetHeight: height }: HTMLElement) =>
  (old: Viewport): Viewport =>
    old.left === left && old.width === width && old.height === height ? old : { left, width, height };

interface Follow {
  /** The element that scrolls. Its first child is as wide as the logs. */
  readonly box: RefObject<HTMLDivElement | null>;
  readonly view: Viewport;
  readonly following: boolean;
  readonly follow: () => void;
  readonly onScroll: (event: UIEvent<HTMLElement>) => void;
}

export function useFollow(): Follow {
  const box = useRef<HTMLDivElement>(null);
  const [view, setView] = useState<Viewport>({ left: 0, width: 400, height: 260 });
  const [following, setFollowing] = useState(true);
  const end = useRef(0);
  useEffect(() => {
    const element = box.current;
    if (element === null) return;
    // The observer runs after layout. Reading the sizes any earlier would force a second layout.
    const observer = new ResizeObserver(() => {
      if (following) {
        element.scrollLeft = element.scrollWidth;
        end.current = element.scrollLeft;
      }
      setView(measure(element));
    });
    for (const each of [element, ...element.children]) observer.observe(each);
    return () => observer.disconnect();
  }, [following]);
  const onScroll = ({ currentTarget }: UIEvent<HTMLElement>) => {
    const { scrollLeft, clientWidth, scrollWidth } = currentTarget;
    // Logs that grew in the meantime do not stop following; only scrolling back does.
    if (scrollLeft + clientWidth >= scrollWidth - NEAR_END) setFollowing(true);
    else if (scrollLeft < end.current) setFollowing(false);
    setView(measure(currentTarget));
  };
  return { box, view, following, follow: () => setFollowing(true), onScroll };
}
