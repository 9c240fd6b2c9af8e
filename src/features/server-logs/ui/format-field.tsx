/** Logs of a lab have the form that their author gave them: here it is described once. */
import { useEffect, useId, useState } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { Box, Field } from '#ui/kit/pages.ts';
import { lineForm } from '../core/index.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { lineFormat, useIncident } from './incident.ts';
import styles from './server-logs.module.css';

const LINE = '10:12:07.368 [server 0, term 1, follower] votes for server 2';
const FORMAT = '{time} [server {member}, term {term}, {role}] {text}';

/** The field is shown from the start if it has a format, and opens when logs are refused. */
export function useFormatToggle(): readonly [isShown: boolean, toggle: () => void] {
  const problem = useIncident((state) => state.problem?.code);
  const [isShown, setShown] = useState(lineFormat.get() !== '');
  useEffect(() => {
    if (problem === 'refused' || problem === 'no-fit') setShown(true);
  }, [problem]);
  return [isShown, () => setShown(!isShown)];
}

export function FormatField() {
  const { format: words } = useWords(LOGS_WORDS).serverLogs;
  const format = lineFormat.use();
  const help = useId();
  const isBad = format.trim() !== '' && lineForm(format) === undefined;
  return (
    <Box className={styles.format}>
      <Field label={words.label}>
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
      </Field>
      <p role="status">{isBad && words.bad}</p>
      <div id={help} className={styles.formatHelp}>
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
    </Box>
  );
}
