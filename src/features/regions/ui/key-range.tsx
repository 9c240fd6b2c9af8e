/** The key range of the Regions view: one segment per region, with its first key and its health. */
import type { CSSProperties } from 'react';
import { useBox } from '#ui/controls/use-box.ts';
import { useWords } from '#ui/feature-text.ts';
import { OVERVIEW_WORDS } from '../text/overview.ts';
import { keyLabel, type RegionSummary } from '../view/index.ts';
import styles from './regions-view.module.css';
import { useRevealRegion } from './use-reveal-region.ts';

/** Pixels of a segment: its least width, and the width from which it has room for words. */
const WIDTHS = { least: 30, roomy: 136 } as const;
/** Characters of keys that a segment lists before it only counts them. */
const LISTED_KEYS = 8;

interface KeyRangeProps {
  readonly regions: readonly RegionSummary[];
  readonly shown: number;
  /** Regions that were just split off. */
  readonly fresh: readonly number[];
  readonly onOpen: (region: number) => void;
}

export function KeyRange({ regions, shown, fresh, onOpen }: KeyRangeProps) {
  const { overview: words } = useWords(OVERVIEW_WORDS);
  const [box, { width }] = useBox();
  const scroller = useRevealRegion<HTMLOListElement>(shown);
  const fitting = Math.floor(width / WIDTHS.least);
  // Two rows if that avoids scrolling.
  const perRow = regions.length > fitting && regions.length <= 2 * fitting ? Math.ceil(regions.length / 2) : regions.length;
  return (
    <div ref={box}>
      <ol
        ref={scroller}
        className={styles.range}
        aria-label={words.keyRange}
        data-wrapped={perRow < regions.length}
        style={{ '--per-row': perRow } as CSSProperties}
      >
        {regions.map((summary) => (
          <Segment
            key={summary.region}
            summary={summary}
            isShown={summary.region === shown}
            isNew={fresh.includes(summary.region)}
            isRoomy={width / perRow >= WIDTHS.roomy}
            onOpen={onOpen}
          />
        ))}
      </ol>
    </div>
  );
}

interface SegmentProps extends Pick<KeyRangeProps, 'onOpen'> {
  readonly summary: RegionSummary;
  readonly isShown: boolean;
  readonly isNew: boolean;
  readonly isRoomy: boolean;
}

type Words = (typeof OVERVIEW_WORDS)['en' | 'zh'];

function Segment({ summary, isShown, isNew, isRoomy, onOpen }: SegmentProps) {
  const text = useWords(OVERVIEW_WORDS);
  const { overview: words, regions: names } = text;
  const { region, from, to, leader, epoch, available, voters, health, operator, keys } = summary;
  const description = [
    names.region(region),
    names.keys(from, to),
    names.leader(leader),
    words.available(available, voters),
    ...(operator === undefined ? [] : [text.placement.goal(operator)]),
  ].join(', ');
  const contents = [
    ...(keys.length === 0 ? [] : [keys.join(', ').length <= LISTED_KEYS ? words.keyList(keys) : words.keyCount(keys.length)]),
    ...(epoch === undefined ? [] : [names.epoch(epoch.members, epoch.keys)]),
  ];
  return (
    <li>
      <button
        type="button"
        title={words.open(description)}
        aria-label={description}
        aria-current={isShown}
        data-low={isRoomy ? undefined : ''}
        data-health={health}
        data-moving={operator !== undefined}
        onClick={() => onOpen(region)}
      >
        <span className={styles.firstKey}>{keyLabel(from).text}</span>
        <span className={styles.regionName}>
          <b data-region={region}>{names.short(region)}</b>
          <span>{statusOf(summary, isNew, isRoomy, text)}</span>
        </span>
        {isRoomy && <span className={styles.contents}>{contents.join(' · ')}</span>}
      </button>
    </li>
  );
}

/** Returns the most important thing to say about a region, in words or in about three characters. */
function statusOf(summary: RegionSummary, isNew: boolean, isRoomy: boolean, { overview: words }: Words): string {
  const { operator, splitKey, health, available, voters, leader, isJoint, isAsleep } = summary;
  const { add, remove, lead } = operator?.goal ?? {};
  if (add !== undefined) return remove === undefined ? `+${add}` : `${remove}→${add}`;
  if (remove !== undefined) return `−${remove}`;
  if (lead !== undefined) return `→${lead}`;
  if (splitKey !== undefined) return `✂${keyLabel(splitKey).text}`;
  if (health !== 'healthy') return `${available}/${voters}${leader === 0 ? '?' : ''}`;
  if (leader === 0) return isRoomy ? words.noLeader : '?';
  if (isJoint) return isRoomy ? words.joint : '±';
  if (isNew) return words.isNew;
  return isAsleep ? 'z' : '';
}
