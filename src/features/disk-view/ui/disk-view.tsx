/** One node's disk: its records, and below them what survives a power failure, or the selected record. */
import { type CSSProperties, type ReactNode, useEffect, useMemo, useReducer, useState } from 'react';
import type { NodeId } from '#raft';
import type { NodeView } from '#sim';
import { useBox } from '#ui/controls/use-box.ts';
import { chooseView } from '#ui/current-view.ts';
import { useWords } from '#ui/feature-text.ts';
import { useDescribeView } from '#ui/kit/run.ts';
import { useFrame, useSession, useSessionState } from '#ui/session-context.tsx';
import type { DiskReading } from '../core/reader.ts';
import { DISK_WORDS } from '../text/index.ts';
import { recordLines, survivingLine } from '../view/description.ts';
import { type Slot, slotAt, slotsOf } from '../view/slots.ts';
import styles from './disk.module.css';
import { Heading } from './heading.tsx';
import { diskHistory } from './history.ts';
import { RecordDetail } from './record-detail.tsx';
import { RecordRow } from './record-row.tsx';
import { Surviving } from './surviving.tsx';

/** Lengths in em: a record's width, the margins with the room for the last label, and the size that the whole picture needs. */
const EM = { column: 5.6, margins: 9, narrowMargins: 2, width: 66, height: 23, twoRows: 33 };

export function DiskView({ node }: { readonly node: NodeView }): ReactNode {
  const session = useSession();
  const reading = useReading(node.id);
  useEffect(
    () =>
      session.store.subscribe(({ selection }, before) => {
        if (selection !== before.selection && selection?.type === 'node') chooseView(session, { name: 'disk', target: selection.node });
      }),
    [session],
  );
  // An empty view tells handouts to wait for it.
  return reading && <Picture node={node} reading={reading} />;
}

/** Returns undefined while a long run is being replayed. */
function useReading(node: NodeId): DiskReading | undefined {
  const session = useSession();
  const readingAt = useMemo(() => diskHistory(session, node), [session, node]);
  const reading = readingAt(useFrame().number);
  const [, retry] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    const timer = reading === undefined ? setTimeout(retry) : undefined;
    return () => clearTimeout(timer);
  });
  return reading;
}

function Picture({ node, reading }: { readonly node: NodeView; readonly reading: DiskReading }): ReactNode {
  const text = useWords(DISK_WORDS);
  const { disk, diskView: words } = text;
  const region = useSessionState((state) => state.region);
  const [box, { width, height }] = useBox<HTMLElement>();
  const [unfolded, setUnfolded] = useState<{ readonly reading: DiskReading; readonly position: number }>();
  const [chosen, setChosen] = useState<Slot>();
  const fontSize = Math.max(12, Math.floor(Math.min(width / EM.width, height / EM.height, 26)));
  const isNarrow = width < 480;
  const columns = Math.max(4, Math.floor((width / fontSize - (isNarrow ? EM.narrowMargins : EM.margins)) / EM.column));
  const hasTwoRows = columns < 8 && reading.snapshots.length === 0 && height / fontSize >= EM.twoRows;
  // A narrow stage has no margin, so its last column stays free for labels.
  const capacity = Math.max(4, (hasTwoRows ? 2 : 1) * columns - (isNarrow ? 1 : 0));
  const slots = slotsOf(reading, capacity, unfolded?.reading === reading ? unfolded.position : undefined);
  const brief = survivingLine(reading, region, text);
  useDescribeView({ lines: [words.title(node.id), ...recordLines(reading, slots, text), brief], brief });
  const current = chosen && slotAt(reading, chosen.start);
  const selected = current?.record === chosen?.record ? current : undefined;
  const choose = (slot: Slot): void => {
    if (slot.record !== undefined) setChosen(slot.record === selected?.record ? undefined : slot);
    else setUnfolded({ reading, position: slot === slots.at(-1) ? slot.start : slot.end - 1 });
  };
  const sizes = { fontSize, '--column': `${EM.column * fontSize}px`, '--cell': `${4 * fontSize}px`, '--cell-font': `${fontSize}px` };
  const row = { reading, selected: selected?.record, onChoose: choose };
  return (
    <section ref={box} className={styles.disk} style={sizes as CSSProperties} aria-label={disk.of(node.id)}>
      <Heading node={node} />
      <div>
        {slots.length === 0 ? <p>{words.empty}</p> : <RecordRow {...row} slots={slots.slice(0, columns)} />}
        {slots.length > columns && <RecordRow {...row} slots={slots.slice(columns)} />}
      </div>
      {selected?.record === undefined ? (
        <Surviving node={node} reading={reading} columns={columns} />
      ) : (
        <RecordDetail record={selected.record} status={selected.status} onClose={() => setChosen(undefined)} />
      )}
    </section>
  );
}
