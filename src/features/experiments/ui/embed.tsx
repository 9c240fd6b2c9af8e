/** An experiment inside another page. It has no session, so a run opens in a new tab. */

import { type ReactNode, useState } from 'react';
import { currentUrl } from '#page/address.ts';
import { bookmarksOf, encodeLink, fragmentParameters } from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { PlainShell } from '#ui/kit/app.ts';
import { addressOf } from '#ui/kit/links.ts';
import { experimentAt, type Parameters } from '../core/address.ts';
import type { OpenExperiment } from '../core/open.ts';
import type { RunExcerpt } from '../core/replay.ts';
import { EXPERIMENT_WORDS } from '../text/index.ts';
import { describe } from '../view/report.ts';
import styles from './experiments.module.css';
import { usePlotState } from './plot-state.ts';
import { Results } from './results.tsx';
import { Problem, Verdict } from './status.tsx';

const linkedParameters = (): Parameters => Object.fromEntries(fragmentParameters(currentUrl().hash));

function openTab(fragment: string): void {
  window.open(addressOf(fragment, {}), '_blank', 'noopener');
}

async function stepThrough({ scenario, beats, from }: RunExcerpt, { file }: OpenExperiment): Promise<void> {
  openTab(await encodeLink({ scenario, step: from, view: file.view, bookmarks: bookmarksOf(beats) }, () => undefined));
}

export function ExperimentEmbed(): ReactNode {
  return (
    <PlainShell>
      <Linked />
    </PlainShell>
  );
}

function Linked(): ReactNode {
  const { experiments: words } = useWords(EXPERIMENT_WORDS);
  const [open] = useState(() => experimentAt(linkedParameters()));
  if (typeof open === 'string')
    return (
      <p role="alert" className={styles.error}>
        {words.link[open]}
      </p>
    );
  return 'file' in open ? <Embedded open={open} /> : <Problem problems={open.problems} />;
}

function Embedded({ open }: { readonly open: OpenExperiment }): ReactNode {
  const { share, language } = useWords(EXPERIMENT_WORDS);
  const [parameters, setParameters] = useState(linkedParameters);
  const state = usePlotState(open, parameters);
  return (
    <main className={`${styles.screen} ${styles.embed}`}>
      <div className={styles.head}>
        <h1>{describe(open, language).title}</h1>
        <Verdict report={state.report} />
        <Button kind="plain" onClick={() => openTab(currentUrl().hash)}>
          {share.frame.open}
        </Button>
      </div>
      <Results
        state={state}
        onChange={(changes) => setParameters({ ...parameters, ...changes })}
        onStep={(excerpt) => void stepThrough(excerpt, open)}
      />
    </main>
  );
}
