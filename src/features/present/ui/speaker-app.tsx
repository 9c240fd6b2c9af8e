/** The speaker window: the current slide with its notes, the next slide, and a clock. */

import { type MouseEvent, type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { pageParameter } from '#page/address.ts';
import { type SpeakerAct, type SpeakerLine, type SpeakerNews, speakerLine } from '#session';
import { Button } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { lazy } from '#ui/controls/loading/lazy.ts';
import { isKeyboardInUse, PlainShell } from '#ui/kit/app.ts';
import { useText } from '#ui/session-context.tsx';
import { CardApp } from './card-app.tsx';
import { actOfKey, type PresenterAct } from './presenter-acts.ts';
import styles from './speaker.module.css';

// The voting card shares this module, and needs no stage.
const NextPicture = lazy(async () => (await import('./next-picture.tsx')).NextPicture, 'nowhere');

export function SpeakerApp() {
  if (pageParameter('card') !== null) return <CardApp />;
  return (
    <PlainShell>
      <Speaker />
    </PlainShell>
  );
}

function Speaker() {
  const { window: words } = useText().present;
  const [news, send] = useNews();
  useEffect(() => {
    document.title = words.title;
  }, [words]);
  useKeys(send);
  if (news === null) return <main className={styles.alone}>{words.alone}</main>;
  return (
    <main className={styles.speaker} data-dark={news.dark}>
      <h1 className="hidden-text">{words.title}</h1>
      <Clock since={news.since} />
      <div className={styles.current}>
        <section>
          <h2>{words.now}</h2>
          <p className={styles.why}>{news.part}</p>
          <p className={styles.beat}>{news.beat}</p>
          <p className={styles.sentence}>{news.sentence}</p>
          <p className={styles.why}>{news.why}</p>
          {news.sentence !== '' && <p className={styles.why}>{words.step(news.step, news.head)}</p>}
        </section>
        <section>
          <h2>{words.notes}</h2>
          <p className={styles.notes}>{news.note === '' && news.part === undefined ? words.noNotes : news.note}</p>
          <p className={styles.notes}>{news.partNotes}</p>
        </section>
        {news.question !== '' && (
          <section>
            <h2>{words.question}</h2>
            <p className={styles.notes}>{news.question}</p>
            <ul className={styles.answers}>
              {news.answers.map(({ name, text, isRight, reply }) => (
                <li key={name} data-right={isRight}>
                  <b>
                    {isRight && <Icon name="check" />} {name}
                  </b>{' '}
                  {text} <span>{reply}</span>
                </li>
              ))}
            </ul>
          </section>
        )}
      </div>{' '}
      <section>
        <h2>{words.nextSlide}</h2>
        <p className={styles.notes}>{news.next === '' ? words.noNext : news.next}</p>
        {news.preview !== undefined && <NextPicture json={news.preview} />}
      </section>
      <Buttons news={news} send={send} />
    </main>
  );
}

const BUTTONS = ['previous', 'play', 'next', 'event', 'reset', 'blank'] as const;

function Buttons({ news, send }: { readonly news: SpeakerNews; readonly send: (act: SpeakerAct) => void }): ReactNode {
  const { window: words, backToSlide } = useText().present;
  const { slideState, isPlaying } = news;
  const { buttons } = words;
  const labels = {
    ...buttons,
    play: isPlaying ? buttons.pause : buttons.play,
    event: slideState === 'text' ? buttons.skip : buttons.event,
  };
  const press = (act: PresenterAct) => (event: MouseEvent<HTMLElement>) => {
    // After a click, Space plays instead of pressing the button again.
    if (!isKeyboardInUse()) event.currentTarget.blur();
    send(act);
  };
  return (
    <div className={styles.buttons}>
      {BUTTONS.map((act) => (
        <Button
          key={act}
          kind={act === 'next' ? 'strong' : 'quiet'}
          disabled={act === 'play' && slideState === 'text'}
          onClick={press(act)}
        >
          {labels[act]}
        </Button>
      ))}
      {slideState === 'covered' && <Button onClick={press('close')}>{backToSlide}</Button>}
    </div>
  );
}

function useNews(): [SpeakerNews | null, (act: SpeakerAct) => void] {
  const [news, setNews] = useState<SpeakerNews | null>(null);
  const line = useRef<SpeakerLine<SpeakerAct> | null>(null);
  useEffect(() => {
    const opened = speakerLine(pageParameter('speaker') ?? '', setNews);
    line.current = opened;
    opened.send('hello');
    return () => opened.close();
  }, []);
  const send = useMemo(() => (act: SpeakerAct) => line.current?.send(act), []);
  return [news, send];
}

function useKeys(send: (act: SpeakerAct) => void): void {
  useEffect(() => {
    const press = (event: KeyboardEvent) => {
      const act = actOfKey(event);
      const pressesButton = event.key === ' ' && event.target instanceof HTMLButtonElement;
      if (act === undefined || pressesButton || event.ctrlKey || event.metaKey || event.altKey) return;
      event.preventDefault();
      if (act !== 'ignored') send(act);
    };
    window.addEventListener('keydown', press);
    return () => window.removeEventListener('keydown', press);
  }, [send]);
}

const SECOND = 1_000;

function Clock({ since }: { readonly since: number }) {
  const { window: words } = useText().present;
  const [now, setNow] = useState(() => Date.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), SECOND);
    return () => clearInterval(timer);
  }, []);
  const seconds = Math.max(0, Math.floor((now - since) / SECOND));
  const two = (number: number) => String(number).padStart(2, '0');
  const day = new Date(now);
  return (
    <dl className={styles.clock}>
      <div>
        <dt>{words.since}</dt>
        <dd>{`${Math.floor(seconds / 60)}:${two(seconds % 60)}`}</dd>
      </div>
      <div>
        <dt>{words.clock}</dt>
        <dd>{`${two(day.getHours())}:${two(day.getMinutes())}`}</dd>
      </div>
    </dl>
  );
}
