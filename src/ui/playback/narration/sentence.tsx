/** A sentence in which pointing at a node or an entry highlights it on the stage and in the logs. */

import { type ReactNode, useEffect } from 'react';
import type { Sentence as SentenceValue } from '#view/text';
import { useSession } from '../../session-context.tsx';
import { pointedMention } from '../../state/steps/highlight.ts';
import styles from './story.module.css';

export function Sentence({ children: sentence }: { readonly children: SentenceValue }): ReactNode {
  const session = useSession();
  // biome-ignore lint/correctness/useExhaustiveDependencies: words that are replaced get no pointerleave event.
  useEffect(
    () => () => {
      if (pointedMention.get(session).mention !== undefined) pointedMention.set(session, { mention: undefined });
    },
    [session, sentence.text],
  );
  return sentence.parts.map(({ text, reference: mention }, position) =>
    mention === undefined ? (
      text
    ) : (
      <span
        // biome-ignore lint/suspicious/noArrayIndexKey: a sentence can name the same node twice.
        key={position}
        className={styles.mention}
        data-mention={mention.type}
        onPointerEnter={() => pointedMention.set(session, { mention })}
        onPointerLeave={() => pointedMention.set(session, { mention: undefined })}
      >
        {text}
      </span>
    ),
  );
}
