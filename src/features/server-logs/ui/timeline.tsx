/** The timeline of an incident: a row for the leader, and below it a lane with each member's roles. */

import { useMemo } from 'react';
import { pointIn } from '#ui/controls/screen-matrix.ts';
import { useBox } from '#ui/controls/use-box.ts';
import { useWords } from '#ui/feature-text.ts';
import { letterWidth } from '#view/drawing';
import type { Micros, Report } from '../core/index.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { type Bar, clockOf, lengthText, memberName, type TimelineDrawing, timelineDrawing } from '../view/index.ts';
import styles from './timeline.module.css';

/** The heights of the timeline's parts, in pixels. */
const LEADING = 34;
const LANE = 26;
const GAP = 8;
const RULER = 18;
const LETTER = letterWidth('wide', 12);

interface TimelineProps {
  readonly report: Report;
  /** The time that the cursor marks. */
  readonly now?: Micros;
  readonly onChoose: (at: Micros) => void;
}

export function Timeline({ report, now, onChoose }: TimelineProps) {
  const text = useWords(LOGS_WORDS);
  const { timeline: words } = text.serverLogs;
  const [box, { width }] = useBox();
  const drawing = useMemo(() => timelineDrawing(report, Math.max(1, width)), [report, width]);
  const { about, leading, lanes, cuts, ticks, breaks, xOf, momentAt } = drawing;
  const clock = clockOf(report);
  const height = LEADING + GAP + LANE * lanes.length;
  const title = (who: string, { is, from, to }: Bar) =>
    words.span(memberName(text, who), is === 'none' ? words.none : words.is[is], clock(from), clock(to));
  const leaderLabel = ({ is, leader = '', from, to, durationRange, width: room }: Bar) => {
    const lasted = lengthText(text, to - from, durationRange);
    // Without the members' rows there is no key, so a narrow bar must say what it is.
    const shorter = lanes.length === 0 ? [words.none, words.noneBriefly] : [lasted];
    const labels =
      is === 'none' ? [`${words.none} ${lasted}`, ...shorter] : [is === 'unknown' ? words.is.unknown : memberName(text, leader)];
    return labels.find(({ length }) => (length + 1) * LETTER < room) ?? '';
  };
  const gaps = leading.filter(({ is }) => is === 'none');
  return (
    <section className={styles.timeline} aria-label={words.name}>
      <div className={styles.names} aria-hidden="true">
        <span style={{ height: LEADING, marginBottom: GAP }}>{words.leader}</span>
        {report.members.map(({ label }) => (
          <bdi key={label} title={memberName(text, label)} style={{ height: LANE, lineHeight: `${LANE}px` }}>
            {memberName(text, label)}
          </bdi>
        ))}
      </div>
      <div ref={box} className={styles.picture}>
        {width > 0 && (
          // biome-ignore lint/a11y/useKeyWithClickEvents: times are buttons, too, and the stage has keys.
          <svg
            width={width}
            height={height + RULER}
            role="img"
            aria-label={words.name}
            onClick={(event) => onChoose(momentAt(pointIn(event.currentTarget, event).x))}
          >
            {about.width > 0 && <rect className={styles.about} x={about.x} y={0} width={about.width} height={height} />}
            {leading.map((bar) => (
              <g key={bar.from} className={styles.leading} data-is={bar.is}>
                <rect x={bar.x} y={0} width={bar.width} height={LEADING}>
                  <title>{title(bar.leader ?? words.leader, bar)}</title>
                </rect>
                <text x={bar.x + bar.width / 2} y={LEADING / 2}>
                  {leaderLabel(bar)}
                </text>
              </g>
            ))}
            {gaps.map(({ x, width: wide, from }) => (
              <rect key={from} className={styles.without} x={x} y={LEADING} width={wide} height={height - LEADING} />
            ))}
            {lanes.map(({ label, bars }, i) =>
              bars.map((bar) => (
                <rect
                  key={`${label} ${bar.from} ${bar.is}`}
                  className={styles.bar}
                  data-is={bar.is}
                  x={bar.x}
                  y={LEADING + GAP + LANE * i + (bar.is === 'down' || bar.is === 'unknown' ? LANE / 2 - 1 : 4)}
                  width={bar.width}
                  height={bar.is === 'down' || bar.is === 'unknown' ? 2 : LANE - 8}
                >
                  <title>{title(label, bar)}</title>
                </rect>
              )),
            )}
            {cuts.map(({ lane, x, width: wide, from, to, peer }) => {
              const label = peer === undefined ? words.cutOff : words.cutFrom(memberName(text, peer));
              return (
                <g key={`${lane} ${from}`} className={styles.cut}>
                  <rect x={x} y={LEADING + GAP + LANE * lane + 1} width={wide} height={LANE - 2} rx={4}>
                    <title>{words.span(memberName(text, lanes[lane]?.label ?? ''), label, clock(from), clock(to))}</title>
                  </rect>
                  {(label.length + 1) * LETTER < wide && (
                    <text x={x + wide / 2} y={LEADING + GAP + LANE * (lane + 0.5)}>
                      {label}
                    </text>
                  )}
                </g>
              );
            })}
            {report.members.map(
              ({ label, isMissing }, i) =>
                isMissing &&
                cuts.every(({ lane }) => lane !== i) &&
                lanes[i]?.bars.every(({ is }) => is !== 'leader') && (
                  <text key={label} className={styles.noLog} x={width / 2} y={LEADING + GAP + LANE * (i + 0.5)}>
                    {words.noLog}
                  </text>
                ),
            )}
            {lanes.length > 0 && <Alarms alarms={drawing.alarms} width={width} clock={clock} />}
            {leading.length === 0 && (
              <text className={styles.noLog} x={width / 2} y={LEADING / 2}>
                {words.is.unknown}
              </text>
            )}
            {breaks.map((x) => (
              <path key={x} className={styles.break} d={`M${x - 4} ${height + 4}l4 -8M${x} ${height + 4}l4 -8`} />
            ))}
            {now !== undefined && <path className={styles.now} d={`M${xOf(now).toFixed(1)} 0v${height + 4}`} />}
            {ticks.map(({ x, text: time }) => (
              <text key={x} className={styles.tick} x={x} y={height + RULER - 3}>
                {time}
              </text>
            ))}
          </svg>
        )}
      </div>
      {lanes.length > 0 && <Legend drawing={drawing} hasZone={report.hasZone} />}
    </section>
  );
}

function Alarms({
  alarms,
  width,
  clock,
}: Pick<TimelineDrawing, 'alarms'> & { readonly width: number; readonly clock: (at: Micros) => string }) {
  return alarms.map(({ x, lane, at, alarm }) => {
    const y = LEADING + GAP + LANE * (lane + 0.5);
    const side = x > width / 2 ? -1 : 1;
    return (
      <g key={`${at} ${alarm}`} className={styles.alarm}>
        <title>{`${clock(at)} ${alarm}`}</title>
        <path d={`M${Math.min(Math.max(x, 9), width - 9)} ${y - 9}l9 9l-9 9l-9 -9z`} />
        <text x={x + 22 * side} y={y} textAnchor={side < 0 ? 'end' : 'start'}>
          {alarm}
        </text>
      </g>
    );
  });
}

function Legend({ drawing: { leading, lanes, cuts, breaks }, hasZone }: { readonly drawing: TimelineDrawing; readonly hasZone: boolean }) {
  const text = useWords(LOGS_WORDS);
  const { timeline: words } = text.serverLogs;
  const gaps = leading.filter(({ is }) => is === 'none');
  // The legend names a gap that is too narrow for its own label.
  const gapLegend =
    gaps.length === 1 && gaps[0] !== undefined
      ? `${words.none} ${lengthText(text, gaps[0].to - gaps[0].from, gaps[0].durationRange)}`
      : words.none;
  const labels = { ...words.is, none: gapLegend, cut: words.cutOff };
  const isAbsent: Partial<Record<keyof typeof labels, boolean>> = {
    deposed: !lanes.some(({ bars }) => bars.some(({ is }) => is === 'deposed')),
    none: gaps.length === 0,
    cut: cuts.length === 0,
  };
  const marks = (['leader', 'candidate', 'follower', 'down', 'deposed', 'none', 'cut'] as const).filter((is) => !isAbsent[is]);
  return (
    <p className={styles.legend}>
      {marks.map((is) => (
        <span key={is}>
          <i data-is={is} />
          {labels[is]}
        </span>
      ))}
      {breaks.length > 0 && <span>{words.shortened}</span>}
      {hasZone && <span>{text.serverLogs.utc}</span>}
    </p>
  );
}
