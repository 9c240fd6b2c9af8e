/** Shows what the regions on one node share: a disk with one log and common fsyncs, and one connection to each other node. */
import { useMemo, useState } from 'react';
import { type Frame, leaderOf } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { useSession, useSessionState } from '#ui/session-context.tsx';
import { REGIONS_WORDS } from '../text/index.ts';
import { diskOf, type Sync, sentBy, type Traffic } from '../view/index.ts';
import { Packet, PacketActs } from './packet.tsx';
import styles from './regions.module.css';
import { useTraffic } from './use-traffic.ts';

/** The number of finished fsyncs that are drawn. */
const SHOWN = 12;

export function Shared({ frame }: { readonly frame: Frame }) {
  const { regions: words } = useWords(REGIONS_WORDS);
  const selected = useSessionState(({ selection }) => (selection?.type === 'node' ? selection.node : 0));
  const [chosen, setChosen] = useState(0);
  const node = Math.min(frame.nodes.length, selected || chosen || (leaderOf(frame)?.id ?? 1));
  const session = useSession();
  const traffic = useTraffic(frame);
  return (
    <section className={styles.shared} aria-label={words.shared(node)}>
      <h3>
        <label>
          {words.choose}{' '}
          <select
            value={node}
            onChange={({ currentTarget: { value } }) => {
              setChosen(Number(value));
              if (selected !== 0) session.select({ type: 'node', node: Number(value) });
            }}
          >
            {frame.nodes.map(({ id }) => (
              <option key={id}>{id}</option>
            ))}
          </select>
        </label>
      </h3>
      <Disk frame={frame} node={node} traffic={traffic} />
      <Connections frame={frame} node={node} traffic={traffic} stay={() => setChosen(node)} />
    </section>
  );
}

interface OfNode {
  readonly frame: Frame;
  readonly node: number;
  readonly traffic: Traffic;
}

function Disk({ frame, node, traffic }: OfNode) {
  const { regions: words } = useWords(REGIONS_WORDS);
  const { done, waiting, writes } = useMemo(() => diskOf(traffic, frame, node), [traffic, frame, node]);
  const [running, next] = waiting;
  return (
    <>
      <h4>{words.disk}</h4>
      <ol className={styles.syncs}>
        {done.slice(-SHOWN).map((sync) => (
          <Box key={sync.end} sync={sync} name={words.done} />
        ))}
        {running !== undefined && <Box sync={running} name={words.running} state="running" label={words.now} />}
        {next !== undefined && <Box sync={next} name={words.next} state="next" label={words.later} />}
      </ol>
      <p className={styles.hint}>
        {words.syncs(done.length, writes)} {words.diskMeans}
      </p>
    </>
  );
}

interface BoxProps {
  readonly sync: Sync;
  readonly name: (regions: string) => string;
  readonly state?: 'running' | 'next';
  readonly label?: string;
}

function Box({ sync: { regions }, name, state, label }: BoxProps) {
  const { regions: words } = useWords(REGIONS_WORDS);
  const shown = useSessionState(({ region }) => region);
  return (
    <li className={styles.sync} data-state={state} aria-label={name(regions.map((region) => words.short(region)).join(', '))}>
      {label !== undefined && <small>{label}</small>}
      {regions.map((region) => (
        <span key={region} data-shown={region === shown}>
          {words.short(region)}
        </span>
      ))}
    </li>
  );
}

/**
 * Shows the packets on each connection. `stay` keeps this node on display when opening a packet switches to a region with another leader.
 */
function Connections({ frame, node, traffic, stay }: OfNode & { readonly stay: () => void }) {
  const { regions: words } = useWords(REGIONS_WORDS);
  const { onWay, packets, messages } = useMemo(() => sentBy(traffic, frame, node), [traffic, frame, node]);
  const others = frame.nodes.filter(({ id }) => id !== node);
  const region = useSessionState((state) => state.region);
  const message = useSessionState(({ selection }) => (selection?.type === 'message' ? selection.message : 0));
  const opened = onWay.find(({ messages: all }) => all.some((each) => each.region === region && each.flight.id === message));
  return (
    <>
      <h4>{words.connections}</h4>
      <dl className={styles.connections}>
        {others.map(({ id }) => (
          <div key={id}>
            <dt>{words.to(id)}</dt>
            <dd>
              {onWay
                .filter(({ to }) => to === id)
                .map((bundle) => (
                  <Packet key={bundle.messages[0]?.flight.bundle} bundle={bundle} isOpen={bundle === opened} onOpen={stay} />
                ))}
            </dd>
          </div>
        ))}
      </dl>
      {opened !== undefined && <PacketActs bundle={opened} />}
      <p className={styles.hint}>
        {words.packets(packets, messages)} {words.connectionsMean}
      </p>
    </>
  );
}
