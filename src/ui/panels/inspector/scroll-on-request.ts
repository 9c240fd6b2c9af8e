import { type RefObject, useEffect, useRef } from 'react';
import { type TabName, useSidePanel } from '../../tabs.ts';

/** Returns a ref for a section of the inspector, which is scrolled into view once each time that `openTab` names it. */
export function useScrollOnRequest<Section extends HTMLElement>(tab: TabName): RefObject<Section | null> {
  const request = useSidePanel((state) => state.request);
  const section = useRef<Section>(null);
  useEffect(() => {
    // Not scrollIntoView, which would also scroll the page around an embed.
    const box = section.current?.offsetParent;
    if (request?.tab !== tab || !box || shown.get(request) === box) return;
    shown.set(request, box);
    box.scrollTop = section.current?.offsetTop ?? 0;
  }, [request, tab]);
  return section;
}

/** The box that each request has scrolled. The panel gets a new box when the window becomes narrow or wide. */
const shown = new WeakMap<object, Element>();
