/** Speaks the text of a slide as it is rendered, including a question's choices and its answer. */

import type { RefObject } from 'react';
import { type ReactNode, useEffect, useState } from 'react';
import { Announcer } from '../../controls/notices/announcer.tsx';

/** Reads the element that has `data-spoken`: `parent`, or one inside it. `slide` changes when that element may have been replaced. */
export function SlideAnnouncer({ parent, slide }: { readonly parent: RefObject<HTMLElement | null>; readonly slide: string }): ReactNode {
  const [text, setText] = useState('');
  // biome-ignore lint/correctness/useExhaustiveDependencies: another slide has another element.
  useEffect(() => {
    const element = parent.current?.closest<HTMLElement>('[data-spoken]') ?? parent.current?.querySelector<HTMLElement>('[data-spoken]');
    // The narration between two stops has a live region of its own.
    const read = (): void => setText(element?.dataset.narrates === 'true' ? '' : (element?.innerText ?? ''));
    const observer = new MutationObserver(read);
    if (element) observer.observe(element, { childList: true, characterData: true, subtree: true });
    read();
    return () => observer.disconnect();
  }, [parent, slide]);
  return <Announcer text={text} step={0} />;
}
