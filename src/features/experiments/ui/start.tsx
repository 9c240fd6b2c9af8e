/** The first page of the screen: common questions about the open cluster, and the built-in experiments. */

import { type ReactNode, useState } from 'react';
import { hrefOf } from '#page/route.ts';
import { type ClusterSetup, NEW_CLUSTER } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { ScreenPage, UpdateOffer } from '#ui/kit/screens.ts';
import { useSession, useSessionState } from '#ui/session-context.tsx';
import type { LinkProblem } from '../core/address.ts';
import { BUILT_IN } from '../core/built-in.ts';
import { QUESTIONS, type Question, questionSource } from '../core/questions.ts';
import { EXPERIMENT_WORDS } from '../text/index.ts';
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
    <ScreenPage label={words.label} width="wide">
      {problem && (
        <div role="alert" className={styles.error}>
          {words.link[problem]}
          {problem === 'later' && <UpdateOffer />}
        </div>
      )}
      <div className={styles.start}>
        <section>
          <h2>{words.askTitle}</h2>
          <p className={styles.note}>{isOwn ? words.ownProgram : words.askAbout(cluster.voters + cluster.learners)}</p>
          <div role="radiogroup" aria-label={words.askTitle}>
            {QUESTIONS.map((each) => (
              <label key={each} className={styles.row}>
                <input type="radio" name="question" checked={each === question} onChange={() => setQuestion(each)} />
                {words.question[each]}
              </label>
            ))}
          </div>
          <p className={styles.note}>{words.questionAbout[question]}</p>
          <CompareForm
            source={questionSource(question, cluster, words)}
            clusters={[cluster]}
            {...submitted.choice}
            onRun={(source, choice) => submit(choice, source)}
            onEdit={(source, choice) => submit(choice, source, { mode: 'edit' })}
          />
        </section>
        <section>
          <h2>{words.builtInTitle}</h2>
          {BUILT_IN.map(({ id }) => (
            <a key={id} className={styles.card} href={hrefOf({ screen: 'experiment', parameters: { id } })}>
              <strong>{words.builtIn[id].title}</strong>
              <span className={styles.note}>{words.builtIn[id].description}</span>
            </a>
          ))}
        </section>
      </div>
    </ScreenPage>
  );
}
