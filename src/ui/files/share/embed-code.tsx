/** HTML that shows this moment in somebody else's page, or the oEmbed answer that holds it. */
import { useState } from 'react';
import { Button } from '../../controls/button.tsx';
import { useSessionState, useText } from '../../session-context.tsx';
import { scenarioWords } from '../../state/library.ts';
import { useRunTitle } from '../use-run-title.ts';
import { copyText } from './copy.ts';
import { embedHtml, oembedJson } from './embed-html.ts';
import { withoutPreview } from './moment.ts';
import styles from './share.module.css';

/** The code appears at the end of a dialog that may scroll. */
function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

export function EmbedCode({ link }: { readonly link: string }) {
  const text = useText();
  const { share } = text;
  const name = useSessionState((state) => state.name);
  const title = useRunTitle() ?? scenarioWords(text, name).title;
  const [oembed, setOembed] = useState(false);
  const [copy, setCopy] = useState<{ readonly code: string; readonly isDone: boolean }>();
  if (link === '') return null;
  const code = (oembed ? oembedJson : embedHtml)(withoutPreview(link), share.embedTitle(title));
  return (
    <div ref={reveal} className={styles.embed}>
      <p className={styles.muted}>{share.embedText}</p>
      <textarea
        className={styles.code}
        readOnly
        rows={6}
        value={code}
        aria-label={oembed ? share.oembedCode : share.embedCode}
        onFocus={(event) => event.target.select()}
      />
      <div className={styles.ways}>
        <Button onClick={() => void copyText(code).then((isDone) => setCopy({ code, isDone }))}>{share.copyCode}</Button>
        <Button aria-pressed={oembed} onClick={() => setOembed(!oembed)}>
          {share.oembed}
        </Button>
      </div>
      <p className={styles.muted} role="status">
        {copy?.code === code && (copy.isDone ? share.codeCopied : share.copyByHand)}
      </p>
    </div>
  );
}
