/** What views share that can be saved as pictures. */

import { type Drawing, stamped } from '#view/drawing';
import { EXPORT_WORDS } from '#view/text';
import { Button } from '../controls/button.tsx';
import { Note } from '../controls/screens/section.tsx';
import { useWords } from '../feature-text.ts';
import { drawingPicture } from '../pictures/drawing-picture.ts';
import type { Picture } from '../pictures/picture.ts';
import { pictureStamp } from '../pictures/stamp.ts';
import { useSetup, useText } from '../session-context.tsx';
import styles from './files.module.css';
import { PicturePreview } from './picture-preview.tsx';

export interface TakeProps {
  readonly busy: boolean;
  /** `make`: undefined when it is not on the screen. `place`: the steps, for the file's name. */
  readonly onTake: (kind: 'svg' | 'png', make: () => Picture | undefined, place: string) => void;
}

interface TakeButtonsProps extends TakeProps {
  readonly place: string;
  readonly make: () => Picture | undefined;
  /** Set by a view that knows its size before it is drawn. */
  readonly isTooLargeForPng?: boolean;
  readonly isTooWideForPreview?: boolean;
}

/** A preview of the picture, and the buttons that save it. */
export function TakeButtons({ busy, place, make, onTake, isTooLargeForPng = false, isTooWideForPreview = false }: TakeButtonsProps) {
  const { download: words, picture } = useWords(EXPORT_WORDS).exports;
  return (
    <>
      {isTooWideForPreview ? <Note>{picture.noPreview}</Note> : <PicturePreview place={place} busy={busy} make={make} />}
      {isTooLargeForPng && (
        <Note role="status" className={styles.refusal}>
          {picture.tooLarge}
        </Note>
      )}
      <div className={`${styles.row} ${styles.downloads}`}>
        <Button type="submit" disabled={busy} onClick={() => onTake('svg', make, place)}>
          {words.svg}
        </Button>
        <Button type="submit" kind="strong" disabled={busy || isTooLargeForPng} onClick={() => onTake('png', make, place)}>
          {words.png}
        </Button>
      </div>
    </>
  );
}

/** With what must be said of a run whose rules are broken. */
export function useDrawn(): (drawing: Drawing) => Picture {
  const text = useText();
  const setup = useSetup();
  return (drawing) => drawingPicture(stamped(drawing, pictureStamp(text, setup)));
}
