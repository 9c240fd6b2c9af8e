/** In place of what a panel says of the time to come, while a lesson asks about it. */

import { COURSE_WORDS } from '#view/text';
import styles from '../../controls/loading/not-loaded.module.css';
import { useWords } from '../../feature-text.ts';

export function NotYet() {
  const { course } = useWords(COURSE_WORDS);
  return <p className={styles.notYet}>{course.notYet}</p>;
}
