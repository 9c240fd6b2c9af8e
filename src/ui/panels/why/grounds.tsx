/** The rules that decided a step: each in words, and then its sections and its place in the code. */

import type { Frame } from '#sim';
import { WHY_WORDS } from '#view/text';
import type { Ground } from '#view/why';
import { groundsOf, paperGroundsOf } from '#view/why';
import { useWords } from '../../feature-text.ts';
import { useSetup } from '../../session-context.tsx';
import { useMoreDetail } from '../../state/layout.ts';
import styles from './why.module.css';

interface GroundsProps {
  readonly frame: Frame;
  readonly previous: Frame | undefined;
}

export function Grounds({ frame, previous }: GroundsProps) {
  const { why, rulebook, story } = useWords(WHY_WORDS);
  const grounds = (useSetup().algorithm === undefined ? groundsOf : paperGroundsOf)(frame, previous);
  if (grounds.length === 0) return null;
  return (
    <details>
      <summary className={styles.subheading}>{why.grounds}</summary>
      <ul className={styles.grounds}>
        {grounds.map((ground) => (
          <li key={ground.rule ?? ground.code}>
            {ground.rule !== undefined && (
              <p>
                <strong>{story.sentence(rulebook.rule[ground.rule].title)}</strong> {rulebook.rule[ground.rule].says}
              </p>
            )}
            <SourceText ground={ground} isTitled />
          </li>
        ))}
      </ul>
    </details>
  );
}

interface SourceTextProps {
  readonly ground: Ground;
  /** The rule's title stands above it. */
  readonly isTitled?: boolean;
}

/** Names a rule and its sources. The paper's algorithm gets the rule's title and the paper's section, without etcd's code. */
export function SourceText({ ground, isTitled = false }: SourceTextProps) {
  const { why, rulebook } = useWords(WHY_WORDS);
  const { rule, paper, thesis, etcd, tikv, code, file } = ground;
  // The names in Flotilla's own source are for those who read it.
  const isDetailed = useMoreDetail();
  if (useSetup().algorithm !== undefined) {
    return (
      rule &&
      paper && <span className={styles.source}>{isTitled ? why.paper(paper) : `${rulebook.rule[rule].title} · ${why.paper(paper)}`}</span>
    );
  }
  const parts = [
    paper === undefined ? undefined : why.paper(paper),
    thesis === undefined ? undefined : why.thesis(thesis),
    etcd === true ? why.etcd : undefined,
    tikv === undefined ? undefined : why.tikv(tikv),
    isDetailed ? why.code(code, file) : undefined,
  ];
  return (
    <>
      {rule !== undefined && isDetailed && <code className={styles.rule}>{rule}</code>}
      <span className={styles.source}>{parts.filter((part) => part !== undefined).join(' · ')}</span>
    </>
  );
}
