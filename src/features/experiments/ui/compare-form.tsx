/** Lets the user pick a cluster option and its values, which become the variants of an experiment. */

import { type ReactNode, useMemo, useState } from 'react';
import { readExperiment } from '#scenario';
import type { ClusterSetup } from '#sim';
import { Button } from '#ui/controls/button.tsx';
import { useCloseMenu } from '#ui/controls/menu.tsx';
import { useWords } from '#ui/feature-text.ts';
import { Alert, Field } from '#ui/kit/pages.ts';
import { fileProblemText } from '#view/export';
import {
  COMPARABLE,
  type Comparable,
  comparableIn,
  isVariantStep,
  unitOf,
  valueIn,
  valueProblem,
  withComparison,
  withoutComparison,
} from '../core/questions.ts';
import { valuesIn } from '../core/value-list.ts';
import { EXPERIMENT_WORDS } from '../text/index.ts';
import styles from './experiments.module.css';

export interface Choice {
  readonly compared: Comparable | undefined;
  readonly typed: string;
}

interface CompareFormProps {
  /** A valid experiment, and the cluster of each of its variants. */
  readonly source: string;
  readonly clusters: readonly ClusterSetup[];
  /** The option that those variants compare. */
  readonly compared?: string | undefined;
  /** The values to begin with; by default those of the variants. */
  readonly typed?: string;
  readonly onRun: (source: string, choice: Choice) => void;
  readonly onEdit?: (source: string, choice: Choice) => void;
  /** Further fields, which come first. */
  readonly children?: ReactNode;
}

export function CompareForm({ source, clusters, compared, typed, onRun, onEdit, children }: CompareFormProps): ReactNode {
  const text = useWords(EXPERIMENT_WORDS);
  const words = text.experiments;
  const closeMenu = useCloseMenu();
  const base = useMemo(() => readExperiment(withoutComparison(source, words)), [source, words]);
  const cluster = base.ok ? base.file.cluster : (clusters[0] as ClusterSetup);
  const options = comparableIn(cluster);
  const [option, setOption] = useState(options.find((each) => each === compared));
  const [list, setList] = useState(option === undefined ? '' : (typed ?? clusters.map((each) => valueIn(each, option)).join(', ')));
  const [error, setError] = useState('');
  const hasValues = option !== undefined && COMPARABLE[option] !== '';
  const choose = (chosen: Comparable | undefined): void => {
    setOption(chosen);
    setList(chosen === undefined ? '' : COMPARABLE[chosen]);
    setError('');
  };
  const submit = (open: CompareFormProps['onRun']): void => {
    const values = hasValues ? valuesIn(list, unitOf(option)) : [];
    if (values === undefined) return setError(words.badValues[unitOf(option ?? 'voters')]);
    const changed = option === undefined ? withoutComparison(source, words) : withComparison(source, cluster, option, values, words);
    const read = readExperiment(changed);
    const [problem] = read.ok ? [] : read.problems;
    if (problem !== undefined) {
      const reason = values.map((value) => option && valueProblem(option, value, cluster, words)).find(Boolean);
      return setError(reason ?? words.chosen(labelAt(changed, problem.line), fileProblemText(text, problem)));
    }
    closeMenu();
    open(changed, { compared: option, typed: list });
  };
  return (
    <div className={styles.form}>
      {children}
      <Field label={words.compare}>
        <select data-first value={option ?? ''} onChange={({ target }) => choose(options.find((each) => each === target.value))}>
          <option value="">{words.nothing}</option>
          {options.map((each) => (
            <option key={each} value={each}>
              {words.option[each]}
            </option>
          ))}
        </select>
      </Field>
      {hasValues && (
        <Field label={words.values[unitOf(option)]}>
          <input
            value={list}
            aria-invalid={error !== ''}
            onChange={({ target }) => setList(target.value)}
            onKeyDown={(event) => {
              if (event.key !== 'Enter') return;
              event.preventDefault();
              submit(onRun);
            }}
          />
        </Field>
      )}
      <Notes option={option} source={source} />
      {error !== '' && <Alert>{error}</Alert>}
      <div className={styles.row}>
        <Button kind="strong" onClick={() => submit(onRun)}>
          {words.run}
        </Button>
        {onEdit && (
          <Button kind="link" onClick={() => submit(onEdit)}>
            {words.edit}
          </Button>
        )}
      </div>
    </div>
  );
}

function labelAt(source: string, line: number): string {
  return source.split('\n')[line - 1]?.split(':')[0]?.trim() ?? '';
}

function Notes({ option, source }: { readonly option: Comparable | undefined; readonly source: string }): ReactNode {
  const { experiments: words } = useWords(EXPERIMENT_WORDS);
  return (
    <>
      {option === 'electionTick' && <p className={styles.note}>{words.heartbeatFollows}</p>}
      {option === 'loss' && <p className={styles.note}>{words.lossIsFinal}</p>}
      {source.split('\n').some(isVariantStep) && <p className={styles.note}>{words.firstVariantSteps}</p>}
    </>
  );
}
