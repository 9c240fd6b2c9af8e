/** The opened log of a real member: its entries, beside the store after the chosen entry. */

import { type ReactNode, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import type { RecordedSession, Recording } from '#session';
import { Button } from '#ui/controls/button.tsx';
import { Announcer } from '#ui/controls/notices/announcer.tsx';
import { useWords } from '#ui/feature-text.ts';
import { RecordingHead, RecordingScreen, useRecordedSession } from '#ui/kit/recording.ts';
import { termLook } from '#view/frame';
import type { OpenedSources, Step } from '../core/index.ts';
import { ETCD_WORDS } from '../text/index.ts';
import { factsOf, idText, type NamedLog as Log, recordingOf, termsOf, votedOf } from '../view/index.ts';
import { Skipped, Warnings } from './database-screen.tsx';
import { FilesCrumbs } from './files-intake.tsx';
import { KeyBrowser, StoreFacts } from './key-browser.tsx';
import { LogWays } from './log-ways.tsx';
import { leaveLog, useOpenedLog } from './opened-log.ts';
import { Effect, Entries, StoreAfter } from './real-log.tsx';
import styles from './real-run.module.css';

/** On the stage at once; of a longer log the part around the entry that is shown. */
const MOST_FRAMES = 20_000;

/** Places in the log, and the one that is shown at first. */
interface Part {
  readonly from: number;
  readonly to: number;
  readonly at: number;
}

function partAround({ steps }: Log, place: number): Part {
  const at = Math.max(0, Math.min(place, steps.length - 1));
  const from = Math.max(0, Math.min(at - (MOST_FRAMES >> 1), steps.length - MOST_FRAMES));
  return { from, to: Math.min(steps.length, from + MOST_FRAMES), at };
}

/** The entry to show first: the last one, or with authentication on the last one that the database has applied. */
function firstIndex({ database, limitation }: OpenedSources): number {
  return database?.isAuthEnabled && limitation === undefined ? database.consistentIndex : Number.POSITIVE_INFINITY;
}

interface RealRunProps {
  readonly files: OpenedSources;
  readonly log: Log;
}

export function RealRun({ files, log }: RealRunProps): ReactNode {
  const { realLog: words } = useWords(ETCD_WORDS);
  const index = useOpenedLog((state) => state.index);
  const [part, setPart] = useState(() => partAround(log, (index ?? firstIndex(files)) - (log.steps[0]?.index ?? 1)));
  const recording = useMemo((): Recording | undefined => {
    const { name, setup, frames } = recordingOf(words, log, part);
    const [origin, ...others] = frames;
    return origin && { name, setup, frames: [origin, ...others] };
  }, [words, log, part]);
  const session = useRecordedSession(recording, () => part.at - part.from);
  if (session === undefined) return null;
  const choose = (place: number): void => {
    if (place >= part.from && place < part.to) session.seek(place - part.from);
    else setPart(partAround(log, place));
  };
  return <Screen session={session} files={files} log={log} from={part.from} choose={choose} />;
}

interface ScreenProps extends RealRunProps {
  readonly session: RecordedSession;
  /** The place of the first frame. */
  readonly from: number;
  readonly choose: (place: number) => void;
}

function Screen({ session, files, log, from, choose }: ScreenProps): ReactNode {
  const { realLog: words } = useWords(ETCD_WORDS);
  const { number, told = '' } = useStore(session.store, ({ cursor }) => session.frame(cursor));
  const place = from + number;
  const step = log.steps[place];
  if (step === undefined) return null;
  const first = log.steps[0]?.index ?? 1;
  const title = (
    <>
      {words.title} <small>{words.member(idText(log.member), log.steps.length)}</small>
    </>
  );
  return (
    <RecordingScreen
      session={session}
      label={words.title}
      hasTables
      head={
        <RecordingHead above={<FilesCrumbs />} title={title}>
          <LogWays log={log} index={step.index} hasDatabase={files.database !== undefined} />
          <Button onClick={leaveLog}>{words.close}</Button>
        </RecordingHead>
      }
      caption={
        <>
          <p>{told}</p>
          <Effect
            step={step}
            isKnown={log.base !== undefined && step.index > log.base}
            isCommitted={step.index <= Math.max(log.commit, log.base ?? 0)}
          />
          <p className={styles.hint}>{[votedOf(words, log, place), words.noRoles].filter(Boolean).join(' ')}</p>
          <Announcer text={told} step={place} />
        </>
      }
      timeline={<Timeline log={log} place={place} choose={choose} />}
      position={`${words.entry} ${step.index}/${log.steps.at(-1)?.index}`}
      stage={
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard.
        <div className={`${styles.store} ${styles.entries}`} tabIndex={0}>
          <Entries steps={log.steps} place={place} onChoose={choose} />
        </div>
      }
      details={
        <div className={styles.store}>
          <Warnings files={files} />
          {log.isWhole && <StoreAfter log={log} step={step} onChoose={(index) => choose(index - first)} />}
          <StoredKeys files={files} log={log} step={step} />
          <Skipped />
        </div>
      }
    />
  );
}

/** The keys after the entry if they are known, and else the newest ones. */
function StoredKeys({ files, log, step }: Pick<ScreenProps, 'files' | 'log'> & { readonly step: Step }) {
  const words = useWords(ETCD_WORDS);
  const { store, database, limitation } = files;
  if (store === undefined) return null;
  const { base = 0, isWhole, steps } = log;
  const isLinked = limitation === undefined;
  const isKnown = isLinked && step.index >= base;
  const source = base < (steps.at(-1)?.index ?? 0) ? words.storeFiles.replayed(base) : words.storeFiles.applied(base);
  return (
    <>
      {isLinked && !isWhole && <p className={styles.hint}>{isKnown ? source : words.storeFiles.unknownAt(step.index)}</p>}
      <KeyBrowser store={store} revision={isKnown ? step.revision : store.revision} />
      <StoreFacts store={store} facts={database === undefined ? [] : factsOf(words, database)} />
    </>
  );
}

/** All entries, in the colours of their terms. */
function Timeline({ log: { steps }, place, choose }: Pick<ScreenProps, 'log' | 'choose'> & { readonly place: number }) {
  const { realLog: words } = useWords(ETCD_WORDS);
  const terms = useMemo(() => termsOf(steps), [steps]);
  const { index = 0, term = 0 } = steps[place] ?? {};
  return (
    <div className={styles.line}>
      <div className={styles.terms} aria-hidden="true">
        {terms.map(({ term: of, from, count }) => (
          <span
            key={from}
            style={{ flexGrow: count, background: `var(--term-${termLook(of).slot})`, color: `var(--term-${termLook(of).slot}-ink)` }}
          >
            t{of}
          </span>
        ))}
      </div>
      <input
        // So that the arrow keys step through it at once.
        ref={(slider) => slider?.focus()}
        type="range"
        min={0}
        max={steps.length - 1}
        value={place}
        aria-label={words.entry}
        aria-valuetext={words.entryAt(index, term)}
        onChange={({ target }) => choose(Number(target.value))}
      />
    </div>
  );
}
