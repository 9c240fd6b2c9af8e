/** The opened log of a real member, in place of the run that is open: its cluster on the stage, its entries as the timeline, and the store with each. */
import { useEffect, useMemo, useState } from 'react';
import { RecordedSession } from '#session';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { press } from '#ui/keys/press.ts';
import { useMarks } from '#ui/layout/page-marks.ts';
import { SessionContext, useFrame, useSession } from '#ui/session-context.tsx';
import { RecordedStage } from '#ui/stage/recorded-stage.tsx';
import { Announcer } from '#ui/text/announcer.tsx';
import { Steps } from '#ui/timeline/transport.tsx';
import { termLook } from '#view/frame';
import type { OpenedSources, Step } from '../core/index.ts';
import { ETCD_WORDS } from '../text/index.ts';
import { factsOf, idText, type NamedLog as Log, recordingOf, termsOf, votedOf } from '../view/index.ts';
import { DatabaseScreen, Skipped, Warnings } from './database-screen.tsx';
import { KeyBrowser, StoreFacts } from './key-browser.tsx';
import { LogWays } from './log-ways.tsx';
import { closeLog, useOpenedLog } from './opened-log.ts';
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

export function RealRun() {
  const simulated = useSession();
  const { files } = useOpenedLog();
  const log = useMemo(
    () => files?.log && { ...files.log, stored: (files.limitation !== 'foreign' && files.database?.members) || [] },
    [files],
  );
  useEffect(() => {
    simulated.pause();
    simulated.store.setState({ isFirst: false });
  }, [simulated]);
  if (files === undefined) return null;
  if (log !== undefined) return <Opened files={files} log={log} />;
  return files.database && files.store && <DatabaseScreen files={files} database={files.database} store={files.store} />;
}

function Opened({ files, log }: Pick<ScreenProps, 'files' | 'log'>) {
  const { realLog: words } = useWords(ETCD_WORDS);
  const index = useOpenedLog((state) => state.index);
  const [part, setPart] = useState(() => partAround(log, (index ?? Number.POSITIVE_INFINITY) - (log.steps[0]?.index ?? 1)));
  const [session, setSession] = useState<RecordedSession>();
  useEffect(() => {
    const { name, setup, frames } = recordingOf(words, log, part);
    const [origin, ...others] = frames;
    if (origin === undefined) return;
    const made = new RecordedSession({ name, setup, frames: [origin, ...others] });
    made.seek(part.at - part.from);
    setSession(made);
    return () => made.dispose();
  }, [words, log, part]);
  if (session === undefined) return null;
  const choose = (place: number) => {
    if (place >= part.from && place < part.to) session.seek(place - part.from);
    else setPart(partAround(log, place));
  };
  return (
    <SessionContext value={session}>
      <Screen files={files} log={log} from={part.from} choose={choose} />
    </SessionContext>
  );
}

interface ScreenProps {
  readonly files: OpenedSources;
  readonly log: Log;
  /** The place of the first frame. */
  readonly from: number;
  readonly choose: (place: number) => void;
}

function Screen({ files, log, from, choose }: ScreenProps) {
  const { realLog: words } = useWords(ETCD_WORDS);
  const session = useSession();
  const root = useMarks(session);
  const { number, told = '' } = useFrame();
  useEffect(() => {
    const listen = (event: KeyboardEvent) => press(event, session);
    window.addEventListener('keydown', listen);
    return () => window.removeEventListener('keydown', listen);
  }, [session]);
  const place = from + number;
  const step = log.steps[place];
  if (step === undefined) return null;
  const first = log.steps[0]?.index ?? 1;
  return (
    <main ref={root}>
      <section className={styles.screen} aria-label={words.title}>
        <header className={styles.head}>
          <h1>
            {words.title} <small>{words.member(idText(log.member), log.steps.length)}</small>
          </h1>
          <LogWays log={log} index={step.index} hasDatabase={files.database !== undefined} />
          <Button kind="strong" onClick={closeLog}>
            {words.close}
          </Button>
        </header>
        <RecordedStage refusal={words.refusedHere} />
        <div className={styles.said}>
          <p className={styles.sentence}>{told}</p>
          <Effect
            step={step}
            isKnown={log.base !== undefined && step.index > log.base}
            isCommitted={step.index <= Math.max(log.commit, log.base ?? 0)}
          />
          <p className={styles.hint}>{[votedOf(words, log, place), words.noRoles].filter(Boolean).join(' ')}</p>
          <Announcer text={told} step={place} />
        </div>
        <div className={styles.time}>
          <Timeline log={log} place={place} choose={choose} />
          <Steps />
        </div>
        <div className={styles.store}>
          <Warnings files={files} />
          <Entries steps={log.steps} place={place} onChoose={choose} />
          {log.isWhole && <StoreAfter log={log} step={step} onChoose={(index) => choose(index - first)} />}
          <StoredKeys files={files} log={log} step={step} />
          <Skipped />
        </div>
      </section>
    </main>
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
