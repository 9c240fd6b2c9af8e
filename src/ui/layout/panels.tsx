/** Every panel of the screen, in the order of their tabs. A new one: a line here, its name in tabs.ts, its word in the catalogue; those of features come by themselves. */
import { type ComponentType, Suspense } from 'react';
import { EtcdOnly } from '../controls/etcd-only.tsx';
import { features } from '../installed-features.ts';
import { lazy } from '../loading/lazy.ts';
import { LogPanel } from '../log/log-panel.tsx';
import { Throttled, useFirstPageText, useSetup } from '../session-context.tsx';
import { type TabName, tabTitle } from '../tabs.ts';
import { LegendPanel } from './legend-panel.tsx';
import styles from './place.module.css';

export interface Panel {
  readonly Body: ComponentType;
  /** It fills its place and scrolls by itself. */
  readonly bare?: true;
}

function throttled(Body: ComponentType): ComponentType {
  return () => (
    <Throttled>
      <Body />
    </Throttled>
  );
}

function etcdOnly(Body: ComponentType): ComponentType {
  return () => (
    <EtcdOnly isPanel>
      <Body />
    </EtcdOnly>
  );
}

const Rulebook = etcdOnly(lazy(async () => (await import('../rulebook/rulebook-panel.tsx')).RulebookPanel));
const PaperRules = lazy(async () => (await features().fetchScreen('own-raft')).Rules ?? Rulebook);

/** A changed program has other rules than those listed, so it gets none. */
function RulesPanel() {
  const { algorithm, code } = useSetup();
  return algorithm === 'paper' && code === undefined ? <PaperRules /> : <Rulebook />;
}

export const PANELS: Partial<Record<TabName, Panel>> = {
  events: { Body: throttled(lazy(async () => (await import('../inspector/events-panel.tsx')).EventsPanel)), bare: true },
  why: { Body: lazy(async () => (await import('../why/why-panel.tsx')).WhyPanel) },
  client: { Body: lazy(async () => (await import('../inspector/client-panel.tsx')).ClientPanel) },
  groups: { Body: lazy(async () => (await import('../network/groups-panel.tsx')).GroupsPanel) },
  network: { Body: lazy(async () => (await import('../network/inbox-panel.tsx')).InboxPanel) },
  time: { Body: lazy(async () => (await import('../time/time-panel.tsx')).TimePanel) },
  logs: { Body: throttled(LogPanel), bare: true },
  cluster: { Body: throttled(lazy(async () => (await import('../inspector/cluster-panel.tsx')).ClusterPanel)) },
  details: { Body: throttled(lazy(async () => (await import('../inspector/details-panel.tsx')).DetailsPanel)) },
  leader: { Body: throttled(lazy(async () => (await import('../inspector/leader-panel.tsx')).LeaderPanel)) },
  'space-time': { Body: lazy(async () => (await import('../space-time/space-time.tsx')).SpaceTime), bare: true },
  disk: { Body: etcdOnly(lazy(async () => (await import('../inspector/disk-panel.tsx')).DiskPanel)) },
  text: { Body: lazy(async () => (await import('../text-view/text-panel.tsx')).TextPanel) },
  legend: { Body: LegendPanel, bare: true },
  rules: { Body: RulesPanel },
  ...Object.fromEntries(
    features().list.map(({ id }) => [id, { Body: lazy(async () => (await features().fetchScreen(id)).Panel ?? (() => null)) }]),
  ),
};

export const PANEL_NAMES = Object.keys(PANELS) as readonly TabName[];

/** A panel that stands alone, without tabs; one that fills its place names itself. */
export function Place({ name }: { readonly name: TabName }) {
  const title = tabTitle(useFirstPageText(), name);
  const panel = PANELS[name];
  if (panel === undefined) return null;
  const body = (
    <Suspense>
      <panel.Body />
    </Suspense>
  );
  if (panel.bare) return <div className={styles.place}>{body}</div>;
  return (
    <section className={styles.place} aria-label={title}>
      <h2>{title}</h2>
      {body}
    </section>
  );
}
