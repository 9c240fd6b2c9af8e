/** Explains the marks of the current view. Rare marks are listed only while they are on the screen, after the common ones. */
import type { ReactNode } from 'react';
import type { MessageType } from '#raft';
import { type MessageKind, messageKind, messageShape, type Role, roleOf } from '#view/frame';
import { arcPath } from '#view/stage';
import { MARK_PATHS } from '#view/timeline';
import { useView } from '../current-view.ts';
import { lazy } from '../loading/lazy.ts';
import { useFirstPageText, useFrame, useSetup } from '../session-context.tsx';
import { MessageSample, Pill, Sign } from '../stage/flight/message-body.tsx';
import { NodeShape } from '../stage/node/node-shape.tsx';
import { useLayoutName } from '../state/layout.ts';
import { useLesson } from '../state/open-lesson.ts';
import { useAllMarks } from '../timeline/scrubber-marks.ts';
import styles from './legend-panel.module.css';
import { LegendRow, TermSample } from './legend-row.tsx';

const DiagramRows = lazy(async () => (await import('../space-time/legend-rows.tsx')).DiagramRows);

export function LegendPanel(): ReactNode {
  const { legend } = useFirstPageText().layout;
  const view = useView().name;
  const { open: lesson, hidesLogs } = useLesson();
  const hasDiagram = useLayoutName() === 'debug' || view === 'space-time';
  return (
    <section aria-label={legend.title}>
      <h2>{legend.title}</h2>
      <dl className={styles.rows}>
        {view === 'space-time' && <DiagramRows />}
        {view === 'logs' && <LogRows />}
        <NodeRows />
        {view === 'cluster' && <MessageRows />}
        {view !== 'logs' && !hidesLogs && <LogRows />}
        {hasDiagram && view !== 'space-time' && <DiagramRows />}
        {(lesson === null || lesson.kind === 'challenges') && <TimelineRows />}
      </dl>
    </section>
  );
}

const COMMON_ROLES: readonly Role[] = ['follower', 'candidate', 'leader'];

function NodeRows(): ReactNode {
  const { layout, screen } = useFirstPageText();
  const { legend } = layout;
  const { nodes } = useFrame();
  return (
    <>
      {[...new Set([...COMMON_ROLES, ...nodes.map(roleOf).filter((role) => role !== 'off')])].map((role) => (
        <LegendRow key={role} name={screen.role[role]} means={legend.role[role as keyof typeof legend.role]}>
          <NodeShape role={role} radius={9} />
        </LegendRow>
      ))}
      <LegendRow name={legend.timer} means={legend.timerMeans}>
        <circle className={styles.track} r="9" />
        <path className={styles.timer} d={arcPath(9, 0.6)} />
        <path className={styles.mark} d="M0 5.500v7" />
      </LegendRow>
      <LegendRow name={legend.votes} means={legend.votesMeans} topic="votes">
        {[-13, 0, 13].map((x) => (
          <circle key={x} className={styles.vote} cx={x} r="4.500" data-granted={x < 13} />
        ))}
      </LegendRow>
      <LegendRow name={screen.term(1)} means={legend.shortTerm} topic="terms">
        <TermSample>t1</TermSample>
      </LegendRow>
    </>
  );
}

/** Messages are drawn by the ring's own components. */
function MessageRows(): ReactNode {
  const { layout, ring, stage, messageName } = useFirstPageText();
  const { flights } = useFrame();
  const common: readonly MessageType[] = ['MsgVote', 'MsgApp', ...(useSetup().algorithm === undefined ? (['MsgHeartbeat'] as const) : [])];
  const requests = flights.map(({ message }) => message.type).filter((type) => messageShape(type) !== 'reply');
  const sample = (kind: MessageKind, sign: ReactNode): ReactNode => <MessageSample kind={kind}>{sign}</MessageSample>;
  return (
    <>
      {[...new Set([...common, ...requests])].map((type) => (
        <LegendRow key={type} name={messageName(type)} means={layout.legend.kind[messageKind(type)]}>
          {sample(messageKind(type), <Sign shape={messageShape(type)} isHeartbeat={type === 'MsgHeartbeat'} />)}
        </LegendRow>
      ))}
      <LegendRow name={ring.legend.reply} means={ring.legend.replyMeans}>
        {sample('append', <Pill words={stage.says.success} shape="reply" />)}
      </LegendRow>
      <LegendRow name={ring.legend.reply} means={ring.legend.signMeans}>
        {sample('append', <Sign shape="reply" />)}
      </LegendRow>
      {flights.some(({ status }) => status === 'lost') && (
        <LegendRow name={ring.legend.lost} means={ring.legend.lostMeans}>
          <path className={styles.mark} d="M-4-4 4 4M4-4-4 4" />
        </LegendRow>
      )}
    </>
  );
}

function LogRows(): ReactNode {
  const { layout, stage, views } = useFirstPageText();
  const { legend } = layout;
  const isEtcd = useSetup().algorithm === undefined;
  return (
    <>
      <LegendRow name={legend.entry} means={legend.entryMeans}>
        <TermSample>1 x=7</TermSample>
      </LegendRow>
      {isEtcd && (
        <LegendRow name={stage.cell.empty} means={legend.noop}>
          <TermSample>{stage.cell.empty}</TermSample>
        </LegendRow>
      )}
      <LegendRow name={`${views.logs.columns.next}, ${views.logs.columns.match}`} means={legend.progress}>
        {null}
      </LegendRow>
      {isEtcd && (
        <LegendRow name={views.logs.columns.state} means={legend.progressState}>
          {null}
        </LegendRow>
      )}
    </>
  );
}

function TimelineRows(): ReactNode {
  const { legend } = useFirstPageText().layout;
  return [...new Set(useAllMarks().map(({ type }) => type))].map((type) => (
    <LegendRow key={type} name={legend.marks[type]} means={legend.onTimeline}>
      <path className={styles.mark} d={MARK_PATHS[type].d} data-solid={MARK_PATHS[type].solid} />
    </LegendRow>
  ));
}
