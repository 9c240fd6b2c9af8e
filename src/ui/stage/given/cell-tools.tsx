/** The edits of the selected entry and its row, for a mouse or a finger. */

import { GIVEN_LIMITS } from '#sim';
import { Button } from '../../controls/button.tsx';
import { useWords } from '../../feature-text.ts';
import { termColours } from '../log/entry-cell.tsx';
import styles from './editor.module.css';
import { Field } from './field.tsx';
import { LOGS_EDITOR_WORDS } from './text/index.ts';
import type { Editor } from './use-editor.ts';

const TERMS_OFFERED = 9;

export function CellTools({ editor: { logs, place, edit } }: { readonly editor: Editor }) {
  const words = useWords(LOGS_EDITOR_WORDS).logsEditor;
  const { node, index } = place;
  const { entries = [], label = '' } = logs[node - 1] ?? {};
  const entry = entries[index - 1];
  const first = Math.max(1, ((entry ?? entries.at(-1))?.term ?? 1) - 6);
  return (
    <fieldset className={styles.tools} aria-label={words.selected(node, index)}>
      <span className={styles.terms}>
        {Array.from({ length: TERMS_OFFERED }, (_, at) => first + at).map((term) => (
          <button
            key={term}
            type="button"
            style={termColours(term)}
            aria-label={words.setTerm(term)}
            title={words.setTerm(term)}
            aria-pressed={entry?.term === term}
            onClick={() => edit({ type: 'set-term', node, index, term })}
          >
            {term}
          </button>
        ))}
      </span>
      <Button disabled={entry === undefined} onClick={() => edit({ type: 'remove-entry', node, index })}>
        {words.removeEntry}
      </Button>
      <Button disabled={entry === undefined} onClick={() => edit({ type: 'truncate', node, index })}>
        {words.truncate}
      </Button>
      <Field
        aria-label={words.command}
        placeholder={words.command}
        maxLength={GIVEN_LIMITS.command}
        disabled={entry === undefined}
        value={entry?.command ?? ''}
        onText={(command) => edit({ type: 'set-command', node, index, command })}
      />
      <Field
        aria-label={words.field(words.columns.label, node)}
        placeholder={words.columns.label}
        maxLength={GIVEN_LIMITS.label}
        value={label}
        onText={(text) => edit({ type: 'set-label', node, label: text.replace(/^\(|\)$/g, '') })}
      />
      <Button disabled={logs.length === 1} onClick={() => edit({ type: 'remove-node', node })}>
        {words.removeNode(node)}
      </Button>
    </fieldset>
  );
}
