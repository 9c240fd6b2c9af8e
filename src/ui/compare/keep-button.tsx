/** Keeps a comparison, with both of its runs, as a slide. */
import { type ReactNode, useState } from 'react';
import { type Destination, navigate } from '#page/route.ts';
import type { Frame } from '#sim';
import { OutcomeLink } from '../playback/narration/outcome/summary-button.tsx';
import { withLessonKeeper } from '../playback/narration/scenes/lesson-keeper.ts';
import type { SlideText } from '../playback/narration/scenes/lesson-source.ts';
import { useFrame, useSession, useText } from '../session-context.tsx';

/** Once the slide is stored, the button says so and opens it. */
export function KeepButton({ slide }: { readonly slide: SlideText }): ReactNode {
  const session = useSession();
  const { keep: words } = useText().summary;
  const frame = useFrame();
  const [kept, setKept] = useState<{ readonly frame: Frame; readonly place: Destination | undefined }>();
  const place = kept?.frame === frame ? kept.place : undefined;
  const keep = async (): Promise<void> => {
    session.pause();
    const shown = session.frame(session.store.getState().cursor);
    setKept({ frame: shown, place: await withLessonKeeper(session, ({ keepAsSlide }) => keepAsSlide(session, slide)) });
  };
  return (
    <OutcomeLink
      data-optional=""
      aria-live="polite"
      title={place === undefined ? words.hint : words.doneHint}
      onClick={() => (place === undefined ? void keep() : navigate(place))}
    >
      {place === undefined ? words.button : words.done}
    </OutcomeLink>
  );
}
