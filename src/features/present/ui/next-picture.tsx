/** The picture of the next slide in the speaker window. */
import { type ReactNode, useMemo } from 'react';
import { attemptNow } from '#session';
import { StillStage, TextSlide } from '#ui/kit/slides.ts';
import styles from './speaker.module.css';
import type { Preview } from './upcoming.ts';

export function NextPicture({ json }: { readonly json: string }): ReactNode {
  const preview = useMemo(() => attemptNow((): Preview => JSON.parse(json)), [json]);
  return (
    <div className={styles.preview} data-part="next-slide" inert>
      {preview?.type === 'still' && <StillStage still={preview.still} />}
      {(preview?.type === 'title' || preview?.type === 'slide') && <TextSlide {...preview} />}
    </div>
  );
}
