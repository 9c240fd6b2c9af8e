/** An experiment in the handout: its description, its plot and its link. */
import { type ReactNode, useEffect, useState } from 'react';
import { hrefOf } from '#page/route.ts';
import { useWords } from '#ui/feature-text.ts';
import type { Picture } from '#ui/kit/pictures.ts';
import { useExperiments } from '#ui/kit/slides.ts';
import { CREATE_WORDS } from '../../text/index.ts';
import paper from './handout.module.css';
import { LinkWithCode, PrintedPicture } from './handout-figure.tsx';

interface HandoutExperimentProps {
  readonly experiment: string;
  readonly position: number;
  readonly onDone: (position: number) => void;
}

export function HandoutExperiment({ experiment, position, onDone }: HandoutExperimentProps): ReactNode {
  const { create, language } = useWords(CREATE_WORDS);
  const experiments = useExperiments(true);
  const [drawn, setDrawn] = useState<{ readonly plot: Picture | Error; readonly fragment: string }>();
  useEffect(() => {
    if (experiments === undefined) return;
    const plotted = experiments.svgOf(experiment, language).catch((error: Error) => error);
    void Promise.all([plotted, experiments.destinationOf(experiment)]).then(([plot, destination]) => {
      setDrawn({ plot, fragment: hrefOf(destination) });
      onDone(position);
    });
  }, [experiments, experiment, language, position, onDone]);
  if (drawn === undefined) return null;
  const { title = '', description } = experiments?.describe(experiment, language) ?? {};
  return (
    <div className={paper.scene} data-plot>
      <p>{description}</p>
      {drawn.plot instanceof Error ? <span>{drawn.plot.message}</span> : <PrintedPicture picture={drawn.plot} label={title} />}
      <LinkWithCode fragment={drawn.fragment} label={create.lecture.handout.openExperiment} />
    </div>
  );
}
