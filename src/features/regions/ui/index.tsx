/** Many Raft groups on the same nodes: who leads where, and what they share. */
import { Button } from '#ui/controls/button.tsx';
import { useView } from '#ui/current-view.ts';
import { useWords } from '#ui/feature-text.ts';
import { useSession, useSessionState } from '#ui/session-context.tsx';
import { REGIONS_WORDS } from '../text/index.ts';
import { Heartbeats } from './heartbeats.tsx';
import { HeatMap } from './heat-map.tsx';
import { Members } from './members.tsx';
import { Move } from './move.tsx';
import { Placement } from './placement.tsx';
import styles from './regions.module.css';
import { Shared } from './shared.tsx';
import { Split } from './split.tsx';
import { useCalmFrame } from './use-calm-frame.ts';
import { useRegions } from './use-regions.ts';

export { Bar } from './bar.tsx';
export { RegionsView as View } from './regions-view.tsx';

export function Panel() {
  const session = useSession();
  const { regions: words, placement } = useWords(REGIONS_WORDS);
  const frame = useCalmFrame();
  const regions = useRegions(frame);
  const region = useSessionState((state) => state.region);
  // The Regions view already lists the regions and their members.
  const isViewShown = useView().name === 'regions';
  const shown = regions.find((each) => each.region === region);
  if (regions.length === 0) {
    return (
      <section className={styles.panel} aria-label={words.title}>
        <p className={styles.hint}>{words.none}</p>
        <Button onClick={() => void session.openPreset('two-regions')}>{words.open}</Button>
      </section>
    );
  }
  return (
    <section className={styles.panel} aria-label={words.title}>
      {!isViewShown && <Members regions={regions} />}
      {shown !== undefined && <Split key={shown.region} region={shown} />}
      {shown?.epoch !== undefined && <Move key={`move ${shown.region}`} region={shown} own={frame} />}
      <Heartbeats frame={frame} />
      {frame.placement !== undefined && (
        <details className={styles.more}>
          <summary>{placement.title}</summary>
          <Placement frame={frame} placement={frame.placement} />
        </details>
      )}
      <details className={styles.more}>
        <summary>{words.traffic}</summary>
        <HeatMap frame={frame} />
        <Shared frame={frame} />
      </details>
    </section>
  );
}
