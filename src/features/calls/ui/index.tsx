/** The history of client calls: the verdict of each key, the drawing, one call in words, and the same as a table. */

import { useEffect, useMemo, useRef, useState } from 'react';
import type { CallRecord } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { useSessionState } from '#ui/session-context.tsx';
import { useSidePanel } from '#ui/tabs.ts';
import { CALLS_WORDS } from '../text/index.ts';
import { type KeyLine, keyLines } from '../view/index.ts';
import { CallTable } from './call-table.tsx';
import styles from './calls.module.css';
import { Figure } from './figure.tsx';
import { useGoTo } from './use-go-to.ts';
import { useHistory } from './use-history.ts';
import { useVerdicts } from './use-verdicts.ts';
import { KeyChoice, VerdictLine } from './verdict-line.tsx';

export { Picture } from './picture.tsx';

export function Panel() {
  const calls = useHistory();
  return calls.length > 0 && <History calls={calls} />;
}

function History({ calls }: { readonly calls: readonly CallRecord[] }) {
  const { history: words } = useWords(CALLS_WORDS);
  const head = useSessionState((state) => state.head);
  const { byKey, again } = useVerdicts(calls);
  const [wanted, setWanted] = useState<string>();
  const goTo = useGoTo();
  const [shown, setShown] = useState<number>();
  const lines = useMemo(() => keyLines(calls, (key) => byKey.get(key) ?? { verdict: 'checking' }), [calls, byKey]);
  const chosen = lines.find(({ key }) => key === wanted);
  const show = (record: CallRecord) => {
    goTo(record);
    setShown(record.call.call);
  };
  const section = useRef<HTMLElement>(null);
  const request = useSidePanel((state) => state.request);
  useEffect(() => {
    if (request?.tab === 'calls') section.current?.scrollIntoView({ block: 'nearest' });
  }, [request]);
  const drawn = chosen?.calls ?? calls;
  return (
    <section ref={section} className={styles.panel} aria-label={words.title}>
      <h2 className={styles.heading}>{words.title}</h2>
      {lines.length > 1 && <KeyChoice lines={lines} chosen={chosen?.key} onChoose={setWanted} />}
      <VerdictLine line={chosen ?? (lines[0] as KeyLine)} keys={chosen === undefined ? lines.length : 1} onAgain={again} onShow={show} />
      <Figure calls={drawn} verdicts={byKey} wanted={shown} onShown={() => setShown(undefined)} />
      <p className={styles.hint}>
        {words.range(calls.length, head)} {words.about}
      </p>
      <CallTable calls={drawn} verdicts={byKey} />
    </section>
  );
}
