/** Lines of the logs. Pressed, a line shows those around it. */
import { useEffect, useState } from 'react';
import { useWords } from '#ui/feature-text.ts';
import type { Place, Quote } from '../core/index.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { withNames } from '../view/index.ts';
import { quote, useIncident } from './incident.ts';
import styles from './server-logs.module.css';

interface EvidenceProps {
  readonly places: readonly Place[];
  readonly files: readonly string[];
}

export function Evidence({ places, files }: EvidenceProps) {
  const { serverLogs: words } = useWords(LOGS_WORDS);
  const isLinked = useIncident((state) => state.isLinked);
  if (isLinked) {
    const named = places.map(({ file, line }) => words.place(files[file] || words.pasted, line));
    return (
      <p>
        {words.and(named)}. {words.share.noText}
      </p>
    );
  }
  return (
    <ul className={styles.evidence}>
      {places.map((place) => (
        <Line key={`${place.file} ${place.line}`} place={place} file={files[place.file] ?? ''} />
      ))}
    </ul>
  );
}

function Line({ place, file }: { readonly place: Place; readonly file: string }) {
  const { serverLogs: words } = useWords(LOGS_WORDS);
  const members = useIncident(({ report }) => report?.members);
  const [isOpen, setOpen] = useState(false);
  const [found, setFound] = useState<Quote>();
  useEffect(() => void quote(place).then(setFound), [place]);
  return (
    <li>
      <button type="button" className={styles.line} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <b>{words.place(file || words.pasted, place.line)}</b> <code>{withNames(found?.record ?? '', members ?? [])}</code>
      </button>
      {isOpen && found !== undefined && (
        <ol className={styles.around} start={found.first}>
          {found.lines.map((line, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: lines of a file stay in their places.
            <li key={i} value={found.first + i} hidden={line === ''} aria-current={found.first + i === place.line ? 'true' : undefined}>
              <code>{line}</code>
            </li>
          ))}
        </ol>
      )}
    </li>
  );
}
