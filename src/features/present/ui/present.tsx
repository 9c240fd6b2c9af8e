/** The run for a room: the picture and one sentence, and controls that go when nobody moves. Fetched when somebody presents. */

import { type ReactNode, Suspense, useEffect, useMemo, useState } from 'react';
import { currentUrl } from '#page/address.ts';
import { isLocalAddress, linkForStudents } from '#page/student-address.ts';
import { languageOfAddress, namingParameter } from '#ui/kit/language.ts';
import { stepReached } from '#ui/kit/lesson.ts';
import { momentAddress, QrCode } from '#ui/kit/links.ts';
import { useSession, useSessionState, useText } from '#ui/session-context.tsx';
import { asksQuestions, STOPS, useHall, usePresentedLesson } from './hall.ts';
import { HallWords } from './hall-words.tsx';
import { Ink, Laser } from './ink.tsx';
import styles from './present.module.css';
import { PresenterControls } from './presenter-controls.tsx';
import { SceneWords } from './scene-words.tsx';
import { BEATS } from './show.ts';
import { Slide } from './slide.tsx';
import { useSpeaker } from './speaker.ts';
import { usePresenterKeys } from './use-presenter-keys.ts';
import { useShow } from './use-show.ts';

export function Present() {
  const { present } = useText();
  const lesson = usePresentedLesson();
  const hasVotes = useMemo(() => lesson !== null && asksQuestions(lesson), [lesson]);
  const [beginsWithCard] = useState(() => lesson !== null && hasVotes && stepReached(lesson) === 0);
  useHall();
  const show = useShow(lesson === null ? BEATS : STOPS, beginsWithCard);
  const speaker = useSpeaker(show);
  usePresenterKeys(show, speaker.open);
  useContrast(show.contrast);
  const still = useStill();
  return (
    <section className={styles.present} aria-label={present.label} data-still={still} data-ink={show.ink}>
      {lesson === null ? <SceneWords hasSpeakerWindow={speaker.isInUse} /> : <HallWords />}
      <Slide />
      <Ink key={show.page} on={show.ink} />
      <Laser />
      <PresenterControls show={show} still={still} onSpeaker={speaker.open} blocked={speaker.blocked} />
      {show.qr && (hasVotes ? <CardCode /> : <MomentCode />)}
      {show.dark && <div className={styles.dark} role="img" aria-label={present.dark} />}
    </section>
  );
}

/** Characters of a link that somebody may want to read, or to type. */
const READABLE = 240;

function MomentCode() {
  const { card } = useText().present;
  const session = useSession();
  const [link, setLink] = useState('');
  const cursor = useSessionState((state) => state.cursor);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another step is another link.
  useEffect(() => {
    let wanted = true;
    const lang = languageOfAddress();
    void momentAddress(session, { ...(lang && { lang }), ...namingParameter() }).then((address) => {
      if (wanted) setLink(linkForStudents(address));
    });
    return () => {
      wanted = false;
    };
  }, [session, cursor]);
  return (
    <Code link={link}>
      {link.length <= READABLE ? link : ''}
      {link !== '' && isLocalAddress(new URL(link)) && <small>{card.localLink}</small>}
    </Code>
  );
}

/** With it every phone is a voting card. */
function CardCode() {
  const { card } = useText().present;
  const lang = languageOfAddress();
  const url = new URL(linkForStudents(currentUrl().href));
  url.search = new URLSearchParams({ ...(lang && { lang }), card: '' }).toString().replace(/=$/, '');
  url.hash = '';
  return (
    <Code link={url.href} title={card.offer}>
      {url.href}
      {isLocalAddress(url) && <small>{card.ownMachine}</small>}
    </Code>
  );
}

interface CodeProps {
  readonly link: string;
  readonly title?: string;
  /** Under it. */
  readonly children: ReactNode;
}

function Code({ link, title, children }: CodeProps) {
  const { present } = useText();
  return (
    <div className={styles.qr} role="dialog" aria-label={title ?? present.qr}>
      {title !== undefined && <h2>{title}</h2>}
      {link !== '' && (
        <Suspense>
          <QrCode text={link} />
        </Suspense>
      )}
      <p>{children}</p>
    </div>
  );
}

/** The page's own high contrast, for as long as the presentation wants it. */
function useContrast(on: boolean): void {
  useEffect(() => {
    const { dataset } = document.documentElement;
    const before = dataset.contrast;
    if (!on) return undefined;
    dataset.contrast = 'more';
    return () => {
      dataset.contrast = before ?? 'normal';
    };
  }, [on]);
}

/** Milliseconds without a movement after which controls and pointer go. */
const STILL_AFTER = 2_000;

function useStill(): boolean {
  const [still, setStill] = useState(false);
  useEffect(() => {
    let timer = setTimeout(() => setStill(true), STILL_AFTER);
    const moved = (event: Event) => {
      if (event instanceof KeyboardEvent && event.key !== 'Tab') return;
      setStill(false);
      clearTimeout(timer);
      timer = setTimeout(() => setStill(true), STILL_AFTER);
    };
    for (const type of MOVEMENTS) window.addEventListener(type, moved);
    return () => {
      clearTimeout(timer);
      for (const type of MOVEMENTS) window.removeEventListener(type, moved);
    };
  }, []);
  return still;
}

const MOVEMENTS = ['pointermove', 'pointerdown', 'keydown'] as const;
