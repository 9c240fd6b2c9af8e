/** The entry of a worker that computes trials of one experiment. The page ends it to cancel. */
import { fetchProgram } from '#programs';
import { loadVariantOptions, type ReadExperiment, readExperiment, runTrials } from '#scenario';

export interface TrialRequest {
  readonly source: string;
  readonly from: number;
  readonly to: number;
}

let read: ReadExperiment | undefined;

async function serve({ source, from, to }: TrialRequest): Promise<void> {
  read ??= readExperiment(source);
  if (!read.ok) throw new Error('The worker cannot read the experiment.');
  const { file } = read;
  postMessage(runTrials(file, await loadVariantOptions(file, fetchProgram), from, to));
}

// A rejected promise would not reach the page.
addEventListener('message', ({ data }: MessageEvent<TrialRequest>) => void serve(data).catch((error) => reportError(error)));
