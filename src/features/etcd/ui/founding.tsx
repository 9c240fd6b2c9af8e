/** How a cluster comes to be, and how many members it should have. */
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { useFrame, useSession } from '#ui/session-context.tsx';
import { ETCD_WORDS } from '../text/index.ts';
import { foundingCommands, SIZES } from '../view/index.ts';
import styles from './etcd.module.css';

/** The preset that shows each way step by step. */
const PRESETS = { list: 'etcd-static', discovery: 'etcd-discovery', join: 'etcd-bootstrap' } as const;

export function Founding() {
  const { founding: words } = useWords(ETCD_WORDS);
  const session = useSession();
  const { nodes } = useFrame();
  const voters = nodes.reduce((most, { conf }) => Math.max(most, conf.voters.length), 0);
  const commands = foundingCommands(Math.max(1, voters));
  return (
    <details className={styles.real}>
      <summary>{words.title}</summary>
      {(['list', 'discovery', 'join'] as const).map((way) => (
        <div key={way}>
          <p className={styles.hint}>{words[way]}</p>
          <pre>{commands[way].join('\n')}</pre>
          <Button onClick={() => void session.openPreset(PRESETS[way])}>{words.watch[way]}</Button>
        </div>
      ))}
      <p className={styles.hint}>{words.even}</p>
      <table className={styles.sizes}>
        <thead>
          <tr>
            <th scope="col">{words.members}</th>
            <th scope="col">{words.majority}</th>
            <th scope="col">{words.spare}</th>
          </tr>
        </thead>
        <tbody>
          {SIZES.map(({ members, majority, spare, isEven }) => (
            <tr key={members} data-even={isEven} aria-current={members === voters || undefined}>
              <td>{members}</td>
              <td>{majority}</td>
              <td>{spare}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </details>
  );
}
