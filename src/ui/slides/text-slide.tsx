/** A slide with a title and text. It fills its box, and its type shrinks until all of the text fits. */
import { type ReactNode, useLayoutEffect } from 'react';
import { useBox } from '../controls/use-box.ts';
import { SlideText } from './slide-text.tsx';
import styles from './slides.module.css';

const SHRINK_STEP = 0.95;
/** A text that does not fit at this scale scrolls. */
const MIN_SCALE = 0.3;

interface TextSlideProps {
  readonly type: 'title' | 'slide';
  readonly title: string;
  readonly text: string;
}

export function TextSlide({ type, title, text }: TextSlideProps): ReactNode {
  const [box, size] = useBox();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the effect measures the rendered text in its box.
  useLayoutEffect(() => {
    const slide = box.current?.firstElementChild as HTMLElement;
    const body = slide.lastElementChild as HTMLElement;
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
      <div className={styles.slide} data-slide={type}>
        {title !== '' && <h2>{title}</h2>}
        <SlideText text={text} />
      </div>
    </div>
  );
}
