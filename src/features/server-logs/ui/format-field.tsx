/** Logs of a lab have the form that their author gave them: here it is described once. */
import { useId, useState } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { lineForm } from '../core/index.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { lineFormat, useIncident } from './incident.ts';
import styles from './server-logs.module.css';

const LINE = '10:12:07.368 [server 0, term 1, follower] votes for server 2';
const FORMAT = '{time} [server {member}, term {term}, {role}] {text}';

export function FormatField() {
  const { format: words } = useWords(LOGS_WORDS).serverLogs;
  const problem = useIncident((state) => state.problem?.code);
  const format = lineFormat.use();
  // Not as it is typed: it would close under the hand that empties the field.
  const [isKnown] = useState(format !== '');
  const help = useId();
  const isBad = format.trim() !== '' && lineForm(format) === undefined;
  return (
    <details className={styles.format} open={isKnown || problem === 'refused' || problem === 'no-fit'}>
      <summary>{words.title}</summary>
      <label>
        {words.label}
        <input
          value={format}
          spellCheck={false}
          autoCapitalize="off"
          autoComplete="off"
          placeholder={FORMAT}
          aria-invalid={isBad}
          aria-describedby={help}
          onChange={({ target }) => lineFormat.set(target.value)}
        />
      </label>
      <p role="status">{isBad && words.bad}</p>
      <div id={help}>
        <p>
          {words.how} {words.kept}
        </p>
        <dl>
          <dt>{words.line}</dt>
          <dd>{LINE}</dd>
          <dt>{words.format}</dt>
          <dd>{FORMAT}</dd>
        </dl>
      </div>
    </details>
  );
}
