/** The screen of experiments. Its address holds all of its state. */

import { type ReactNode, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { LAB, navigate, setRouteParameters, useRoute } from '#page/route.ts';
import { Button } from '#ui/controls/button.tsx';
import { lazy } from '#ui/controls/loading/lazy.ts';
import { Menu, MenuItem } from '#ui/controls/menu.tsx';
import { useWords } from '#ui/feature-text.ts';
import { Crumbs, Page } from '#ui/kit/pages.ts';
import { openRun } from '#ui/kit/run.ts';
import { ScreenPage } from '#ui/kit/screens.ts';
import { useSession } from '#ui/session-context.tsx';
import { experimentAt } from '../core/address.ts';
import { BUILT_IN } from '../core/built-in.ts';
import type { OpenExperiment } from '../core/open.ts';
import { withRunsLine } from '../core/questions.ts';
import type { RunExcerpt } from '../core/replay.ts';
import { EXPERIMENT_WORDS } from '../text/index.ts';
import { describe, type Report } from '../view/report.ts';
import { CompareForm } from './compare-form.tsx';
import styles from './experiments.module.css';
import { launch, pick } from './launch.ts';
import { type PlotState, usePlotState } from './plot-state.ts';
import { Results } from './results.tsx';
import { savedExperiments } from './saved.ts';
import { ShareDialog } from './share.tsx';
import { SlideBody } from './slide.tsx';
import { Start } from './start.tsx';
import { Verdict } from './status.tsx';

const Editor = lazy(async () => (await import('./editor.tsx')).Editor);

const START = { screen: 'experiment' };
const RUN_COUNTS = [100, 400, 1_000, 4_000, 10_000];

export function ExperimentScreen(): ReactNode {
  const { experiments: words } = useWords(EXPERIMENT_WORDS);
  const { id, file, runs } = useRoute().parameters;
  const open = useMemo(() => ((id ?? file) === undefined ? undefined : experimentAt({ id, file, runs })), [id, file, runs]);
  if (typeof open !== 'object') return <Start problem={open} />;
  return 'file' in open ? (
    <Experiment open={open} />
  ) : (
    <Page title={words.label} above={<Crumbs parents={[{ title: words.title, to: START }]}>{words.edit}</Crumbs>}>
      <Editor source={open.source} />
    </Page>
  );
}

function Experiment({ open }: { readonly open: OpenExperiment }): ReactNode {
  const { experiments: words, screen, language } = useWords(EXPERIMENT_WORDS);
  const session = useSession();
  const { parameters } = useRoute();
  const state = usePlotState(open, parameters);
  const [isSharing, setIsSharing] = useState(false);
  const isEditing = parameters.mode === 'edit';
  const stepThrough = async ({ scenario, beats, from, to }: RunExcerpt): Promise<void> => {
    navigate(LAB);
    await openRun(session, open.builtIn ? { ...scenario, name: describe(open, language).title } : scenario, to, beats);
    session.chooseView(open.file.view ?? null);
    session.seek(from);
  };
  return (
    <ScreenPage label={words.label} className={styles.screen}>
      <div className={styles.head}>
        <Crumbs parents={[{ title: words.title, to: START }]} />
        <h1 className="hidden-text">{describe(open, language).title}</h1>
        <Menu title={words.builtInTitle} face={<strong className={styles.name}>{describe(open, language).title}</strong>} hasArrow>
          {BUILT_IN.map(({ id }) => (
            <MenuItem key={id} title={words.builtIn[id].title} onClick={() => void launch(id)} />
          ))}
          <hr />
          <MenuItem title={words.askTitle} onClick={() => navigate(START)} />
        </Menu>
        <Verdict report={state.report} />
        <Button kind="plain" onClick={() => setRouteParameters({ mode: 'present' })}>
          {screen.top.present}
        </Button>
        <Button aria-haspopup="dialog" onClick={() => setIsSharing(true)}>
          {screen.top.share}
        </Button>
      </div>
      <Results
        state={state}
        onChange={setRouteParameters}
        onStep={(excerpt) => void stepThrough(excerpt)}
        menus={<Menus report={state.report} />}
        actions={
          <Button
            className={styles.end}
            aria-pressed={isEditing}
            onClick={() => setRouteParameters({ mode: isEditing ? undefined : 'edit' })}
          >
            {words.edit}
          </Button>
        }
        editor={isEditing && <Editor source={open.source} />}
      />
      {isSharing && <ShareDialog {...state} onClose={() => setIsSharing(false)} />}
      {parameters.mode === 'present' && <Presented state={state} />}
    </ScreenPage>
  );
}

/** The menus that change the text of the experiment. An edit that has not been run stays in the editor. */
function Menus({ report }: { readonly report: Report }): ReactNode {
  const { words, open, labels } = report;
  const { runs, variants } = open.file.experiment;
  const { parameters } = useRoute();
  const run = (source: string): void => void launch(source, pick(parameters, 'measure', 'axis', 'mode', 'draft', 'saved'));
  // A new comparison is not stored, because it would replace variants that the user wrote.
  const setRuns = (count: number): void => {
    const [{ saved = '' }, source] = [parameters, withRunsLine(open.source, count)];
    if (savedExperiments.read(saved)?.source === open.source) savedExperiments.write(saved, source);
    run(source);
  };
  return (
    <>
      <Menu title={words.compare} face={words.chosen(words.compare, labels[0] === '' ? words.nothing : report.variantsTitle)} hasArrow>
        <CompareForm source={open.source} clusters={variants.map(({ cluster }) => cluster)} compared={report.comparedOption} onRun={run} />
      </Menu>
      <Menu title={words.runsEach(runs)} face={words.runsEach(runs)} hasArrow>
        {RUN_COUNTS.map((count) => (
          <MenuItem key={count} title={words.runsEach(count)} onClick={() => setRuns(count)} />
        ))}
      </Menu>
    </>
  );
}

/** The slide over the whole window. As a modal dialog it closes with Escape and returns the focus. */
function Presented({ state }: { readonly state: PlotState }): ReactNode {
  const dialog = useRef<HTMLDialogElement>(null);
  const { words } = state.report;
  useLayoutEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog ref={dialog} className={styles.presented} aria-label={words.label} onClose={() => setRouteParameters({ mode: undefined })}>
      <SlideBody state={state}>
        <Button kind="plain" onClick={() => dialog.current?.close()}>
          {words.leave}
        </Button>
      </SlideBody>
    </dialog>
  );
}
