/** Shows whether a key's history is linearizable and why, and lets the user choose a key. */

import type { CallRecord } from '#sim';
import { Button } from '#ui/controls/button.tsx';
import { Icon, type IconName } from '#ui/controls/icon.tsx';
import { useWords } from '#ui/feature-text.ts';
import { CALLS_WORDS } from '../text/index.ts';
import { type KeyLine, type KeyVerdict, verdictText } from '../view/index.ts';

import styles from './calls.module.css';

const ICONS: Readonly<Record<KeyVerdict['verdict'], IconName>> = {
  linearizable: 'check',
  illegal: 'alert',
  unknown: 'help',
  checking: 'time',
  failed: 'stop',
};

interface VerdictLineProps {
  readonly line: KeyLine;
  /** The number of keys that the verdict covers. `line` is the key with the worst verdict among them. */
  readonly keys: number;
  readonly onAgain: () => void;
  readonly onShow: (record: CallRecord) => void;
}

export function VerdictLine({ line: { key, calls, verdict }, keys, onAgain, onShow }: VerdictLineProps) {
  const text = useWords(CALLS_WORDS);
  const words = text.history;
  const name = words.verdict[verdict.verdict];
  const isLinearizable = verdict.verdict === 'linearizable';
  const blocked = verdict.verdict === 'illegal' ? calls.find(({ call }) => call.call === verdict.blocked) : undefined;
  return (
    <div className={styles.verdict} data-verdict={verdict.verdict}>
      <div role="status">
        <strong className={styles.name}>
          <Icon name={ICONS[verdict.verdict]} size={16} />
          {keys === 1 || isLinearizable ? name : words.key(key, name)}
        </strong>
        <p className={styles.reason}>{keys > 1 && isLinearizable ? words.allKeysPlaced(keys) : verdictText(text, calls, verdict)}</p>
      </div>
      {blocked !== undefined && <Button onClick={() => onShow(blocked)}>{words.show(blocked.call.askedIn)}</Button>}
      {verdict.verdict === 'failed' && <Button onClick={onAgain}>{words.again}</Button>}
    </div>
  );
}

interface KeyChoiceProps {
  readonly lines: readonly KeyLine[];
  /** The chosen key, or undefined if all keys are shown. */
  readonly chosen: string | undefined;
  readonly onChoose: (key: string | undefined) => void;
}

export function KeyChoice({ lines, chosen, onChoose }: KeyChoiceProps) {
  const { history: words } = useWords(CALLS_WORDS);
  return (
    <fieldset className={styles.keys}>
      <legend className="hidden-text">{words.keys}</legend>
      <Button className={styles.key} aria-pressed={chosen === undefined} onClick={() => onChoose(undefined)}>
        {words.allKeys}
      </Button>
      {lines.map(({ key, verdict }) => (
        <Button
          key={key}
          className={styles.key}
          data-verdict={verdict.verdict}
          aria-label={words.key(key, words.verdict[verdict.verdict])}
          aria-pressed={chosen === key}
          onClick={() => onChoose(key)}
        >
          <Icon name={ICONS[verdict.verdict]} size={13} />
          <bdi>{key}</bdi>
        </Button>
      ))}
    </fieldset>
  );
}
