/** The parts of a node: quiet boxes, and those of the step shown in the accent colour. */
import { useWords } from '#ui/feature-text.ts';
import { INSIDE_WORDS } from '../text/index.ts';
import { type Box, type InsideScene, pairsLabel, type Station } from '../view/index.ts';
import styles from './inside.module.css';

const BOXES = ['api', 'store', 'loop', 'core', 'transport'] as const satisfies readonly Station[];

/** The width of a monospace letter, in pixels. */
const LETTER = 7.3;

export function Stations({ scene }: { readonly scene: InsideScene }) {
  const { inside: words, marks } = useWords(INSIDE_WORDS);
  const { places, lit, inner, isUp } = scene;
  const { roomy } = places;
  const { server } = inner;
  const hasLongName = roomy && places.stations.store.width >= 200;
  const storeName = hasLongName ? words.stations.store : words.etcd.store;
  const pairs = pairsLabel(inner.pairs, Math.floor((places.stations.store.width - (hasLongName ? 150 : 64)) / LETTER));
  const second: Partial<Record<Station, string>> = {
    store: pairs,
    ...(roomy && inner.readIndex > 0 && { loop: words.waitingRead(marks.readIndex(inner.readIndex)) }),
    ...(roomy && { core: words.vote(inner.term, inner.vote) }),
  };
  return (
    <g data-up={isUp} className={styles.stations}>
      {server !== undefined && <ServerParts scene={scene} server={server} />}
      {BOXES.filter((station) => station !== 'store' || server === undefined).map((station) => (
        <Labelled
          key={station}
          box={places.stations[station]}
          lit={lit.includes(station)}
          name={station === 'store' ? storeName : words.stations[station]}
          second={second[station]}
          middle={station === 'transport' || (!roomy && station !== 'store')}
        />
      ))}
    </g>
  );
}

/** An etcd server's store, watches and leases stand where the key-value store would; a small stage has room for the store. */
function ServerParts({ scene, server }: { readonly scene: InsideScene; readonly server: NonNullable<InsideScene['inner']['server']> }) {
  const text = useWords(INSIDE_WORDS);
  const words = text.inside.etcd;
  const { places, lit, step } = scene;
  const tells = step?.kind === 'watch';
  const [store, isLit] = [places.stations.store, lit.includes('store') && !tells];
  const revision = words.revision(server.revision);
  if (places.server === undefined) return <Labelled box={store} lit={isLit || tells} name={revision} second={undefined} middle />;
  const [watches, leases] = places.server;
  return (
    <>
      <Labelled box={store} lit={isLit} name={words.store} second={revision} middle={false} />
      <Labelled box={watches} lit={tells} name={words.watches(server.watches.length)} second={undefined} middle />
      <Labelled box={leases} lit={false} name={words.leases(server.leases.length)} second={undefined} middle />
    </>
  );
}

interface LabelledProps {
  readonly box: Box;
  readonly lit: boolean;
  readonly name: string;
  readonly second: string | undefined;
  readonly middle: boolean;
}

function Labelled({ box, lit, name, second, middle }: LabelledProps) {
  const { x, y, width, height } = box;
  return (
    <g className={styles.station} data-lit={lit}>
      <rect x={x} y={y} width={width} height={height} rx="7" />
      <text x={middle ? x + width / 2 : x + (width < 150 ? 6 : 12)} y={y + height / 2} dy="0.35em" textAnchor={middle ? 'middle' : 'start'}>
        {name}
      </text>
      {second !== undefined && (
        <text className={styles.second} x={x + width - (width < 150 ? 6 : 11)} y={y + height / 2} dy="0.35em" textAnchor="end">
          {second}
        </text>
      )}
    </g>
  );
}
