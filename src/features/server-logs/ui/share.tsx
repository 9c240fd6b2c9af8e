/** The link to a report: its facts, and the run in which the simulator plays them. */

import { useEffect, useRef, useState } from 'react';
import { currentUrl } from '#page/address.ts';
import { linkForStudents, studentAddress } from '#page/student-address.ts';
import { encodeLink, openingScenario, presetScenario } from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { copyText, LocalAddress, LongLinkWarning } from '#ui/kit/links.ts';
import { Box, Note } from '#ui/kit/pages.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { ask } from './incident.ts';
import styles from './server-logs.module.css';

/** Returns undefined if the report has too many facts for a link. */
async function reportLink(isNeutral: boolean): Promise<string | undefined> {
  const { link, replay } = (await ask((remote) => remote.share(isNeutral))) ?? {};
  const fragment = await encodeLink({ scenario: replay?.scenario ?? openingScenario(), step: replay?.frame }, presetScenario);
  return link && new URL(`${fragment}${fragment.includes('?') ? '&' : '?'}server-logs=${link}`, new URL('.', currentUrl())).href;
}

export function Share() {
  const text = useWords(LOGS_WORDS);
  const { share: words } = text.serverLogs;
  const [isNeutral, setNeutral] = useState(true);
  const [isCopied, setCopied] = useState<boolean>();
  const [ownLink, setLink] = useState<string | undefined>('');
  const link = linkForStudents(ownLink ?? '', studentAddress.use());
  useEffect(() => {
    let isCurrent = true;
    setCopied(undefined);
    setLink('');
    void reportLink(isNeutral).then((made) => isCurrent && setLink(made));
    return () => {
      isCurrent = false;
    };
  }, [isNeutral]);
  const panel = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the note about a long link makes the panel taller.
  useEffect(() => void panel.current?.scrollIntoView({ block: 'nearest' }), [link]);
  return (
    <Box ref={panel} className={styles.share}>
      <p>{words.about}</p>
      <label>
        <input type="checkbox" checked={isNeutral} onChange={() => setNeutral(!isNeutral)} />
        {words.neutral}
      </label>
      {ownLink === undefined ? (
        <p role="status">{words.tooLong}</p>
      ) : (
        <div className={styles.copy}>
          <input readOnly aria-label={words.link} value={link} onFocus={({ target }) => target.select()} />
          <Button disabled={link === ''} onClick={() => void copyText(link).then(setCopied)}>
            {text.share.copy}
          </Button>
        </div>
      )}
      <Note role="status">
        {isCopied !== undefined && (isCopied ? text.share.copied : text.share.copyByHand)} <LongLinkWarning link={link} />
      </Note>
      <LocalAddress />
    </Box>
  );
}
