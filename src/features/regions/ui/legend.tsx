/** The legend of the Regions view. It lists only what the view currently shows. */
import { useWords } from '#ui/feature-text.ts';
import { REGIONS_WORDS } from '../text/index.ts';
import { type Overview, REPLICA_STATES } from '../view/index.ts';
import { MARKS } from './node-columns.tsx';
import styles from './regions-view.module.css';
import { ReplicaShape } from './replica-shape.tsx';

interface LegendProps {
  readonly overview: Overview;
  /** The key range shows symbols, for lack of room for words. */
  readonly hasSymbols: boolean;
  readonly hasProgress: boolean;
  readonly hasSyncs: boolean;
}

export function Legend({ overview: { regions, columns }, hasSymbols, hasProgress, hasSyncs }: LegendProps) {
  const { overview: words, regions: names } = useWords(REGIONS_WORDS);
  const replicas = columns.flatMap((column) => column.replicas);
  const states = REPLICA_STATES.filter((state) => state === 'leader' || replicas.some((replica) => replica.state === state));
  const impaired = regions.find(({ health }) => health !== 'healthy');
  const symbols: readonly (readonly [isShown: boolean, symbol: string, meaning: string])[] = [
    [impaired !== undefined, `${impaired?.available}/${impaired?.voters}`, words.marks.available],
    [hasSymbols && regions.some(({ leader }) => leader === 0), '?', words.marks.noLeader],
    [hasSymbols && regions.some(({ splitKey }) => splitKey !== undefined), '✂', words.marks.split],
    [replicas.some(({ isAsleep }) => isAsleep), MARKS.asleep, words.marks.asleep],
    [hasProgress, names.state(replicas[0]?.term ?? 0, replicas[0]?.applied ?? 0), words.marks.progress],
  ];
  return (
    <ul className={styles.legend} aria-label={words.legend}>
      {states.map((state) => (
        <li key={state}>
          <span className={styles.replica} data-state={state}>
            <ReplicaShape state={state} />
          </span>
          {words.states[state]}
        </li>
      ))}
      {replicas.some(({ change }) => change !== undefined) && (
        <li>
          <span className={styles.replica} data-mark="adding">
            ±
          </span>
          {words.marks.moving}
        </li>
      )}
      {symbols.map(
        ([isShown, symbol, meaning]) =>
          isShown && (
            <li key={meaning}>
              <b>{symbol}</b>
              {meaning}
            </li>
          ),
      )}
      {hasSyncs && (
        <li>
          <b className={styles.sync}>n</b>
          {words.marks.syncs}
        </li>
      )}
      <li>
        <span className={styles.replica} data-shown="true" />
        {words.marks.shown}
      </li>
    </ul>
  );
}
