/** The three answers about the logs in the editor, each with its reason and the runs that show it. */

import { useMemo, useState } from 'react';
import {
  candidaciesOf,
  demonstrateFuture,
  demonstrateHistory,
  Explainer,
  fateOf,
  HISTORY_BUDGET,
  type Round,
  roundsToElect,
} from '#scenario';
import type { GivenLogs } from '#sim';
import { followsRaft } from '#sim';
import { Button } from '../../controls/button.tsx';
import { useWords } from '../../feature-text.ts';
import { features } from '../../installed-features.ts';
import { useSession, useSetup, useText } from '../../session-context.tsx';
import styles from './editor.module.css';
import { playDemonstration } from './open-logs.ts';
import { LOGS_EDITOR_WORDS } from './text/index.ts';
import type { Place } from './use-editor.ts';
import type { SearchResult } from './use-possibility.ts';

interface AnswersProps {
  readonly logs: GivenLogs;
  readonly place: Place;
  readonly possibility: SearchResult;
}

export function Answers({ logs, place, possibility }: AnswersProps) {
  const words = useWords(LOGS_EDITOR_WORDS).logsEditor;
  const { demonstration: notes } = words;
  const explainer = new Explainer(logs, words.language);
  const candidacies = useMemo(() => candidaciesOf(logs), [logs]);
  const fate = useMemo(() => fateOf(logs, place.node, place.index), [logs, place.node, place.index]);
  const selected = candidacies[place.node - 1];
  const { changed } = useText().rulebook;
  const isRaft = followsRaft(useSetup());
  return (
    <div className={styles.answers}>
      {!isRaft && <p>{changed.raftAnswers}</p>}
      <section aria-label={words.questions.possible} data-verdict={possibility.verdict}>
        <h2>{words.questions.possible}</h2>
        <PossibleAnswer logs={logs} possibility={possibility} />
      </section>
      <section aria-label={words.questions.electable}>
        <h2>
          <span aria-hidden="true">★ </span>
          {words.questions.electable}
        </h2>
        <p role="status">{explainer.electable()}</p>
        {selected !== undefined && <p className={styles.reason}>{explainer.candidacy(selected)}</p>}
        {selected?.canWin && (
          <ShowMe
            label={words.show.win}
            logs={logs}
            rounds={roundsToElect(logs, place.node)}
            result={notes.win(explainer.names([place.node]))}
          />
        )}
        <details>
          <summary>{words.allVotes}</summary>
          {candidacies.map((candidacy) => (
            <p key={candidacy.node}>{explainer.candidacy(candidacy)}</p>
          ))}
        </details>
      </section>
      <section aria-label={words.questions.fate}>
        <h2>{words.questions.fate}</h2>
        <p role="status">{fate.verdict === 'unknown' && fate.because === 'no-entry' ? words.chooseEntry : explainer.fate(fate)}</p>
        {fate.verdict !== 'unknown' &&
          (['kept', 'overwritten'] as const).map((end) => {
            const [rounds, result] = [fate[end], notes[end](fate.entry.index, fate.entry.term)];
            return rounds && <ShowMe key={end} label={words.show[end]} logs={logs} rounds={rounds} result={result} />;
          })}
      </section>
    </div>
  );
}

function PossibleAnswer({ logs, possibility }: Omit<AnswersProps, 'place'>) {
  const words = useWords(LOGS_EDITOR_WORDS).logsEditor;
  const explainer = new Explainer(logs, words.language);
  if (possibility.verdict === 'searching') return <p role="status">{words.searching(HISTORY_BUDGET)}</p>;
  if (possibility.verdict === 'failed') return <p role="status">{words.searchFailed}</p>;
  const history = possibility.verdict === 'possible' ? possibility.history : [];
  const others = possibility.verdict === 'impossible' ? possibility.flaws.slice(1).map((flaw) => explainer.flaw(flaw)) : [];
  return (
    <>
      <p role="status">{explainer.possibility(possibility)}</p>
      {others.map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
      {history.length > 0 && (
        <>
          <ShowMe label={words.show.history} logs={logs} rounds={history} result={words.demonstration.history} isHistory />
          <details>
            <summary>{words.history}</summary>
            {history.map((round) => (
              <p key={round.term}>{explainer.round(round)}</p>
            ))}
          </details>
        </>
      )}
    </>
  );
}

interface ShowMeProps {
  readonly label: string;
  readonly logs: GivenLogs;
  readonly rounds: readonly Round[];
  readonly result: string;
  /** The rounds lead to the logs, and do not start from them. */
  readonly isHistory?: boolean;
}

function ShowMe({ label, logs, rounds, result, isHistory = false }: ShowMeProps) {
  const session = useSession();
  const words = useWords(LOGS_EDITOR_WORDS).logsEditor;
  const [failedFor, setFailedFor] = useState<string>();
  const key = JSON.stringify([logs, rounds]);
  const show = async (): Promise<void> => {
    const paper = session.setup().algorithm === 'paper' ? await features().loadProgram({ algorithm: 'paper' }) : undefined;
    const run = (isHistory ? demonstrateHistory : demonstrateFuture)(words.demonstration.name, logs, rounds, paper);
    if (!(await playDemonstration(session, { logs, rounds, run, result }, words))) setFailedFor(key);
  };
  return failedFor === key ? <p role="alert">{words.noRun}</p> : <Button onClick={() => void show()}>{label}</Button>;
}
