/** The presenting page's side of the speaker's window: opens it, tells it where the demonstration is, does what it asks. */

import { useEffect, useEffectEvent, useLayoutEffect, useMemo, useState } from 'react';
import { currentUrl } from '#page/address.ts';
import { currentRoute, onRouteChange } from '#page/route.ts';
import { PLAIN_TEXT, tabValue } from '#page/storage.ts';
import { saidIn } from '#scenario';
import { presenterLine, randomName, type Session, type SpeakerAct, type SpeakerLine, type SpeakerNews } from '#session';
import { languageOfAddress, namingParameter } from '#ui/kit/language.ts';
import { titleOf, usePartRun } from '#ui/kit/lesson.ts';
import { sceneHeadline } from '#ui/kit/rules.ts';
import { describeStep, onPresetScenes } from '#ui/kit/run.ts';
import { type DeckPlace, deckPlaceOf } from '#ui/kit/slides.ts';
import { storyOf } from '#ui/kit/stage.tsx';
import { useSession, useText } from '#ui/session-context.tsx';
import type { Catalogue } from '#view/text';
import { playbackWords } from './playback-words.ts';
import { currentPresentation } from './presentation.ts';
import { isTextSlide, onPresentationChange, presentedStop } from './presented-lesson.ts';
import { currentScene } from './show.ts';
import { coversSlide } from './story-navigator.ts';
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

/** The line stays open while a story mounts Present again, so that no press is lost and the window does not go blank. */
let line: SpeakerLine<SpeakerNews | null> | undefined;
/** Passes the speaker's actions to the Present that is mounted. */
let obey: (act: SpeakerAct) => void = () => {};

onRouteChange(({ screen }) => {
  if (screen === 'present') return;
  line?.send(null);
  line?.close();
  line = undefined;
});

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
  const { run: nextRun } = usePartRun(nextPart?.type === 'lesson' ? nextPart : undefined);
  const news = (): SpeakerNews => {
    const { title: next, preview } = upcomingSlide(session, text, place, nextRun);
    return {
      ...currentSlide(session, text, place),
      next,
      ...(isInUse && preview && { preview: JSON.stringify(preview) }),
      slideState: slideState(),
      isPlaying: session.store.getState().playing,
      dark: show.dark,
      since,
    };
  };
  const tell = useEffectEvent(() => line?.send(news()));
  useLayoutEffect(() => {
    obey = (act) => {
      setInUse(true);
      if (act === 'hello') line?.send(news());
      else show.acts[act]();
    };
  });
  useEffect(() => {
    if (currentRoute().screen === 'present') line ??= presenterLine(id, (act) => obey(act));
    const onChange = (): void => tell();
    const stops = [
      session.store.subscribe(onChange),
      onPresetScenes(session, onChange),
      onPresentationChange(onChange),
      playbackWords.subscribe(onChange),
    ];
    return () => {
      for (const stop of stops) stop();
    };
  }, [session, id]);
  useEffect(() => tell());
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

function slideState(): SpeakerNews['slideState'] {
  if (coversSlide()) return 'covered';
  return isTextSlide() ? 'text' : undefined;
}

/** During a story, the part is the one that the story covers. */
function partOfLecture(text: Catalogue): Pick<SpeakerNews, 'part' | 'partNotes'> {
  const route = currentRoute();
  const place = deckPlaceOf(route.covered ?? route);
  const part = place?.deck.parts[place.position];
  if (place === undefined || part === undefined) return {};
  const { deck, position } = place;
  const name = `${text.present.part(position, deck.parts.length - 1)} · ${part.type === 'lesson' ? part.title : deck.title}`;
  return { part: position === 0 ? '' : name, partNotes: part.notes };
}

function currentSlide(session: Session, text: Catalogue, place: DeckPlace | undefined): Omit<SpeakerNews, 'next' | 'dark' | 'since'> {
  const { cursor, head } = session.store.getState();
  const part = place?.deck.parts[place.position];
  const base = { step: cursor, head, question: '', answers: [], ...partOfLecture(text) };
  const scene = presentedStop(session);
  if (part !== undefined && scene === undefined) return { ...base, sentence: '', why: '', beat: part.title, note: '' };
  const { rule, comparison } = storyOf(session) ?? {};
  const told = comparison?.scene() ?? comparison?.destination();
  if (rule !== undefined && told !== undefined) {
    const [sentence = '', why = ''] = told[text.language].captions ?? [];
    const { text: beat, detail: note } = sceneHeadline(rule, told, text);
    return { ...base, sentence, why, beat, note };
  }
  const [sentence = '', why = ''] = sentencesOnSlide(session, text);
  if (scene === undefined) {
    const { name = '', note = '', speakerNote = note } = currentScene(session) ?? {};
    return { ...base, sentence, why, beat: name, note: speakerNote };
  }
  const { run, step, question, answers } = scene;
  const note = step?.note ?? saidIn(run.file.course.goal ?? '', run.file, text.language);
  return { ...base, sentence, why, beat: step?.name ?? titleOf(text, run), note, question: question?.text ?? '', answers };
}

/** Returns the headline and the reason that the room reads. The window has places of its own for a scene's name and note. */
function sentencesOnSlide(session: Session, text: Catalogue): readonly (string | undefined)[] {
  const ofPlayback = playbackWords.getState();
  if (ofPlayback !== undefined) return [ofPlayback.headline, ofPlayback.reason];
  const step = describeStep(session, session.store.getState().cursor);
  const { headline, reason, event } = step.sentences(text);
  return step.scene?.name ? [event?.text] : [headline.text, reason?.text];
}
