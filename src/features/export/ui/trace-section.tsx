/** A run with its fingerprints, out; and a trace in, which is opened only when the run made again is the same. */

import { useState } from 'react';
import { writeTrace } from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { openTrace, Picker, save, savedText, useWork, withOneFile } from '#ui/kit/files.ts';
import { Note, Row } from '#ui/kit/pages.ts';
import { currentRun, framesOf } from '#ui/kit/run.ts';
import { UpdateOffer } from '#ui/kit/screens.ts';
import { useSession, useSessionState } from '#ui/session-context.tsx';
import { fileStem } from '#view/export';
import { EXPORT_WORDS } from '#view/text';
import styles from './export.module.css';
import { PREVIEW_STEPS, TextPreview } from './text-preview.tsx';

export function TraceSection() {
  const text = useWords(EXPORT_WORDS);
  const { trace: words, file, tabs } = text.exports;
  const session = useSession();
  const name = useSessionState((state) => state.name);
  const { said, busy, say, run } = useWork();
  const [preview] = useState(() => writeTrace(currentRun(session).scenario, [...framesOf(session)].slice(0, PREVIEW_STEPS)));
  const download = async () => {
    const { scenario } = currentRun(session);
    const called = words.name(fileStem(name));
    save(called, writeTrace(scenario, framesOf(session)), 'application/json');
    say(savedText(file, called));
  };
  const open = (picked: File) => run((stop) => withOneFile(text, picked, say, (each) => openTrace(session, text, each, say, stop)));
  return (
    <section className={styles.job} aria-label={tabs.trace}>
      <TextPreview text={preview} />
      <Row className={styles.downloads}>
        <Picker label={words.open} disabled={busy} onPick={([file]) => open(file)} />
        <Button kind="strong" onClick={() => void download()}>
          {words.download}
        </Button>
      </Row>
      <Note>{words.about}</Note>
      <p className={styles.said} role="status" data-bad={said?.bad}>
        {said?.text}
        {said?.offersUpdate && <UpdateOffer />}
      </p>
    </section>
  );
}
