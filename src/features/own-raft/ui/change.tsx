/** The name of a changed rule, and its lines beside those of the paper's program. */
import { type ReactNode, useMemo } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { diffOfChange, NAME_LENGTH, nameOfChange, withName } from '../core/paper/diff.ts';
import { OWN_WORDS } from '../text/index.ts';
import styles from './panel.module.css';
import { defaultName, edit, useSelectedSource, useWorkbench } from './workbench.ts';

export function Change(): ReactNode {
  const text = useWords(OWN_WORDS);
  const { paper: words } = text.own;
  const id = useWorkbench((state) => state.selected);
  const source = useSelectedSource();
  const diff = useMemo(() => diffOfChange(source), [source]);
  const name = nameOfChange(source);
  if (diff.length === 0) return null;
  return (
    <details key={id} className={styles.change} open={id.startsWith('link-')}>
      <summary>
        {words.yourChange(diff.length)} <b>{name}</b>
      </summary>
      <label className={styles.option}>
        {words.changeName}
        <input
          value={name}
          placeholder={defaultName(text, id)}
          maxLength={NAME_LENGTH}
          onChange={({ target }) => edit(withName(source, target.value))}
        />
      </label>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard. */}
      <pre translate="no" tabIndex={0}>
        {diff.map(({ sign, line, text: code }) => (
          <span key={`${sign}${line}`} data-sign={sign}>{`${sign} ${`${line}`.padStart(3)}  ${code}\n`}</span>
        ))}
      </pre>
    </details>
  );
}
