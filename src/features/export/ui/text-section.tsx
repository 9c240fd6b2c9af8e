/** Some steps of the run as text for other tools: a sequence diagram, a log with vector clocks, tables. */

import { useState } from 'react';
import type { FrameNumber } from '#sim';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { save, savedText } from '#ui/kit/files.ts';
import { Note, Row } from '#ui/kit/pages.ts';
import { diagramRun } from '#ui/kit/pictures.ts';
import { useSession, useSessionState } from '#ui/session-context.tsx';
import { BYTE_ORDER_MARK, callsCsv, fileStem, framesCsv, shivizLog } from '#view/export';
import { mermaidText, mermaidWarning } from '#view/space-time';
import { EXPORT_WORDS } from '#view/text';
import styles from './export.module.css';
import { RangeFields } from './range-fields.tsx';
import { PREVIEW_STEPS, TextPreview } from './text-preview.tsx';

export function TextSection({ format }: { readonly format: 'mermaid' | 'shiviz' | 'tables' }) {
  const text = useWords(EXPORT_WORDS);
  const { text: words, file, tabs, download } = text.exports;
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
  const write = (last: FrameNumber): string => {
    if (format === 'mermaid') return mermaidText(diagramRun(session), range.from, last, text);
    const steps = { from: range.from, to: last };
    return format === 'shiviz' ? shivizLog(frameAt, steps, text, session.setup()) : framesCsv(frameAt, steps);
  };
  return (
    <section className={styles.job} aria-label={tabs[format]} data-number-form>
      <TextPreview text={write(Math.min(range.to, range.from + PREVIEW_STEPS))} />
      <RangeFields from={from} to={to} head={head} onFrom={setFrom} onTo={setTo} />
      <Row className={styles.downloads}>
        {format === 'tables' ? (
          <>
            <Button type="submit" onClick={() => give('calls.csv', BYTE_ORDER_MARK + callsCsv(frameAt, range), 'text/csv')}>
              {download.calls}
            </Button>
            <Button kind="strong" type="submit" onClick={() => give('steps.csv', BYTE_ORDER_MARK + write(range.to), 'text/csv')}>
              {download.steps}
            </Button>
          </>
        ) : (
          <Button kind="strong" type="submit" onClick={() => give(format === 'mermaid' ? 'mmd' : 'shiviz.log', write(range.to))}>
            {file.download}
          </Button>
        )}
      </Row>
      <Note>{words.about[format]}</Note>
      <p className={styles.said} role="status" data-bad={warning !== undefined}>
        {warning === undefined ? said : text.screen.sentences([said, warning])}
      </p>
    </section>
  );
}
