/** Some steps of the run as text for other tools: a sequence diagram, a log with vector clocks, tables. */
import { useState } from 'react';
import type { FrameNumber } from '#sim';
import { Button } from '#ui/controls/button.tsx';
import { save, savedText } from '#ui/kit/files.ts';
import { diagramRun } from '#ui/kit/pictures.ts';
import { useSession, useSessionState, useText } from '#ui/session-context.tsx';
import { BYTE_ORDER_MARK, callsCsv, fileStem, framesCsv, shivizLog } from '#view/export';
import { mermaidText, mermaidWarning } from '#view/space-time';
import styles from './export.module.css';
import { RangeFields } from './range-fields.tsx';

export function TextSection() {
  const text = useText();
  const { text: words, file, tabs } = text.exports;
  const session = useSession();
  const name = useSessionState((state) => state.name);
  const head = useSessionState((state) => state.head);
  const [from, setFrom] = useState(0);
  const [to, setTo] = useState(head);
  const [said, setSaid] = useState('');
  const [warning, setWarning] = useState<string>();
  const range = { from: Math.min(from, to, head), to: Math.min(Math.max(from, to), head) };
  const frameAt = (number: FrameNumber) => session.frame(number);
  const give = (ending: string, content: string, type = 'text/plain') => {
    const called = words.name(fileStem(name), range.from, range.to, ending);
    save(called, content, type);
    setSaid(savedText(file, called));
    setWarning(ending === 'mmd' ? mermaidWarning(content, text) : undefined);
  };
  const mermaid = () => give('mmd', mermaidText(diagramRun(session), range.from, range.to, text));
  return (
    <section className={styles.section} aria-labelledby="export-text">
      <h3 id="export-text">{tabs.text}</h3>
      <p className={styles.about}>{words.about}</p>
      <RangeFields from={from} to={to} head={head} onFrom={setFrom} onTo={setTo} />
      <div className={styles.row}>
        <Button onClick={mermaid}>{words.mermaid}</Button>
        <Button onClick={() => give('shiviz.log', shivizLog(frameAt, range, text))}>{words.shiviz}</Button>
        <Button onClick={() => give('steps.csv', BYTE_ORDER_MARK + framesCsv(frameAt, range), 'text/csv')}>{words.frames}</Button>
        <Button onClick={() => give('calls.csv', BYTE_ORDER_MARK + callsCsv(frameAt, range), 'text/csv')}>{words.calls}</Button>
      </div>
      <p className={styles.said} role="status" data-bad={warning !== undefined}>
        {warning === undefined ? said : text.screen.sentences([said, warning])}
      </p>
    </section>
  );
}
