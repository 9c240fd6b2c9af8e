/** Ends the user's choice of a region. */
import { useWords } from '#ui/feature-text.ts';
import { useSession, useSessionState } from '#ui/session-context.tsx';
import { REGIONS_WORDS } from '../text/index.ts';
import styles from './regions-view.module.css';

export function FollowButton() {
  const session = useSession();
  const { overview: words } = useWords(REGIONS_WORDS);
  const chosen = useSessionState((state) => state.chosenRegion);
  if (chosen === null) return null;
  return (
    <button
      type="button"
      className={styles.follow}
      data-low=""
      data-paper="no"
      title={words.followMeans(chosen)}
      onClick={() => session.chooseRegion(null)}
    >
      {words.follow}
    </button>
  );
}
