/** The end of the course: the safety argument, and each rule with what it protects. It prints on one page. */
import { type ReactNode, useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import { Button } from '../../controls/button.tsx';
import { ScreenPage } from '../../controls/screens/screen-page.tsx';
import { usePrintedPage } from '../../files/share/printed-page.ts';
import { useText } from '../../session-context.tsx';
import { courseSection } from '../content/chapters/sections.ts';
import { proofText } from '../content/proofs/words.ts';
import styles from '../lesson/learn-screen.module.css';
import { ProofLines } from '../slides/proof/lines.tsx';
import { SlideText } from '../slides/slide-text.tsx';
import { ruleTable } from './rule-table.ts';
import { ContinueWithPart } from './ways-on.tsx';

export function SummaryPage(): ReactNode {
  const text = useText();
  const { course: words, language } = text;
  const argument = courseSection('summary-argument', language);
  const proof = proofText('proof-leader-completeness', language);
  const printedPage = usePrintedPage();
  const page = useIsPrinting() ? printedPage : '';
  return (
    <ScreenPage label={words.course}>
      <article className={`${styles.chapter} ${styles.summary}`}>
        <a href="#learn">{words.allChapters}</a>
        <h2>{words.summary.title}</h2>
        <section>
          <h3>{argument.title}</h3>
          <SlideText text={argument.problem} page={page} />
        </section>
        <section>
          <h3>{words.proof.title(proof.title)}</h3>
          <p>{proof.claim}</p>
          <ProofLines lines={proof.lines.map(({ brief }) => brief)} />
        </section>
        <section>
          <h3>{text.compare.ruleTable.title}</h3>
          <SlideText text={ruleTable(text)} page={page} />
        </section>
        <p className={styles.address}>{words.summary.online(`${printedPage}#learn?chapter=summary`)}</p>
        <div className={styles.more} data-paper="no">
          <Button onClick={() => window.print()}>{words.summary.print}</Button>
          <ContinueWithPart part="etcd" />
        </div>
      </article>
    </ScreenPage>
  );
}

function useIsPrinting(): boolean {
  const [isPrinting, setPrinting] = useState(false);
  useEffect(() => {
    const listening = new AbortController();
    for (const type of ['beforeprint', 'afterprint'])
      addEventListener(type, () => flushSync(() => setPrinting(type === 'beforeprint')), { signal: listening.signal });
    return () => listening.abort();
  }, []);
  return isPrinting;
}
