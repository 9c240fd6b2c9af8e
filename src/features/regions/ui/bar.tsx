/** All keys from the first to the last, cut into regions: over the stage, and what it shows is the region chosen here. */

import { type CSSProperties, memo } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { chooseView } from '#ui/current-view.ts';
import { useWords } from '#ui/feature-text.ts';
import { useSession, useSessionState } from '#ui/session-context.tsx';
import { REGIONS } from '../about.ts';
import { REGIONS_WORDS } from '../text/index.ts';
import { keyLabel, type Region } from '../view/index.ts';
import { FollowButton } from './follow-button.tsx';
import { Mark } from './mark.tsx';
import styles from './regions.module.css';
import { useCalmFrame } from './use-calm-frame.ts';
import { useRegions } from './use-regions.ts';
import { useRevealRegion } from './use-reveal-region.ts';

export function Bar() {
  const session = useSession();
  const { regions: words } = useWords(REGIONS_WORDS);
  const shown = useSessionState((state) => state.region);
  const regions = useRegions(useCalmFrame());
  const scroller = useRevealRegion<HTMLDivElement>(shown);
  return (
    <section className={styles.bar} aria-label={words.bar}>
      <div ref={scroller} className={styles.keys} role="radiogroup" aria-label={words.bar}>
        {regions.map(({ region, from, to, leader }) => (
          <Segment key={region} region={region} from={from} to={to} leader={leader} isShown={region === shown} />
        ))}
      </div>
      <FollowButton />
      <Button kind="icon" data-needs-page="" label={words.all} onClick={() => chooseView(session, { name: 'regions' })}>
        <Icon path={REGIONS.icon} />
      </Button>
    </section>
  );
}

type SegmentProps = Pick<Region, 'region' | 'from' | 'to' | 'leader'> & { readonly isShown: boolean };

const Segment = memo(function Segment({ region, from, to, leader, isShown }: SegmentProps) {
  const session = useSession();
  const { regions: words } = useWords(REGIONS_WORDS);
  const { text, columns } = keyLabel(from);
  return (
    <label
      className={styles.region}
      title={`${words.region(region)}: ${words.keys(from, to)}, ${words.leader(leader)}`}
      data-shown={isShown}
      style={{ '--characters': Math.max(3, columns) } as CSSProperties}
    >
      <input
        type="radio"
        name="region"
        checked={isShown}
        aria-label={`${words.region(region)}, ${words.keys(from, to)}, ${words.leader(leader)}`}
        onClick={() => session.chooseRegion(region)}
        onChange={() => session.chooseRegion(region)}
      />
      <span className={styles.border}>{text}</span>
      <span className={styles.name}>
        <span data-region={region}>{words.short(region)}</span>
        <span className={styles.leader}>
          {leader === 0 ? (
            '–'
          ) : (
            <>
              <Mark of="leader" />
              {leader}
            </>
          )}
        </span>
      </span>
    </label>
  );
});
