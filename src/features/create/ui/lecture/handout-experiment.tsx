/** An experiment in the handout: its description, its plot, its table and its link. */
import { type ReactNode, useEffect, useState } from 'react';
import { hrefOf } from '#page/route.ts';
import type { ExperimentPicture } from '#ui/feature.ts';
import { useWords } from '#ui/feature-text.ts';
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
  const [drawn, setDrawn] = useState<{ readonly plot: ExperimentPicture | Error; readonly fragment: string }>();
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
  const figures = drawn.plot instanceof Error ? undefined : drawn.plot.figures;
  return (
    <div className={paper.scene} data-plot>
      <p>{description}</p>
      {drawn.plot instanceof Error ? (
        <span>{drawn.plot.message}</span>
      ) : (
        <PrintedPicture picture={drawn.plot} label={`${title}. ${figures?.summary ?? ''}`} />
      )}
      <LinkWithCode fragment={drawn.fragment} label={create.lecture.handout.openExperiment} />
      {figures && <Figures {...figures} />}
      {!(drawn.plot instanceof Error) && (
        // The printed picture includes these texts, which would make it too small on a slide.
        <div hidden data-for-slides>
          <PrintedPicture picture={drawn.plot.wide} label={`${title}. ${figures?.summary ?? ''}`} />
          {drawn.plot.comparison.length > 0 && <Figures title="" rows={drawn.plot.comparison} />}
          <p>{figures?.summary}</p>
        </div>
      )}
    </div>
  );
}

function Figures({ title, rows: [head = [], ...rows] }: Omit<NonNullable<ExperimentPicture['figures']>, 'summary'>): ReactNode {
  return (
    <table className={paper.percentiles}>
      {title !== '' && <caption>{title}</caption>}
      <thead>
        <tr>
          {head.map((name) => (
            <th key={name} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(([label, ...cells]) => (
          <tr key={label}>
            <th scope="row">{label}</th>
            {head.slice(1).map((name, column) => (
              <td key={name}>{cells[column]}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
