/** Names a lesson's algorithm where the stage has no banner that does: for etcd's Raft, in the paper's figures and in a challenge. */

import type { ReactNode } from 'react';
import { type CourseRun, isFigureView } from '#scenario';
import { COURSE_WORDS } from '#view/text';
import { useWords } from '../../feature-text.ts';
import { useIsUprightPhone } from '../../state/layout.ts';
import styles from './lesson.module.css';

export function AlgorithmName({ run }: { readonly run: CourseRun }): ReactNode {
  const { screen, course } = useWords(COURSE_WORDS);
  const isEtcd = run.scenario.cluster.algorithm === undefined;
  const isChallenge = run.start !== undefined;
  // On a phone, the name would push a challenge's buttons into a second row.
  if (useIsUprightPhone() && isChallenge) return null;
  if (!isEtcd && !isChallenge && !isFigureView(run.file.view?.name ?? 'cluster')) return null;
  return <span className={styles.algorithm}>{isEtcd ? screen.cluster.algorithmName : course.paperName}</span>;
}
