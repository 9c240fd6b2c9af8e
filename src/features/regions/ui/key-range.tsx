/** The key range of the Regions view: one segment per region, with its first key and its health. */
import type { CSSProperties } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { REGIONS_WORDS } from '../text/index.ts';
import { keyLabel, type RangeLayout, type RegionSummary } from '../view/index.ts';
import styles from './regions-view.module.css';
import { useRevealRegion } from './use-reveal-region.ts';

/** Characters of keys that a segment lists before it only counts them. */
const LISTED_KEYS = 8;

interface KeyRangeProps {
  readonly regions: readonly RegionSummary[];
  readonly layout: RangeLayout;
  readonly shown: number;
  /** Regions that were just split off. */
  readonly fresh: readonly number[];
  readonly onOpen: (region: number) => void;
}

export function KeyRange({ regions, layout: { perRow, isRoomy }, shown, fresh, onOpen }: KeyRangeProps) {
  const { overview: words } = useWords(REGIONS_WORDS);
  const scroller = useRevealRegion<HTMLOListElement>(shown);
  return (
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
          isRoomy={isRoomy}
          onOpen={onOpen}
        />
      ))}
    </ol>
  );
}

interface SegmentProps extends Pick<KeyRangeProps, 'onOpen'> {
  readonly summary: RegionSummary;
  readonly isShown: boolean;
  readonly isNew: boolean;
  readonly isRoomy: boolean;
}

type Words = (typeof REGIONS_WORDS)['en' | 'zh'];

function Segment({ summary, isShown, isNew, isRoomy, onOpen }: SegmentProps) {
  const text = useWords(REGIONS_WORDS);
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
        {isRoomy && <span className={styles.contents}>{contents.map((part) => part.replaceAll(' ', '\u00a0')).join(' · ')}</span>}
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
  if (splitKey !== undefined) return isRoomy ? words.splitting(keyLabel(splitKey).text) : `✂${keyLabel(splitKey).text}`;
  const election = leader !== 0 ? '' : isRoomy ? ` ${words.noLeader}` : '?';
  if (health !== 'healthy') return `${available}/${voters}${election}`;
  if (leader === 0) return election;
  if (isJoint) return isRoomy ? words.joint : '±';
  if (isNew) return words.isNew;
  if (!isAsleep) return '';
  return isRoomy ? words.marks.asleep : 'z';
}
