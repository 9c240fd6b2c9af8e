/** The presenting page's side of the speaker's window: opens it, tells it where the demonstration is, does what it asks. */

import { useEffect, useMemo, useRef, useState } from 'react';
import { currentUrl } from '#page/address.ts';
import { PLAIN_TEXT, tabValue } from '#page/storage.ts';
import { ownLessonId, saidIn } from '#scenario';
import { presenterLine, randomName, type Session, type SpeakerAct, type SpeakerNews } from '#session';
import { languageOfAddress, namingParameter } from '#ui/kit/language.ts';
import { titleOf, useLectureRun } from '#ui/kit/lesson.ts';
import { describeStep, onPresetBeats } from '#ui/kit/run.ts';
import type { DeckPlace } from '#ui/kit/slides.ts';
import { storyOf } from '#ui/kit/stage.tsx';
import { useSession, useText } from '#ui/session-context.tsx';
import type { Catalogue } from '#view/text';
import { hallScene, onHall } from './hall.ts';
import { currentPresentation } from './presentation.ts';
import { currentBeat } from './show.ts';
import { upcomingSlide } from './upcoming.ts';
import type { Show } from './use-show.ts';

interface Speaker {
  readonly open: () => void;
  /** The browser refused to open the window. */
  readonly blocked: boolean;
  /** This page has opened a speaker window, or heard from one. */
  readonly isInUse: boolean;
}

let wasUsed = false;

export function useSpeaker(show: Show, place: DeckPlace | undefined): Speaker {
  const session = useSession();
  const text = useText();
  const [blocked, setBlocked] = useState(false);
  const [isInUse, setInUse] = useState(wasUsed);
  useEffect(() => {
    wasUsed = isInUse;
  }, [isInUse]);
  const { id, since } = useMemo(() => ({ id: channelId(), since: currentPresentation().since }), []);
  const nextPart = isInUse ? place?.deck.parts[place.position + 1] : undefined;
  const { run: nextRun } = useLectureRun(
    useMemo(() => (nextPart?.type === 'lesson' ? ownLessonId(nextPart.source, false) : null), [nextPart]),
  );
  const news = (): SpeakerNews => {
    const { title: next, preview } = upcomingSlide(session, text, place, nextRun);
    return {
      ...currentSlide(session, text, place),
      next,
      ...(isInUse && preview && { preview: JSON.stringify(preview) }),
      dark: show.dark,
      since,
    };
  };
  const latest = useRef({ show, news });
  latest.current = { show, news };
  const tell = useRef(() => {});
  useEffect(() => {
    const line = presenterLine(id, (act) => {
      setInUse(true);
      obey(act, latest.current.show, tell.current);
    });
    tell.current = () => line.send(latest.current.news());
    const stops = [
      session.store.subscribe(() => tell.current()),
      onPresetBeats(session, () => tell.current()),
      onHall(() => tell.current()),
    ];
    return () => {
      for (const stop of stops) stop();
      line.send(null);
      line.close();
    };
  }, [session, id]);
  useEffect(() => tell.current());
  const open = () => {
    const url = currentUrl();
    const lang = languageOfAddress();
    url.search = new URLSearchParams({ ...(lang && { lang }), ...namingParameter(), speaker: id }).toString();
    url.hash = '';
    setBlocked(window.open(url.href, `speaker-${id}`, 'popup,width=1280,height=680') === null);
  };
  return { open, blocked, isInUse };
}

const CHANNEL_KEY = 'flotilla/speaker';
const channel = tabValue(CHANNEL_KEY, PLAIN_TEXT, undefined);

/** Returns one id for the life of the tab, so that an open speaker window reconnects to the next presentation, even after a reload. */
function channelId(): string {
  const id = channel.get() ?? randomName();
  channel.set(id);
  return id;
}

function obey(act: SpeakerAct, show: Show, tell: () => void): void {
  switch (act) {
    case 'hello':
      return tell();
    case 'blank':
      return show.turn('dark');
    case 'next':
    case 'previous':
    case 'event':
    case 'reset':
      return show[act]();
  }
}

function currentSlide(session: Session, text: Catalogue, place: DeckPlace | undefined): Omit<SpeakerNews, 'next' | 'dark' | 'since'> {
  const { cursor, head } = session.store.getState();
  const part = place?.deck.parts[place.position];
  const inLecture = place &&
    part && {
      part:
        place.position === 0
          ? ''
          : `${text.present.part(place.position, place.deck.parts.length - 1)} · ${part.type === 'lesson' ? part.title : place.deck.title}`,
      partNotes: part.notes,
    };
  const base = { step: cursor, head, question: '', answers: [], ...inLecture };
  const scene = hallScene(session);
  if (part !== undefined && scene === undefined) return { ...base, sentence: '', why: '', beat: part.title, note: '' };
  const told = storyOf(session)?.comparison.scene()?.[text.language];
  if (told !== undefined)
    return { ...base, sentence: told.captions?.[0] ?? '', why: told.captions?.[1] ?? '', beat: told.headline, note: told.detail };
  const shown = describeStep(session, cursor);
  const { headline, reason, event } = shown.sentences(text);
  // The window has places of its own for the scene's name and note.
  const [sentence = '', why = ''] = shown.scene?.name ? [event?.text] : [headline.text, reason?.text];
  if (scene === undefined) {
    const { name = '', note = '' } = currentBeat(session) ?? {};
    return { ...base, sentence, why, beat: name, note };
  }
  const { run, step, question, answers } = scene;
  const note = step?.note ?? saidIn(run.file.course.goal ?? '', run.file, text.language);
  return { ...base, sentence, why, beat: step?.name ?? titleOf(text, run), note, question: question?.text ?? '', answers };
}
