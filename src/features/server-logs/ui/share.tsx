/** The link to a report: its facts, and the run in which the simulator plays them. */

import { useEffect, useRef, useState } from 'react';
import { currentUrl } from '#page/address.ts';
import { linkForStudents, studentAddress } from '#page/student-address.ts';
import { encodeLink, openingScenario, presetScenario } from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { copyText, LONG_LINK, LocalAddress } from '#ui/kit/links.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { share, useIncident } from './incident.ts';
import styles from './server-logs.module.css';

export function Share() {
  const text = useWords(LOGS_WORDS);
  const { share: words } = text.serverLogs;
  const [isNeutral, setNeutral] = useState(true);
  const [isCopied, setCopied] = useState<boolean>();
  const shared = useIncident((state) => state.shared);
  const [ownLink, setLink] = useState('');
  const link = linkForStudents(ownLink, studentAddress.use());
  useEffect(() => share(isNeutral), [isNeutral]);
  useEffect(() => {
    setCopied(undefined);
    setLink('');
    if (shared?.link === undefined) return;
    const { replay, link: facts } = shared;
    const run = { scenario: replay?.scenario ?? openingScenario(), step: replay?.frame };
    void encodeLink(run, presetScenario).then((fragment) => {
      setLink(new URL(`${fragment}${fragment.includes('?') ? '&' : '?'}server-logs=${facts}`, new URL('.', currentUrl())).href);
    });
  }, [shared]);
  const panel = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the note about a long link makes the panel taller.
  useEffect(() => void panel.current?.scrollIntoView({ block: 'nearest' }), [link]);
  return (
    <div ref={panel} className={styles.share}>
      <p>{words.about}</p>
      <label>
        <input type="checkbox" checked={isNeutral} onChange={() => setNeutral(!isNeutral)} />
        {words.neutral}
      </label>
      {shared !== undefined && shared.link === undefined ? (
        <p role="status">{words.tooLong}</p>
      ) : (
        <div className={styles.copy}>
          <input readOnly aria-label={words.link} value={link} onFocus={({ target }) => target.select()} />
          <Button disabled={link === ''} onClick={() => void copyText(link).then(setCopied)}>
            {text.share.copy}
          </Button>
        </div>
      )}
      <p role="status" className={styles.hint}>
        {isCopied !== undefined && (isCopied ? text.share.copied : text.share.copyByHand)}{' '}
        {link.length > LONG_LINK && words.long(link.length)}
      </p>
      <LocalAddress />
    </div>
  );
}
