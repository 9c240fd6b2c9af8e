/** The presenting page's side of the speaker's window: opens it, tells it where the demonstration is, does what it asks. */

import { useEffect, useMemo, useRef, useState } from 'react';
import { currentUrl } from '#page/address.ts';
import { PLAIN_TEXT, tabValue } from '#page/storage.ts';
import { saidIn } from '#scenario';
import { presenterLine, randomName, type Session, type SpeakerAct, type SpeakerNews } from '#session';
import { languageOfAddress, namingParameter } from '#ui/kit/language.ts';
import { nextTitleOf, titleOf } from '#ui/kit/lesson.ts';
import { onPresetBeats } from '#ui/kit/run.ts';
import { useSession, useText } from '#ui/session-context.tsx';
import { keyStepText } from '#view/story';
import type { Catalogue } from '#view/text';
import { type HallScene, hallScene, onHall } from './hall.ts';
import { currentBeat, upcomingBeat } from './show.ts';
import type { Show } from './use-show.ts';

interface Speaker {
  readonly open: () => void;
  /** The browser refused to open the window. */
  readonly blocked: boolean;
  /** This page has opened a speaker window, or heard from one. */
  readonly isInUse: boolean;
}

let wasUsed = false;

export function useSpeaker(show: Show): Speaker {
  const session = useSession();
  const text = useText();
  const [blocked, setBlocked] = useState(false);
  const [isInUse, setInUse] = useState(wasUsed);
  useEffect(() => {
    wasUsed = isInUse;
  }, [isInUse]);
  const { id, since } = useMemo(() => ({ id: channelId(), since: Date.now() }), []);
  const latest = useRef(show);
  latest.current = show;
  const tell = useRef(() => {});
  useEffect(() => {
    const line = presenterLine(id, (act) => {
      setInUse(true);
      obey(act, latest.current, tell.current);
    });
    tell.current = () => line.send(newsOf(session, text, latest.current.dark, since));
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
  }, [session, text, id, since]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the window shows whether the screen is dark.
  useEffect(() => tell.current(), [show.dark]);
  const open = () => {
    const url = currentUrl();
    const lang = languageOfAddress();
    url.search = new URLSearchParams({ ...(lang && { lang }), ...namingParameter(), speaker: id }).toString();
    url.hash = '';
    setBlocked(window.open(url.href, `speaker-${id}`, 'popup,width=760,height=620') === null);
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

function newsOf(session: Session, text: Catalogue, dark: boolean, since: number): SpeakerNews {
  const { cursor: step, head } = session.store.getState();
  const { headline: sentence, reason: why = '' } = keyStepText(session, step, text);
  const now = { step, head, sentence, why, dark, since };
  const scene = hallScene(session);
  if (scene !== undefined) return { ...now, ...lessonNews(scene, text) };
  const beat = currentBeat(session);
  const next = upcomingBeat(session);
  const name =
    next === undefined
      ? ''
      : next.name || (next.frame <= head ? keyStepText(session, next.frame, text).headline : text.present.unnamed(next.frame));
  return { ...now, beat: beat?.name ?? '', note: beat?.note ?? '', next: name, question: '', answers: [] };
}

function lessonNews(scene: HallScene, text: Catalogue): Pick<SpeakerNews, 'beat' | 'note' | 'next' | 'question' | 'answers'> {
  const { run, step, isAsked, isEnd, question, answers } = scene;
  const { present, language } = text;
  const { file } = run;
  const after = isEnd ? nextTitleOf(text, run) : run.steps[step === undefined ? 0 : run.steps.indexOf(step) + 1]?.name;
  const next = isAsked ? present.playAnswer : (step?.question?.text ?? after ?? present.lessonEnd);
  return {
    beat: step?.name ?? titleOf(text, run),
    note: step?.note ?? saidIn(file.course.goal ?? '', file, language),
    next: [isAsked ? undefined : step?.you?.text, next].filter(Boolean).join(' '),
    question: question?.text ?? '',
    answers,
  };
}
