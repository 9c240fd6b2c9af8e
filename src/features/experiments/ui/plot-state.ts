/** The state of an experiment's plot, which follows from its job and the parameters of its address. */
import { useMemo } from 'react';
import type { RunId } from '#scenario';
import { useText } from '#ui/session-context.tsx';
import { type Parameters, parsePoint } from '../core/address.ts';
import type { OpenExperiment } from '../core/open.ts';
import { Report } from '../view/report.ts';
import { type Job, useJob } from './job.ts';

export interface PlotState {
  readonly job: Job;
  readonly report: Report;
  readonly isLogarithmic: boolean;
  readonly selected: RunId | undefined;
}

export function usePlotState(open: OpenExperiment, { measure, axis, point }: Parameters): PlotState {
  const { language } = useText();
  const [job, { result }] = useJob(open);
  const report = useMemo(() => new Report(open, result, language, Number(measure) - 1), [open, result, language, measure]);
  const selected = useMemo(() => parsePoint(open.file, point), [open, point]);
  return { job, report, selected, isLogarithmic: axis === undefined ? open.builtIn?.isLogarithmic === true : axis === 'log' };
}
