/** Other futures of this run: what was done there instead, and how far it went. */
import { useStore } from 'zustand';
import type { Branch } from '#session';
import { branchLabel, branchName } from '../../compare/branches/branch-name.ts';
import { Button } from '../../controls/button.tsx';
import { useSession, useText } from '../../session-context.tsx';
import { openDialog } from '../../state/page-dialogs.ts';
import styles from './time.module.css';

export function Branches() {
  const session = useSession();
  const { branches: words } = useText().time;
  const list = useStore(session.store, () => session.branches());
  return (
    <section className={styles.section} aria-labelledby="branches-title">
      <h2 id="branches-title" className={styles.title}>
        {words.title}
      </h2>
      {list.length === 0 ? (
        <p className={styles.hint}>{words.none}</p>
      ) : (
        <ul className={styles.list} aria-labelledby="branches-title">
          {list.map((branch, position) => (
            <Row
              // biome-ignore lint/suspicious/noArrayIndexKey: a branch has no identity but its position.
              key={position}
              branch={branch}
              onCompare={() => openDialog('compare', `${position}`)}
            />
          ))}
        </ul>
      )}
    </section>
  );
}

function Row({ branch, onCompare }: { readonly branch: Branch; readonly onCompare: () => void }) {
  const session = useSession();
  const text = useText();
  const { branches: words } = text.time;
  const { acts, length } = branch;
  const { command: what, step } = branchLabel(text, session, branch);
  const name = branchName(text, session, branch);
  return (
    <li className={styles.branch}>
      <p className={styles.what}>
        <strong>{what}</strong> {acts.length > 1 && words.more(acts.length - 1)}
      </p>
      <p className={styles.hits}>
        {words.parted(step)} · {words.length(length)}
      </p>
      <div className={styles.acts}>
        <Button label={words.compareOf(name)} onClick={onCompare}>
          {words.compare}
        </Button>
        <Button label={words.switchOf(name)} onClick={() => void session.switchTo(branch)}>
          {words.switchTo}
        </Button>
      </div>
    </li>
  );
}
