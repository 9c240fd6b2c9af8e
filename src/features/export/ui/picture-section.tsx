/** Saves the stage's current view or a drawing of the run as a picture. */

import { useEffect, useState } from 'react';
import { useView } from '#ui/current-view.ts';
import { useWords } from '#ui/feature-text.ts';
import { save, savedText, useWork } from '#ui/kit/files.ts';
import { Field, Note } from '#ui/kit/pages.ts';
import { fitsPng, PICTURE_VIEWS, type PictureView, pictureWords, pngOf, type TakeProps, ViewPicture, viewTitle } from '#ui/kit/pictures.ts';
import { useSessionState } from '#ui/session-context.tsx';
import { fileStem } from '#view/export';
import { EXPORT_WORDS } from '#view/text';
import styles from './export.module.css';
import { RangeFields } from './range-fields.tsx';

export function PictureSection() {
  const text = useWords(EXPORT_WORDS);
  const { exports } = text;
  const { picture: words, file, tabs } = exports;
  const name = useSessionState((state) => state.name);
  const head = useSessionState((state) => state.head);
  const cursor = useSessionState((state) => state.cursor);
  const stageView = useView().name;
  const current = viewTitle(text, stageView);
  const [view, setView] = useState<PictureView>('stage');
  const [from, setFrom] = useState(Math.max(0, cursor - 40));
  const [to, setTo] = useState(cursor);
  const { said, busy, say } = useWork();
  const give = (kind: string, place: string, content: string | Blob, type?: string) => {
    const called = words.name(fileStem(name), view === 'stage' ? place : `${view}-${place}`, kind);
    save(called, content, type);
    say(savedText(file, called));
  };
  const picture: TakeProps['onTake'] = async (kind, make, place) => {
    say(words.drawing);
    // Drawing long logs blocks the page, so the message is painted first.
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    const seen = make();
    if (seen === undefined) return say(words.noStage, true);
    if (kind === 'svg') return give(kind, place, seen.svg, 'image/svg+xml');
    if (!fitsPng(seen)) return say(words.tooLarge, true);
    const png = await pngOf(seen);
    if (png === undefined) return say(words.failed, true);
    give(kind, place, png);
  };
  // A message is about the picture that was chosen when it was given.
  // biome-ignore lint/correctness/useExhaustiveDependencies: the dependencies are the choice.
  useEffect(() => say(''), [say, view, from, to]);
  return (
    <section className={styles.job} aria-label={tabs.picture} data-number-form>
      <Field label={words.view}>
        <select value={view} onChange={({ target }) => setView(target.value as PictureView)}>
          {PICTURE_VIEWS.map((each) => (
            <option key={each} value={each}>
              {pictureWords(text, each, current).name}
            </option>
          ))}
        </select>
      </Field>
      {view === 'space-time' && <RangeFields from={from} to={to} head={head} onFrom={setFrom} onTo={setTo} />}
      <ViewPicture view={view} from={from} to={to} busy={busy} onTake={picture} />
      <Note>{view === 'stage' && stageView === 'space-time' ? words.diagramSoFar : pictureWords(text, view, current).about}</Note>
      <p className={styles.said} role="status" data-bad={said?.bad}>
        {said?.text}
      </p>
    </section>
  );
}
