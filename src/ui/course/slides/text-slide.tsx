/** A slide with a title, text and pictures of runs. It fills its box, and its type shrinks until all of the text fits. */

import { type ReactNode, useLayoutEffect } from 'react';
import { useRoute } from '#page/route.ts';
import { SlideTitle } from '../../controls/slide-frame.tsx';
import { useBox } from '../../controls/use-box.ts';
import { useSessionState } from '../../session-context.tsx';
import { isProofId, takePictures } from '../content/pictures/pictures.ts';
import { type DeckPlace, deckPlaceOf } from './deck.ts';
import { PicturesAhead, RunPicture } from './pictures/run-picture.tsx';
import { ProofSlide } from './proof/slide.tsx';
import { SlideText } from './slide-text.tsx';
import styles from './slides.module.css';
import { useWithheldPictures } from './story-progress.ts';

const SHRINK_STEP = 0.95;
/** A text that does not fit at this scale scrolls. */
const MIN_SCALE = 0.3;
/** Under the browser's zoom, a box and its content may be rounded to sizes that are this many pixels apart. */
const ROUNDING = 1;

interface TextSlideProps {
  readonly type: 'title' | 'slide';
  readonly title: string;
  readonly text: string;
  /** Set in Present. A proof on the slide starts at that end. */
  readonly presentedFrom?: 'start' | 'end';
}

export function TextSlide({ type, title, text, presentedFrom }: TextSlideProps): ReactNode {
  const [box, size] = useBox();
  const route = useRoute();
  const place = presentedFrom && deckPlaceOf(route);
  const withheld = useWithheldPictures(place);
  const { text: words, pictures: placed } = takePictures(text);
  const proofs = placed.filter(({ name }) => isProofId(name));
  const pictures = placed.filter(({ name }) => !isProofId(name) && !withheld.includes(name));
  // biome-ignore lint/correctness/useExhaustiveDependencies: the effect measures the rendered text in its box.
  useLayoutEffect(() => {
    const slide = box.current?.firstElementChild as HTMLElement;
    const body = slide.querySelector(`.${styles.text}`) as HTMLElement;
    const fit = (): void => {
      for (let scale = 1; scale > MIN_SCALE; scale *= SHRINK_STEP) {
        slide.style.setProperty('--fit', `${scale}`);
        if (slide.scrollHeight <= slide.clientHeight + ROUNDING && body.scrollWidth <= body.clientWidth + ROUNDING) return;
      }
    };
    fit();
    void document.fonts.ready.then(fit);
  }, [type, title, text, size, pictures.length]);
  return (
    <div ref={box} className={styles.frame}>
      <div className={styles.slide} data-slide={type} data-pictures={Math.min(pictures.length, 2)}>
        {proofs.length > 0 ? (
          <ProofSlide key={text} title={title} proofs={proofs} presentedFrom={presentedFrom}>
            <SlideText text={words} />
          </ProofSlide>
        ) : (
          <>
            {title !== '' && <SlideTitle text={title} />}
            <SlideText text={words} />
          </>
        )}
        {pictures.length > 0 && (
          <div className={styles.pictures}>
            {pictures.map((picture, at) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: a text can place a picture twice.
              <RunPicture key={at} {...picture} />
            ))}
          </div>
        )}
      </div>
      {place !== undefined && (
        <PicturesAhead
          key={place.position}
          current={pictures.map(({ name }) => name)}
          upcoming={[...withheld, ...nextPictureNames(place)]}
        />
      )}
    </div>
  );
}

/** Prepares the next slide's pictures during a run. It waits while the run plays, because drawing would disturb the animation. */
export function NextSlidePictures({ place }: { readonly place: DeckPlace }): ReactNode {
  const isAtRest = useSessionState(({ playing, status }) => !playing && status === 'ready');
  return isAtRest && <PicturesAhead key={place.position} current={[]} upcoming={nextPictureNames(place)} />;
}

/** Looks past any runs to the next slide of text. */
function nextPictureNames({ deck, position }: DeckPlace): readonly string[] {
  const next = deck.parts.slice(position + 1).find((part) => 'text' in part);
  return takePictures(next?.text ?? '').pictures.flatMap(({ name }) => (isProofId(name) ? [] : name));
}
