/** An assignment, or variants of one generated question, for paper. The answer key follows on its own page. */

import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { NumberInput } from '#ui/controls/number-input.tsx';
import { useWords } from '#ui/feature-text.ts';
import { DecisionBoard } from '#ui/kit/decision.ts';
import { Box, Field, Note, Row } from '#ui/kit/pages.ts';
import { OutdatedCopies } from '#ui/kit/stored-work.ts';
import {
  type Assignment,
  fingerprintOf,
  HOMEWORK_LIMITS,
  NEW_SERIES,
  pointsOf,
  type QuestionSpec,
  seriesOf,
  tasksInOrder,
  type Worksheet,
} from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { sectionTitle } from '../view/index.ts';
import { dueText } from './due-text.ts';
import shared from './homework.module.css';
import { copiesIn } from './lesson-items.ts';
import { LogsTable } from './logs-table.tsx';
import { isOmitted, type PrintedQuestion, printedTask, printedVariant } from './printed-questions.ts';
import styles from './question.module.css';
import { useView } from './route.ts';
import { FIRST_SPEC, SpecFields } from './spec-fields.tsx';
import { useWorksheet } from './use-worksheet.ts';

const HIGHEST_SERIES = 99_999;

/** One printed copy: the questions of an assignment, or a single generated one. */
interface Variant {
  readonly name: string;
  readonly questions: readonly PrintedQuestion[];
}

/** An assignment always begins with the same series, so that a key printed later fits the sheets. */
function firstSeries(assignment: Assignment | undefined): number {
  const seed =
    assignment === undefined ? Math.floor(Math.random() * HIGHEST_SERIES) : Number.parseInt(fingerprintOf(assignment).slice(0, 8), 16);
  return NEW_SERIES + (seed % (HIGHEST_SERIES - NEW_SERIES));
}

/** Generates one variant per task of the event loop, so that the page stays responsive. */
function useVariants(source: Worksheet | QuestionSpec | undefined, series: number, count: number): readonly Variant[] {
  const { homework: words, language } = useWords(HOMEWORK_WORDS);
  const [made, setMade] = useState<{ readonly source: unknown; readonly series: number; readonly variants: readonly Variant[] }>();
  useEffect(() => {
    if (source === undefined) return undefined;
    const generated = 'tasks' in source ? undefined : seriesOf(source, series);
    const questionsOf = (number: number): readonly PrintedQuestion[] =>
      'tasks' in source
        ? source.sections
            .flatMap((section) => tasksInOrder(section, `${series}-${number}`))
            .map((task) => printedTask(language, source, task, `${series}-${number}`))
        : [generated?.next().value ?? []].flat().map((question) => printedVariant(language, question));
    let timer: ReturnType<typeof setTimeout> | undefined;
    const extend = (variants: readonly Variant[]): void => {
      setMade({ source, series, variants });
      const number = variants.length + 1;
      if (number <= count)
        timer = setTimeout(() => extend([...variants, { name: words.print.variant(series, number), questions: questionsOf(number) }]));
    };
    extend([]);
    return () => clearTimeout(timer);
  }, [source, series, count, language, words]);
  return made !== undefined && made.source === source && made.series === series ? made.variants : [];
}

export function Print(): ReactNode {
  const { print: words, untitled } = useWords(HOMEWORK_WORDS).homework;
  const { assignment } = useView();
  const [isSingle, setSingle] = useState(false);
  const printed = isSingle ? undefined : assignment;
  const sheet = useWorksheet(printed);
  const [spec, setSpec] = useState(FIRST_SPEC);
  const [count, setCount] = useState(assignment === undefined ? 4 : 1);
  const [series, setSeries] = useState(() => firstSeries(assignment));
  const variants = useVariants(printed === undefined ? spec : sheet, series, count);
  const omitted = sheet?.tasks.filter(isOmitted).length ?? 0;
  // A click on Print can itself change the count, by taking the focus from its field, so printing waits for the variants.
  const [wantsPrint, setWantsPrint] = useState(false);
  useEffect(() => {
    if (!wantsPrint || variants.length !== count) return;
    setWantsPrint(false);
    window.print();
  }, [wantsPrint, variants, count]);
  return (
    <>
      <Box className={`${shared.stack} ${shared.section}`} data-paper="no">
        <Note>{words.about}</Note>
        <Row className={shared.fields} data-number-alerts>
          {assignment !== undefined && (
            <Field label={words.what}>
              <select value={`${isSingle}`} onChange={({ target }) => setSingle(target.value === 'true')}>
                <option value="false">{assignment.title || untitled}</option>
                <option value="true">{words.single}</option>
              </select>
            </Field>
          )}
          {printed === undefined && <SpecFields spec={spec} onChange={setSpec} />}
          <Field label={words.count}>
            <NumberInput
              name={words.count}
              size={6}
              range={{ least: 1, most: HOMEWORK_LIMITS.printedVariants }}
              value={count}
              onChange={setCount}
            />
          </Field>
          <Field label={words.series}>
            <NumberInput name={words.series} size={6} range={{ least: 1, most: HIGHEST_SERIES }} value={series} onChange={setSeries} />
          </Field>
          <Button kind="strong" type="submit" aria-busy={wantsPrint} onClick={() => setWantsPrint(true)}>
            {words.print}
          </Button>
        </Row>
        {omitted > 0 && <p>{words.omitted(omitted)}</p>}
        <OutdatedCopies copies={copiesIn(printed)} />
      </Box>
      {variants.length > 0 && (
        <div className={styles.paper}>
          {variants.map((variant) =>
            sheet === undefined ? (
              <SingleSheet key={variant.name} {...variant} />
            ) : (
              <AssignmentSheet key={variant.name} sheet={sheet} {...variant} />
            ),
          )}
          <AnswerKey variants={variants} sheet={sheet} />
        </div>
      )}
    </>
  );
}

function SingleSheet({ name, questions: [question] }: Variant): ReactNode {
  const { print: words } = useWords(HOMEWORK_WORDS).homework;
  return (
    question && (
      <Question label={name} question={question} Heading="h2">
        {name} <span className={styles.blank}>{words.name}</span>
      </Question>
    )
  );
}

function AssignmentSheet({ sheet, name, questions }: Variant & { readonly sheet: Worksheet }): ReactNode {
  const { homework: words, language } = useWords(HOMEWORK_WORDS);
  const { assignment, sections, tasks } = sheet;
  const titles = sections.flatMap((section) => section.tasks.map(() => sectionTitle(words, section)));
  return (
    <section className={styles.sheet} aria-label={name}>
      <header>
        <h2>{assignment.title || words.untitled}</h2>
        <p>{[name, words.points(pointsOf(tasks)), dueText(language, assignment)].filter(Boolean).join(' · ')}</p>
        <p className={styles.blank}>{words.print.name}</p>
        <p className={shared.instructions}>{assignment.instructions}</p>
      </header>
      {tasks.map((task, at) => (
        <Question key={task.key} label={words.question.number(task.key)} question={questions[at] as PrintedQuestion}>
          {task.key} {titles[at]} <span>{words.points(pointsOf([task]))}</span>
        </Question>
      ))}
    </section>
  );
}

interface QuestionProps {
  readonly label: string;
  readonly question: PrintedQuestion;
  readonly Heading?: 'h2' | 'h3';
  /** The heading. */
  readonly children: ReactNode;
}

function Question({
  label,
  question: { logs, decision, blanks, asked, title, prompt, options },
  Heading = 'h3',
  children,
}: QuestionProps): ReactNode {
  const { homework: words, screen } = useWords(HOMEWORK_WORDS);
  return (
    <section className={styles.question} aria-label={label}>
      <Heading>{children}</Heading>
      {decision !== undefined ? <DecisionBoard situation={decision} /> : logs !== undefined && <LogsTable logs={logs} asked={asked} />}
      <div>
        {title && <strong>{title}</strong>}
        <p>{screen.sentences(prompt)}</p>
        <ul className={styles.boxes}>
          {options.map((option) => (
            <li key={option}>{option}</li>
          ))}
        </ul>
        {blanks?.map((name) => (
          <p key={name} className={styles.line}>
            {name}
          </p>
        ))}
        <p className={styles.why}>{words.print.why}</p>
      </div>
    </section>
  );
}

function AnswerKey({ variants, sheet }: { readonly variants: readonly Variant[]; readonly sheet: Worksheet | undefined }): ReactNode {
  const { homework: words, screen } = useWords(HOMEWORK_WORDS);
  const entries = useMemo(
    () =>
      variants.flatMap(({ name, questions }, copy) =>
        questions.flatMap((question, at) => {
          const task = sheet?.tasks[at];
          if (task === undefined) return [{ name, ...question }];
          // Only generated questions differ between the copies.
          const number = words.question.number(task.key);
          return task.identity.variant !== undefined
            ? [{ name: `${name} · ${number}`, ...question }]
            : copy === 0
              ? [{ name: number, ...question }]
              : [];
        }),
      ),
    [variants, sheet, words],
  );
  return (
    <section className={styles.key} aria-label={words.print.key}>
      <h2>{[words.print.key, sheet?.assignment.title].filter(Boolean).join(' · ')}</h2>
      {entries.map(({ name, answer, reasons }) => (
        <div key={name}>
          <h3>
            {name}: {answer}
          </h3>
          <p>{screen.sentences(reasons)}</p>
        </div>
      ))}
    </section>
  );
}
