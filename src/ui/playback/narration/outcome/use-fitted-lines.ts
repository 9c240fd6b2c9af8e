/** Hides the least important lines of an outcome until the rest fit. */
import { type RefObject, useLayoutEffect, useRef, useState } from 'react';
import type { OutcomeLine } from '#view/step';

/** Returns the ref for the list, and the number of its hidden lines. One line always stays. */
export function useFittedLines(lines: readonly Pick<OutcomeLine, 'text'>[]): readonly [RefObject<HTMLUListElement | null>, number] {
  const ref = useRef<HTMLUListElement>(null);
  const [hidden, setHidden] = useState(0);
  const content = lines.map(({ text }) => text.text).join();
  // biome-ignore lint/correctness/useExhaustiveDependencies: other texts need another fit.
  useLayoutEffect(() => {
    const list = ref.current;
    if (list === null) return undefined;
    const fit = (): void => setHidden(hideOverflow(list));
    const observer = new ResizeObserver(fit);
    fit();
    observer.observe(list);
    return () => observer.disconnect();
  }, [content]);
  return [ref, hidden];
}

/** Shows the lines by priority, and leaves out each one that would overflow. Returns how many are left out. */
function hideOverflow(list: HTMLUListElement): number {
  const items = [...list.querySelectorAll('li')].sort((a, b) => Number(a.dataset.priority) - Number(b.dataset.priority));
  const overflows = (): boolean => list.scrollWidth > list.clientWidth + 1 || list.scrollHeight > list.clientHeight + 1;
  for (const item of items) item.hidden = false;
  if (!overflows()) return 0;
  const optional = items.slice(1);
  for (const item of optional) item.hidden = true;
  for (const item of optional) {
    item.hidden = false;
    item.hidden = overflows();
  }
  return optional.filter(({ hidden }) => hidden).length;
}
