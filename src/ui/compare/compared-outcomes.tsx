/** The two summaries side by side. Lines that differ are stressed and get room first. */
import type { ReactNode, Ref } from 'react';
import { mapPair, type Pair, SIDES, type Side } from '#sim';
import type { ComparedLine, ComparedOutcome } from '#view/compare';
import { transferSentences } from '#view/step';
import { sentenceOf } from '#view/text';
import { SessionContext, useText } from '../session-context.tsx';
import type { OpenComparison } from '../state/comparison.ts';
import { AllLinesButton } from '../story/outcome/outcome-block.tsx';
import { useFittedLines } from '../story/outcome/use-fitted-lines.ts';
import { Sentence } from '../story/sentence.tsx';
import { Announcer } from '../text/announcer.tsx';
import { NextSteps, verdictOf } from './next-steps.tsx';
import { cursorOf, outcomesAt } from './outcomes.ts';
import { usePosition, useTitles } from './use-position.ts';
import styles from './words.module.css';

interface ComparedOutcomesProps {
  readonly open: OpenComparison;
  readonly outcome: ComparedOutcome;
  readonly sides: readonly Side[];
  /** Names the commands that the second run could not repeat. */
  readonly note: string;
  readonly titles: Pair<string> | undefined;
  readonly isSlide: boolean;
}

/** The note is shown after the violation, and before most other lines. */
const NOTE_PRIORITY = 2.5;

export function ComparedOutcomes({ open, outcome, sides, note, titles, isSlide }: ComparedOutcomesProps): ReactNode {
  const text = useText();
  const names = useTitles(open);
  const cells = [undefined, { text: sentenceOf(note), step: outcome.steps[1] }] as const;
  const noteLines = note === '' ? [] : [{ key: 'commands', label: text.compare.commands, cells, differs: false, priority: NOTE_PRIORITY }];
  const lines = [...outcome.lines, ...noteLines];
  const [list, hidden] = useFittedLines(lines.flatMap((line) => sides.flatMap((side) => line.cells[side] ?? [])));
  const verdict = verdictOf(text, open, outcome);
  return (
    <>
      {sides.map((side) => (
        <SessionContext key={side} value={open.comparison.sessions[side]}>
          <h3 className={styles.headline} data-side={side} data-violation={outcome.hasViolation[side]}>
            {titles && <small>{titles[side]}</small>}
            <Sentence>{outcome.headlines[side]}</Sentence>
          </h3>
        </SessionContext>
      ))}
      <Lines ref={list} open={open} lines={lines} sides={sides} />
      <div className={styles.footer}>
        <strong>{verdict}</strong>
        <span data-paper="no">
          <NextSteps open={open} outcome={outcome} />
          {hidden > 0 && <AllLinesButton hidden={hidden} isSlide={isSlide} />}
        </span>
      </div>
      <Announcer
        text={[...SIDES.map((side) => `${names[side]}: ${outcome.headlines[side].text}`), verdict].join(' ')}
        step={outcome.steps[0]}
      />
    </>
  );
}

interface LinesProps {
  readonly open: OpenComparison;
  readonly lines: readonly ComparedLine[];
  readonly sides: readonly Side[];
  readonly ref?: Ref<HTMLUListElement>;
}

function Lines({ open: { comparison }, lines, sides, ref }: LinesProps): ReactNode {
  const { summary } = useText();
  const cellOf = ({ label, cells }: ComparedLine, side: Side): ReactNode => {
    const cell = cells[side];
    if (cell === undefined) return <span key={side} />;
    return (
      <SessionContext key={side} value={comparison.sessions[side]}>
        <button
          type="button"
          data-side={side}
          data-low=""
          title={summary.goToStep(cell.step)}
          onClick={() => void comparison.seek(side, cell.step)}
        >
          <b>{label}</b>{' '}
          <span>
            <Sentence>{cell.text}</Sentence>
          </span>
        </button>
      </SessionContext>
    );
  };
  return (
    <ul ref={ref} className={styles.lines} data-part="outcome">
      {lines
        .filter(({ cells }) => sides.some((side) => cells[side] !== undefined))
        .map((line) => (
          <li key={line.key} data-priority={line.priority} data-line={line.key.split(' ')[0]} data-differs={line.differs}>
            {sides.map((side) => cellOf(line, side))}
          </li>
        ))}
    </ul>
  );
}

/** All lines of both runs, for the panel. Away from the outcomes, they are the summaries so far. */
export function ComparedOutcomePanel({ open }: { readonly open: OpenComparison }): ReactNode {
  const text = useText();
  const titles = useTitles(open);
  const { outcome } = usePosition(open);
  const { lines, headlines } = outcome ?? outcomesAt(open, mapPair(open.comparison.sessions, cursorOf), text);
  const note = open.transfer === undefined ? '' : text.screen.sentences(transferSentences(text, open.transfer));
  return (
    <div className={styles.panel}>
      {SIDES.map((side) => (
        <section key={side}>
          <h2>{titles[side]}</h2>
          <p>{headlines[side].text}</p>
          <Lines open={open} lines={lines} sides={[side]} />
        </section>
      ))}
      <p>{note}</p>
    </div>
  );
}
