/** A run with its fingerprints, out; and a trace in, which is opened only when the run made again is the same. */

import { writeTrace } from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import { openTrace, Picker, save, savedText, useWork, withOneFile } from '#ui/kit/files.ts';
import { currentRun, framesOf } from '#ui/kit/run.ts';
import { UpdateOffer } from '#ui/kit/screens.ts';
import { useSession, useSessionState, useText } from '#ui/session-context.tsx';
import { fileStem } from '#view/export';
import styles from './export.module.css';

export function TraceSection() {
  const text = useText();
  const { trace: words, file, tabs } = text.exports;
  const session = useSession();
  const name = useSessionState((state) => state.name);
  const { said, busy, say, run } = useWork();
  const download = async () => {
    const { scenario } = currentRun(session);
    const called = words.name(fileStem(name));
    save(called, writeTrace(scenario, framesOf(session)), 'application/json');
    say(savedText(file, called));
  };
  const open = (picked: File) => run((stop) => withOneFile(text, picked, say, (each) => openTrace(session, text, each, say, stop)));
  return (
    <section className={styles.section} aria-labelledby="export-trace">
      <h3 id="export-trace">{tabs.trace}</h3>
      <p className={styles.about}>{words.about}</p>
      <div className={styles.row}>
        <Button onClick={() => void download()}>{words.download}</Button>
        <Picker label={words.open} disabled={busy} onPick={([file]) => open(file)} />
      </div>
      <p className={styles.said} role="status" data-bad={said?.bad}>
        {said?.text}
        {said?.offersUpdate && <UpdateOffer />}
      </p>
    </section>
  );
}
