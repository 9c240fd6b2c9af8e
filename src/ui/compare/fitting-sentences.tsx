/** A text of which only the whole sentences are shown that fit into its parent's height. */
import { type ReactNode, useLayoutEffect, useRef } from 'react';
import type { Sentence as Text } from '#view/text';
import { Sentence } from '../playback/narration/sentence.tsx';

const AFTER_SENTENCE = /(?<=[.!?] |[。！？])/;

function sentencesOf({ parts }: Text): readonly Text[] {
  const sentences: Text['parts'][number][][] = [[]];
  for (const part of parts) {
    // The added letter makes a sentence that ends with its part split too.
    const pieces = part.reference === undefined ? `${part.text}x`.split(AFTER_SENTENCE) : [`${part.text}x`];
    for (const [position, piece] of pieces.entries()) {
      if (position > 0) sentences.push([]);
      sentences.at(-1)?.push({ ...part, text: position === pieces.length - 1 ? piece.slice(0, -1) : piece });
    }
  }
  return sentences.map((own) => ({ text: own.map(({ text }) => text).join(''), parts: own }));
}

export function FittingSentences({ children: text }: { readonly children: Text | undefined }): ReactNode {
  const paragraph = useRef<HTMLParagraphElement>(null);
  // The headline above the text changes its room too, so every render measures again.
  useLayoutEffect(() => {
    const box = paragraph.current?.parentElement;
    if (!box) return;
    const fit = (): void => {
      const sentences = [...(paragraph.current?.querySelectorAll<HTMLElement>(':scope > span') ?? [])];
      for (const sentence of sentences) sentence.hidden = false;
      for (const sentence of sentences.toReversed()) sentence.hidden = box.scrollHeight > box.clientHeight;
    };
    // An observer also reports the first size, before the browser paints.
    const observer = new ResizeObserver(fit);
    observer.observe(box, { box: 'border-box' });
    return () => observer.disconnect();
  });
  return (
    <p ref={paragraph}>
      {text &&
        sentencesOf(text).map((sentence, position) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a sentence is its position.
          <span key={position}>
            <Sentence>{sentence}</Sentence>
          </span>
        ))}
    </p>
  );
}
