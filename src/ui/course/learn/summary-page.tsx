/** The end of the course: the safety argument, and each rule with what it protects. It prints on one page. */

import { type ReactNode, useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import { COURSE_WORDS } from '#view/text';
import { Button } from '../../controls/button.tsx';
import { Page } from '../../controls/screens/page.tsx';
import { Row, Section } from '../../controls/screens/section.tsx';
import { useWords } from '../../feature-text.ts';
import { usePrintedPage } from '../../files/share/printed-page.ts';
import { courseSection } from '../content/chapters/sections.ts';
import { proofText } from '../content/proofs/words.ts';
import { ProofLines } from '../slides/proof/lines.tsx';
import { SlideText } from '../slides/slide-text.tsx';
import styles from './chapter.module.css';
import { CourseContents } from './course-contents.tsx';
import { ruleTable } from './rule-table.ts';
import { ContinueWithEtcd, SUMMARY } from './ways-on.tsx';

export function SummaryPage(): ReactNode {
  const text = useWords(COURSE_WORDS);
  const { course: words, language } = text;
  const argument = courseSection('summary-argument', language);
  const proof = proofText('proof-leader-completeness', language);
  const printedPage = usePrintedPage();
  const page = useIsPrinting() ? printedPage : '';
  return (
    <Page
      title={words.summary.title}
      actions={<Button onClick={() => window.print()}>{words.summary.print}</Button>}
      contents={<CourseContents open={SUMMARY} />}
      className={styles.summary}
      isProse
    >
      <article className={styles.chapter}>
        <Section title={argument.title}>
          <SlideText text={argument.problem} page={page} />
        </Section>
        <Section title={words.proof.title(proof.title)}>
          <p>{proof.claim}</p>
          <ProofLines lines={proof.lines.map(({ brief }) => brief)} />
        </Section>
        <Section title={text.compare.ruleTable.title}>
          <SlideText text={ruleTable(text)} page={page} />
        </Section>
        <p className={styles.address}>{words.summary.online(`${printedPage}#learn?chapter=summary`)}</p>
        <Row data-paper="no">
          <ContinueWithEtcd />
        </Row>
      </article>
    </Page>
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
