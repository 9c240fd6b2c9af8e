/** The way from a recording or a replay back to its report. */
import type { ReactNode } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { Crumbs } from '#ui/kit/pages.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { exampleOf } from './example-logs.ts';
import { reportParameters, useIncident } from './incident.ts';

/** Returns the label of the open example; undefined for the user's own logs. */
export function useExampleLabel(): string | undefined {
  const { examples } = useWords(LOGS_WORDS).serverLogs;
  const example = exampleOf(useIncident(({ filesId }) => filesId));
  return example && examples.named(examples.incidents[example].title);
}

export function ReportCrumbs({ title }: { readonly title: string }): ReactNode {
  const { serverLogs: words } = useWords(LOGS_WORDS);
  const to = { screen: 'log-analysis', parameters: reportParameters(useIncident()) };
  return <Crumbs parents={[{ title: words.report, to }]}>{[title, useExampleLabel()].filter(Boolean).join(' · ')}</Crumbs>;
}
