/** A slide of text in the handout, with its pictures. */

import { type ReactNode, useEffect } from 'react';
import { usePrintedPage } from '#ui/kit/links.ts';
import { isProofId, ProofOnPaper, RunPicture, SlideText, takePictures, useAreDrawnForPaper } from '#ui/kit/slides.ts';
import paper from './handout.module.css';

interface HandoutSlideProps {
  readonly text: string;
  readonly position: number;
  readonly onDone: (position: number) => void;
}

export function HandoutSlide({ text: whole, position, onDone }: HandoutSlideProps): ReactNode {
  const page = usePrintedPage();
  const { text, pictures: placed } = takePictures(whole);
  const proofs = placed.filter(({ name }) => isProofId(name));
  const pictures = placed.filter(({ name }) => !isProofId(name));
  const isDone = useAreDrawnForPaper(pictures.map(({ name }) => name));
  useEffect(() => {
    if (isDone) onDone(position);
  }, [isDone, onDone, position]);
  return (
    <div className={paper.slide} data-pictures={pictures.length}>
      <SlideText text={text} page={page} />
      {proofs.map((proof) => (
        <ProofOnPaper key={proof.name} {...proof} />
      ))}
      {pictures.map((picture, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a text can place a picture twice.
        <RunPicture key={at} {...picture} page={page} isForPaper />
      ))}
    </div>
  );
}
