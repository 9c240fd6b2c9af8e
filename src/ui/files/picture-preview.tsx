/** Shows the image that Export would save. */

import { type ReactNode, useEffect, useEffectEvent, useState } from 'react';
import { EXPORT_WORDS } from '#view/text';
import { useWords } from '../feature-text.ts';
import { type Picture, withFonts } from '../pictures/picture.ts';
import styles from './files.module.css';

/** Milliseconds. The dialog is painted first, and typing a range does not draw a picture for each digit. */
const DELAY = 150;

interface PicturePreviewProps {
  /** Names the steps of the picture, which is drawn again when they change. */
  readonly place: string;
  readonly busy: boolean;
  readonly make: () => Picture | undefined;
}

export function PicturePreview({ place, busy, make }: PicturePreviewProps): ReactNode {
  const { picture: words } = useWords(EXPORT_WORDS).exports;
  const [image, setImage] = useState<{ readonly address: string | undefined }>();
  const makeLatest = useEffectEvent(make);
  // biome-ignore lint/correctness/useExhaustiveDependencies: other steps give another picture.
  useEffect(() => {
    if (busy) return undefined;
    let isWanted = true;
    const timer = setTimeout(async () => {
      const picture = makeLatest();
      const file = picture && new Blob([await withFonts(picture.svg)], { type: 'image/svg+xml' });
      if (isWanted) setImage({ address: file && URL.createObjectURL(file) });
    }, DELAY);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [place, busy]);
  useEffect(() => () => URL.revokeObjectURL(image?.address ?? ''), [image]);
  return (
    <div className={styles.preview} aria-busy={image === undefined}>
      {image === undefined && <p className={styles.drawing}>{words.drawing}</p>}
      {image && (image.address === undefined ? words.noStage : <img src={image.address} alt={words.preview} />)}
    </div>
  );
}
