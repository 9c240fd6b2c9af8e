/** The first page of the screen: common questions about the open cluster, and the built-in experiments. */

import { type ReactNode, useState } from 'react';
import { type ClusterSetup, NEW_CLUSTER } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { Alert, Box, Card, Cards, Field, Note, Page, Section } from '#ui/kit/pages.ts';
import { UpdateOffer } from '#ui/kit/screens.ts';
import { useSession, useSessionState } from '#ui/session-context.tsx';
import type { LinkProblem } from '../core/address.ts';
import { BUILT_IN } from '../core/built-in.ts';
import { QUESTIONS, type Question, questionSource } from '../core/questions.ts';
import { EXPERIMENT_WORDS } from '../text/index.ts';
import { CardPlot } from './card-plot.tsx';
import { type Choice, CompareForm } from './compare-form.tsx';
import styles from './experiments.module.css';
import { launch } from './launch.ts';

/** The last question that was submitted, which the form shows again after Back. */
let submitted: { readonly question: Question; readonly choice?: Choice } = { question: 'crash' };

export function Start({ problem }: { readonly problem: LinkProblem | undefined }): ReactNode {
  const { experiments: words } = useWords(EXPERIMENT_WORDS);
  const session = useSession();
  const open = useSessionState(() => session.scenario().cluster);
  const isOwn = open.code !== undefined || open.algorithm === 'own';
  const cluster: ClusterSetup = isOwn ? { ...NEW_CLUSTER, voters: open.voters, algorithm: 'paper' } : open;
  const [question, setQuestion] = useState(submitted.question);
  const submit = (choice: Choice, ...launched: Parameters<typeof launch>): void => {
    submitted = { question, choice };
    void launch(...launched);
  };
  return (
    <Page title={words.title} lead={words.about}>
      {problem && (
        <Alert>
          {words.link[problem]}
          {problem === 'later' && <UpdateOffer />}
        </Alert>
      )}
      <Box className={styles.ask}>
        <div>
          <h2>{words.askTitle}</h2>
          <Note>{isOwn ? words.ownProgram : words.askAbout(cluster.voters + cluster.learners)}</Note>
        </div>
        <CompareForm
          source={questionSource(question, cluster, words)}
          clusters={[cluster]}
          {...submitted.choice}
          onRun={(source, choice) => submit(choice, source)}
          onEdit={(source, choice) => submit(choice, source, { mode: 'edit' })}
        >
          <Field label={words.measure}>
            <select value={question} onChange={({ target }) => setQuestion(target.value as Question)}>
              {QUESTIONS.map((each) => (
                <option key={each} value={each}>
                  {words.question[each]}
                </option>
              ))}
            </select>
          </Field>
          <Note>{words.questionAbout[question]}</Note>
        </CompareForm>
      </Box>
      <Section title={words.builtInTitle}>
        <Cards columns={4}>
          {BUILT_IN.map(({ id }) => (
            <Card key={id} {...words.cards[id]} picture={<CardPlot id={id} />} to={{ screen: 'experiment', parameters: { id } }} />
          ))}
        </Cards>
      </Section>
    </Page>
  );
}
