/** The plot with its table and the selected run, on the screen and in an embed. */

import { type ReactNode, useState } from 'react';
import type { RunId } from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import { Menu, MenuItem } from '#ui/controls/menu.tsx';
import { useWords } from '#ui/feature-text.ts';
import { formatPoint, type Parameters } from '../core/address.ts';
import { excerptOf, type RunExcerpt } from '../core/replay.ts';
import { EXPERIMENT_WORDS } from '../text/index.ts';
import { barValues } from '../view/bars.ts';
import { describe } from '../view/report.ts';
import { Chart } from './chart.tsx';
import styles from './experiments.module.css';
import type { PlotState } from './plot-state.ts';
import { SelectedRun, useReplay } from './selected-run.tsx';
import { Completion, Incidents, Progress } from './status.tsx';
import { Comparison, Figures } from './tables.tsx';

interface ResultsProps {
  readonly state: PlotState;
  readonly onChange: (changes: Parameters) => void;
  readonly onStep: (excerpt: RunExcerpt) => void;
  /** The controls after the choice of the measure, and those at the end of that row. */
  readonly menus?: ReactNode;
  readonly actions?: ReactNode;
  /** Stands above the table. */
  readonly editor?: ReactNode;
}

export function Results({ state, onChange, onStep, menus, actions, editor }: ResultsProps): ReactNode {
  const { experiments: words, language } = useWords(EXPERIMENT_WORDS);
  const { job, report, selected, isLogarithmic } = state;
  const run = useReplay(report.open.file, selected);
  const [hasChosen, setHasChosen] = useState(false);
  const select = (id: RunId): void => {
    setHasChosen(true);
    onChange({ point: formatPoint(id) });
  };
  const step = (): void => run && onStep(excerptOf(run, report.measure.name));
  const hasBars = barValues(report.measure) !== undefined;
  return (
    <div className={styles.results} data-editing={Boolean(editor)}>
      <div className={styles.main}>
        <div className={styles.row}>
          <Menu title={words.measure} face={words.chosen(words.measure, report.titleOf(report.measure.name))} hasArrow>
            {report.result.measures.map(({ name }, index) => (
              <MenuItem key={name} title={report.titleOf(name)} onClick={() => onChange({ measure: `${index + 1}` })} />
            ))}
          </Menu>
          {menus}
          {!hasBars && (
            <Button aria-pressed={isLogarithmic} onClick={() => onChange({ axis: isLogarithmic ? 'linear' : 'log' })}>
              {words.logarithmic}
            </Button>
          )}
          {actions}
        </div>
        <Incidents report={report} kind="violations" onSelect={select} />
        <Progress job={job} />
        <Completion job={job} report={report} />
        <Chart {...state} onSelect={select} onEnter={step} />
        <div className={styles.caption}>
          <p className={styles.headline}>{report.headline(selected?.variant)}</p>
          <p>{describe(report.open, language).description}</p>
          <p className={styles.note}>{report.assumptions}</p>
          <p className={styles.pointerHint}>{hasBars ? words.barHint : words.curveHint}</p>
          <p className={styles.keyHint}>{words.keys}</p>
        </div>
      </div>
      <div className={styles.side}>
        {editor}
        <Figures report={report} onSelect={select} />
        <Incidents report={report} kind="others" onSelect={select} />
        {selected && <SelectedRun report={report} id={selected} run={run} reveals={hasChosen} onStep={step} />}
        <Comparison report={report} />
      </div>
    </div>
  );
}
