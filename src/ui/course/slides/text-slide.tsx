/** A slide with a title, text and pictures of runs. It fills its box, and its type shrinks until all of the text fits. */
import { type ReactNode, useLayoutEffect } from 'react';
import { useBox } from '../../controls/use-box.ts';
import { isProofId, takePictures } from '../lesson/unit/pictures.ts';
import { RunPicture } from './pictures/run-picture.tsx';
import { ProofSlide } from './proof/slide.tsx';
import { SlideText } from './slide-text.tsx';
import styles from './slides.module.css';

const SHRINK_STEP = 0.95;
/** A text that does not fit at this scale scrolls. */
const MIN_SCALE = 0.3;

interface TextSlideProps {
  readonly type: 'title' | 'slide';
  readonly title: string;
  readonly text: string;
  /** Set in Present. A proof on the slide starts at that end. */
  readonly presentedFrom?: 'start' | 'end';
}

export function TextSlide({ type, title, text, presentedFrom }: TextSlideProps): ReactNode {
  const [box, size] = useBox();
  const { text: words, pictures: placed } = takePictures(text);
  const proofs = placed.filter(({ name }) => isProofId(name));
  const pictures = placed.filter(({ name }) => !isProofId(name));
  // biome-ignore lint/correctness/useExhaustiveDependencies: the effect measures the rendered text in its box.
  useLayoutEffect(() => {
    const slide = box.current?.firstElementChild as HTMLElement;
    const body = slide.querySelector(`.${styles.text}`) as HTMLElement;
    const fit = (): void => {
      for (let scale = 1; scale > MIN_SCALE; scale *= SHRINK_STEP) {
        slide.style.setProperty('--fit', `${scale}`);
        if (slide.scrollHeight <= slide.clientHeight && body.scrollWidth <= body.clientWidth) return;
      }
    };
    fit();
    void document.fonts.ready.then(fit);
  }, [type, title, text, size]);
  return (
    <div ref={box} className={styles.frame}>
      <div className={styles.slide} data-slide={type} data-pictures={Math.min(pictures.length, 2)}>
        {title !== '' && <h2>{title}</h2>}
        <SlideText text={words} />
        {proofs.length > 0 && <ProofSlide key={text} proofs={proofs} presentedFrom={presentedFrom} />}
        {pictures.length > 0 && (
          <div className={styles.pictures}>
            {pictures.map((picture, at) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: a text can place a picture twice.
              <RunPicture key={at} {...picture} />
            ))}
          </div>
        )}
      </div>
    </div>
  );
}
