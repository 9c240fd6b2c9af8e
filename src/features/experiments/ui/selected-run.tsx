/** The run of the selected point, which is played again with its frames. */

import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import {
  allViolations,
  type ExperimentFile,
  type FileRun,
  fileOfTrial,
  loadRunOptions,
  outcomeOf,
  playScenarioFile,
  type RunId,
} from '#scenario';
import { Part } from '#session';
import { Button } from '#ui/controls/button.tsx';
import { useBox } from '#ui/controls/use-box.ts';
import { useWords } from '#ui/feature-text.ts';
import { features } from '#ui/installed-features.ts';
import { inPieces } from '#ui/kit/files.ts';
import { DrawingView } from '#ui/kit/shapes.ts';
import { fileTroubleText } from '#view/export';
import { propertyLabel } from '#view/step';
import { excerptOf } from '../core/replay.ts';
import { EXPERIMENT_WORDS } from '../text/index.ts';
import { runDrawing } from '../view/diagram.ts';
import type { Report } from '../view/report.ts';
import styles from './experiments.module.css';

/** Returns undefined while the run is being played. */
export function useReplay(file: ExperimentFile, id: RunId | undefined): FileRun | undefined {
  const [played, setPlayed] = useState<{ readonly id: RunId; readonly run: FileRun }>();
  useEffect(() => {
    if (id === undefined) return;
    const stop = new AbortController();
    const single = fileOfTrial(file, id);
    void new Part(() => loadRunOptions(single, features().loadProgram))
      .fetch()
      .then((options) => inPieces(playScenarioFile(single, options), () => undefined, stop.signal))
      .then((run) => run && setPlayed({ id, run }));
    return () => stop.abort();
  }, [file, id]);
  return played?.id === id ? played?.run : undefined;
}

interface SelectedRunProps {
  readonly report: Report;
  readonly id: RunId;
  readonly run: FileRun | undefined;
  /** Scrolls the run into view. On a phone it stands below the table. */
  readonly reveals: boolean;
  readonly onStep: () => void;
}

export function SelectedRun({ report, id, run, reveals, onStep }: SelectedRunProps): ReactNode {
  const text = useWords(EXPERIMENT_WORDS);
  const { experiments: words, screen } = text;
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    if (reveals && run !== undefined) section.current?.scrollIntoView({ block: 'nearest' });
  }, [reveals, run]);
  const { name } = report.measure;
  const value = run?.measures?.find((each) => each.name === name && each.isReached)?.value ?? null;
  const outcome = run === undefined ? 'finished' : outcomeOf(run, name);
  const violation = run?.frames.slice(-1).flatMap(allViolations)[0];
  return (
    <section ref={section} className={styles.run}>
      <h2>{words.runTitle(id.seed, report.labels[id.variant] ?? '')}</h2>
      {violation && <p className={styles.error}>{screen.top.violated(propertyLabel(text, violation.property))}</p>}
      <p>{run === undefined ? '…' : report.runText(id.variant, { value, ...(outcome !== 'finished' && { outcome }) })}</p>
      {run?.trouble && value === null && <p>{fileTroubleText(text, run.trouble)}</p>}
      {run === undefined ? <div className={styles.diagram} /> : <Diagram key={name} run={run} measure={name} />}
      <Button kind="strong" disabled={run === undefined} onClick={onStep}>
        {words.step}
      </Button>
    </section>
  );
}

function Diagram({ run, measure }: { readonly run: FileRun; readonly measure: string }): ReactNode {
  const text = useWords(EXPERIMENT_WORDS);
  const [box, { width }] = useBox();
  const drawing = useMemo(() => {
    const excerpt = { frames: run.frames, setup: run.scenario.cluster, ...excerptOf(run, measure) };
    return width === 0 ? undefined : runDrawing(excerpt, width, text);
  }, [run, measure, width, text]);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the diagram.
    <div ref={box} className={styles.diagram} role="img" aria-label={text.spaceTime.label} tabIndex={0}>
      {drawing && <DrawingView drawing={drawing} />}
    </div>
  );
}
