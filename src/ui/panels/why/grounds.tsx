/** By which rules the core decided: name, sections, place in the code. */
import type { Frame } from '#sim';
import type { Ground } from '#view/why';
import { groundsOf, paperGroundsOf } from '#view/why';
import { useSetup, useText } from '../../session-context.tsx';
import styles from './why.module.css';

interface GroundsProps {
  readonly frame: Frame;
  readonly previous: Frame | undefined;
}

export function Grounds({ frame, previous }: GroundsProps) {
  const { why } = useText();
  const grounds = (useSetup().algorithm === undefined ? groundsOf : paperGroundsOf)(frame, previous);
  if (grounds.length === 0) return null;
  return (
    <details>
      <summary className={styles.subheading}>{why.grounds}</summary>
      <ul className={styles.grounds}>
        {grounds.map((ground) => (
          <li key={ground.rule ?? ground.code}>
            <SourceText ground={ground} />
          </li>
        ))}
      </ul>
    </details>
  );
}

/** Names a rule and its sources. The paper's algorithm gets the rule's title and the paper's section, without etcd's code. */
export function SourceText({ ground }: { readonly ground: Ground }) {
  const { why, rulebook } = useText();
  const { rule, paper, thesis, etcd, tikv, code, file } = ground;
  if (useSetup().algorithm !== undefined) {
    return rule && paper && <span className={styles.source}>{`${rulebook.rule[rule].title} · ${why.paper(paper)}`}</span>;
  }
  const parts = [
    paper === undefined ? undefined : why.paper(paper),
    thesis === undefined ? undefined : why.thesis(thesis),
    etcd === true ? why.etcd : undefined,
    tikv === undefined ? undefined : why.tikv(tikv),
    why.code(code, file),
  ];
  return (
    <>
      {rule !== undefined && <code className={styles.rule}>{rule}</code>}
      <span className={styles.source}>{parts.filter((part) => part !== undefined).join(' · ')}</span>
    </>
  );
}
