/** Variants of a generated question for paper, followed by the answer key. */

import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { useText } from '#ui/session-context.tsx';
import { HOMEWORK_LIMITS, type LogQuestion, type QuestionSpec, seriesOf } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { answerText, explanationOf, optionsOf, promptOf } from '../view/index.ts';
import shared from './homework.module.css';
import { LogsTable } from './logs-table.tsx';
import styles from './question.module.css';
import { FIRST_SPEC, SpecFields } from './spec-fields.tsx';

const HIGHEST_SERIES = 9_999;

/** Returns 0 unless the text is a whole number from 1 to `most`. */
function wholeNumber(text: string, most: number): number {
  return /^\d+$/.test(text) && Number(text) <= most ? Number(text) : 0;
}

/** Generates one variant per task of the event loop, so that the page stays responsive. */
function useVariants(spec: QuestionSpec, series: number, count: number): readonly LogQuestion[] {
  const [variants, setVariants] = useState<readonly LogQuestion[]>([]);
  useEffect(() => {
    const source = seriesOf(spec, series);
    let timer: ReturnType<typeof setTimeout> | undefined;
    const extend = (made: readonly LogQuestion[]): void => {
      setVariants(made);
      if (made.length < count) timer = setTimeout(() => extend([...made, source.next().value]));
    };
    extend([]);
    return () => clearTimeout(timer);
  }, [spec, series, count]);
  return variants;
}

export function Print(): ReactNode {
  const { print: words } = useWords(HOMEWORK_WORDS).homework;
  const [spec, setSpec] = useState(FIRST_SPEC);
  const [countText, setCount] = useState('4');
  const [seriesText, setSeries] = useState(() => `${1 + Math.floor(Math.random() * HIGHEST_SERIES)}`);
  const [count, series] = [wholeNumber(countText, HOMEWORK_LIMITS.printedVariants), wholeNumber(seriesText, HIGHEST_SERIES)];
  const variants = useVariants(spec, series, series === 0 ? 0 : count);
  const named = variants.map((question, at) => ({ question, name: words.variant(series, at + 1) }));
  return (
    <>
      <section className={`${shared.card} ${styles.controls}`} aria-label={words.print}>
        <p>{words.about}</p>
        <div className={shared.row}>
          <SpecFields spec={spec} onChange={setSpec} />
          <label className={shared.field}>
            {words.count}
            <input
              inputMode="numeric"
              size={5}
              value={countText}
              aria-invalid={count === 0}
              onChange={({ target }) => setCount(target.value)}
            />
          </label>
          <label className={shared.field}>
            {words.series}
            <input
              inputMode="numeric"
              size={5}
              value={seriesText}
              aria-invalid={series === 0}
              onChange={({ target }) => setSeries(target.value)}
            />
          </label>
          <Button kind="strong" disabled={variants.length === 0 || variants.length < count} onClick={() => window.print()}>
            {words.print}
          </Button>
        </div>
        {count * series === 0 && <p role="alert">{words.range(1, count === 0 ? HOMEWORK_LIMITS.printedVariants : HIGHEST_SERIES)}</p>}
      </section>
      {named.length > 0 && (
        <div className={styles.paper}>
          {named.map((variant) => (
            <Variant key={variant.name} {...variant} />
          ))}
          <section className={styles.key} aria-label={words.key}>
            <h2>{words.key}</h2>
            {named.map((variant) => (
              <KeyEntry key={variant.name} {...variant} />
            ))}
          </section>
        </div>
      )}
    </>
  );
}

interface VariantProps {
  readonly question: LogQuestion;
  readonly name: string;
}

function Variant({ question, name }: VariantProps): ReactNode {
  const words = useWords(HOMEWORK_WORDS).homework;
  const { screen } = useText();
  return (
    <section className={styles.question} aria-label={name}>
      <h3>
        {name} <span className={styles.blank}>{words.print.name}</span>
      </h3>
      <LogsTable question={question} />
      <div>
        <p>{screen.sentences(promptOf(words, question))}</p>
        <ul className={styles.boxes}>
          {optionsOf(words, question).map(({ value, label }) => (
            <li key={value}>{label}</li>
          ))}
        </ul>
        <p className={styles.why}>{words.print.why}</p>
      </div>
    </section>
  );
}

function KeyEntry({ question, name }: VariantProps): ReactNode {
  const words = useWords(HOMEWORK_WORDS).homework;
  const text = useText();
  const language = useText().language;
  const reasons = useMemo(() => explanationOf(language, question), [language, question]);
  return (
    <div>
      <h3>
        {name}: {answerText(words, question)}
      </h3>
      <p>{text.screen.sentences(reasons)}</p>
    </div>
  );
}
