/** Saves the stage's current view as a video. */

import { type ReactNode, useState } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { useView } from '#ui/current-view.ts';
import { useWords } from '#ui/feature-text.ts';
import { save, savedText, useWork } from '#ui/kit/files.ts';
import { Note, Row } from '#ui/kit/pages.ts';
import { PicturePreview, pictureStamp, stagePicture, viewTitle } from '#ui/kit/pictures.ts';
import { useSession, useSessionState, useSetup } from '#ui/session-context.tsx';
import { fileStem } from '#view/export';
import { EXPORT_WORDS } from '#view/text';
import styles from './export.module.css';
import { canFilm, FILM_STEPS, type FilmKind, filmStage } from './film.ts';
import { RangeFields } from './range-fields.tsx';

export function VideoSection(): ReactNode {
  const text = useWords(EXPORT_WORDS);
  const { screen, exports } = text;
  const { picture: words, file, tabs } = exports;
  const setup = useSetup();
  const session = useSession();
  const name = useSessionState((state) => state.name);
  const head = useSessionState((state) => state.head);
  const cursor = useSessionState((state) => state.cursor);
  const current = viewTitle(text, useView().name);
  const [from, setFrom] = useState(Math.max(0, cursor - 40));
  const [to, setTo] = useState(cursor);
  const { said, busy, say, run, stop } = useWork();
  const take = () => stagePicture(screen.stage.label, pictureStamp(text, setup));
  const film = (kind: FilmKind) =>
    run(async (stopped) => {
      const first = Math.min(from, to);
      const last = Math.max(from, to);
      const tell = (frame: number) => say(words.filming(frame, last));
      const made = await filmStage(session, take, { kind, from: first, to: last }, tell, stopped);
      if (made === undefined) return say('');
      if ('problem' in made) return say(words[made.problem], true);
      const called = words.name(fileStem(name), `${first}-${last}`, kind);
      save(called, made.file);
      say(savedText(file, called));
    });
  if (!canFilm()) return <Note>{words.noFilm}</Note>;
  return (
    <section className={styles.job} aria-label={tabs.video} data-number-form>
      <PicturePreview place={`${cursor}`} busy={busy} make={take} />
      <RangeFields from={from} to={to} head={head} longest={FILM_STEPS} onFrom={setFrom} onTo={setTo} />
      <Row className={styles.downloads}>
        {busy && <Button onClick={stop}>{file.stop}</Button>}
        <Button disabled={busy} type="submit" onClick={() => void film('webm')}>
          {exports.download.webm}
        </Button>
        <Button kind="strong" disabled={busy} type="submit" onClick={() => void film('mp4')}>
          {exports.download.mp4}
        </Button>
      </Row>
      <Note>{words.filmAbout(FILM_STEPS, current)}</Note>
      <p className={styles.said} role="status" data-bad={said?.bad}>
        {said?.text}
      </p>
    </section>
  );
}
