/** The log of a simulated member up to the frame shown, and the way to the analysis of all members' logs. */
import { memo, type ReactNode, useMemo, useState } from 'react';
import { openInput } from '#input';
import type { NodeId } from '#raft';
import { useWords } from '#ui/feature-text.ts';
import { features } from '#ui/installed-features.ts';
import { useFrame, useSession } from '#ui/session-context.tsx';
import { ETCD_WORDS } from '../text/index.ts';
import { logFiles, type MemberLine, memberKey, timeOfDay } from '../view/index.ts';
import { useMemberLogs } from './use-etcd.ts';
import styles from './workbench.module.css';

const MAX_SHOWN = 200;

export function MemberLog({ node }: { readonly node: NodeId }): ReactNode {
  const { memberLog: words } = useWords(ETCD_WORDS).etcd;
  const session = useSession();
  const { number } = useFrame();
  const lines = useMemberLogs((logs) => logs.lines);
  const [hasFailed, setFailed] = useState(false);
  const end = lines.findLastIndex(({ frame }) => frame <= number) + 1;
  const own = useMemo(() => lines.slice(0, end).filter((line) => line.node === node), [lines, end, node]);
  const key = useMemo(() => memberKey(lines, own.slice(-MAX_SHOWN)), [lines, own]);
  const analyse = async (): Promise<void> => {
    session.pause();
    const sources = logFiles(lines, number).map(({ path, text }) => ({ path, blob: new Blob([text]) }));
    const { takeFiles } = await features().fetchScreen('server-logs');
    await takeFiles?.(sources, await openInput(sources));
  };
  return (
    <section className={styles.terminal} aria-label={words.title(node)}>
      <p className={styles.title}>{words.title(node)}</p>
      <button
        type="button"
        className={`${styles.fold} ${styles.analyse}`}
        data-low=""
        disabled={end === 0}
        onClick={() => void analyse().catch(() => setFailed(true))}
      >
        {words.analyse}
      </button>
      {hasFailed && <p role="alert">{words.failed}</p>}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard. */}
      <div className={styles.transcript} tabIndex={0}>
        <div className={styles.memberLog}>
          {own.length === 0 && <p>{words.empty(node)}</p>}
          {own.length > MAX_SHOWN && <p>{words.older(own.length - MAX_SHOWN)}</p>}
          <Lines lines={own} />
          {key.length > 0 && <p>{words.key(key.map(([id, owner]) => `${id} = n${owner}`))}</p>}
        </div>
      </div>
    </section>
  );
}

const Lines = memo(function Lines({ lines }: { readonly lines: readonly MemberLine[] }) {
  const first = Math.max(0, lines.length - MAX_SHOWN);
  return lines.slice(first).map(({ time, level, message, fields }, i) => {
    // All lines of this log have the same writer.
    const { 'local-member-id': _, ...shown } = fields;
    return (
      // biome-ignore lint/suspicious/noArrayIndexKey: lines are only appended.
      <pre key={first + i} data-level={level}>
        <span>{timeOfDay(time).slice(0, 12)}</span> <b>{level}</b> {message}{' '}
        {Object.keys(shown).length > 0 && <span>{JSON.stringify(shown)}</span>}
      </pre>
    );
  });
});
