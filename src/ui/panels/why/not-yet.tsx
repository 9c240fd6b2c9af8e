/** In place of what a panel says of the time to come, while a lesson asks about it. */
import styles from '../../controls/loading/not-loaded.module.css';
import { useText } from '../../session-context.tsx';

export function NotYet() {
  const { course } = useText();
  return <p className={styles.notYet}>{course.notYet}</p>;
}
