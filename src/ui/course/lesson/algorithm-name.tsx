/** Names a lesson's algorithm where the stage has no banner that does: for etcd's Raft, and in the paper's figures. */
import type { ReactNode } from 'react';
import { type CourseRun, isFigureView } from '#scenario';
import { useText } from '../../session-context.tsx';
import styles from './lesson.module.css';

export function AlgorithmName({ run }: { readonly run: CourseRun }): ReactNode {
  const { screen, course } = useText();
  const isEtcd = run.scenario.cluster.algorithm === undefined;
  if (!isEtcd && !isFigureView(run.file.view?.name ?? 'cluster')) return null;
  return <span className={styles.algorithm}>{isEtcd ? screen.cluster.algorithmName : course.paperName}</span>;
}
