/** How a scenario file is written, on one folded page. */

import { FILE_CLAIMS, STEP_VERBS, VIEW_NAMES } from '#scenario';
import { ManualLink } from '#ui/controls/manual-link.tsx';
import { useWords } from '#ui/feature-text.ts';
import { EXPORT_WORDS } from '#view/text';
import styles from './export.module.css';

export function FileHelp() {
  const { help, file } = useWords(EXPORT_WORDS).exports;
  return (
    <details className={styles.help}>
      <summary>{help.title}</summary>
      <p>{file.about}</p>
      <p>{help.moments}</p>
      <p>{help.nodes}</p>
      <p>{help.expect}</p>
      <p>
        {help.views} <Words words={VIEW_NAMES} />
      </p>
      <p>
        {help.commands} <Words words={STEP_VERBS} />
      </p>
      <p>
        {help.claims} <Words words={FILE_CLAIMS} /> {help.conditions}
      </p>
      <ManualLink page="scenarios">{help.reference}</ManualLink>
    </details>
  );
}

function Words({ words }: { readonly words: readonly string[] }) {
  return words.map((word) => (
    <code key={word} className={styles.word}>
      {word}
    </code>
  ));
}
