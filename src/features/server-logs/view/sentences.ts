/** What happened, in words. */
import { type Code, type EndState, isoTime, type Micros, type Report, type ReportedEvent, type ReportedFinding } from '../core/index.ts';
import type { IncidentText } from '../text/index.ts';

export type Clock = (at: Micros) => string;

const SECOND = 1_000_000;
const DAY = 86_400 * SECOND;
const SHORT = 10 * SECOND;

/** How times of this incident are written: to the second, with the day if there are several; to the millisecond if it was short. */
export function clockOf({ from, to, isLab }: Pick<Report, 'from' | 'to' | 'isLab'>): Clock {
  if (to === 0) return () => '--:--:--';
  if (isLab) return (at) => `${Math.round(at / 10_000) / 100} s`;
  // Traces of tests are over in seconds.
  if (to - from < SHORT) return (at) => isoTime(at).slice(11, 23);
  const isOneDay = Math.floor(from / DAY) === Math.floor(to / DAY);
  return (at) => {
    const text = isoTime(Math.floor(at / SECOND) * SECOND);
    return isOneDay ? text.slice(11, 19) : text.slice(5, 19).replace('T', ' ');
  };
}

/** To the millisecond, without the day. */
export function fineClockOf({ isLab }: Pick<Report, 'isLab'>): Clock {
  return (at) => (isLab ? `${(at / SECOND).toFixed(3)} s` : isoTime(at).slice(11, 23));
}

/** `0.5 s`, `14 s`, `3 min`; empty where it is not known. */
export function lengthText({ serverLogs: { length } }: IncidentText, span: Micros | undefined): string {
  if (span === undefined || !Number.isFinite(span)) return '';
  const seconds = span / SECOND;
  if (seconds < 0.1) return length.milliseconds(`${Math.round(span / 1_000)}`);
  if (seconds < 10) return length.seconds(`${Math.round(10 * seconds) / 10}`);
  if (seconds < 100) return length.seconds(`${Math.round(seconds)}`);
  return seconds < 5_400 ? length.minutes(`${Math.round(seconds / 60)}`) : length.hours(`${Math.round(seconds / 360) / 10}`);
}

/** An id as etcd writes it. */
const ID = /\b[0-9a-f]{13,16}\b/g;

/** The line with the names of members where it has their ids: nobody knows these by heart. */
export function withNames(line: string, members: Report['members']): string {
  return line.replace(ID, (id) => members.find(({ ids }) => ids.includes(id))?.label ?? id);
}

/** The findings whose advice removes a member or deletes data. It is given only if the finding is shown. */
const DESTRUCTIVE = new Set<Code>([
  'data-inconsistent',
  'wal-corrupt',
  'database-damaged',
  'disk-error',
  'member-data-lost',
  'state-went-back',
  'member-removed',
]);

const UNKNOWN_END: EndState = { quorum: 'unknown', running: [], stopped: [], pending: [], canRegain: false };

export interface FindingText {
  readonly says: string;
  readonly advice: string | undefined;
  /** The same advice, divided into its steps. */
  readonly steps: readonly string[];
  /** Whether the lines show it or only make it likely, and which log would decide. */
  readonly basis: string;
}

export function findingText(text: IncidentText, finding: Omit<ReportedFinding, 'proof'>, clock: Clock): FindingText {
  const {
    code,
    certainty,
    from,
    to,
    members,
    others,
    count,
    span,
    how = 'several',
    isHarmless = false,
    reason,
    problem,
    wouldTell,
  } = finding;
  const isLikely = certainty === 'likely';
  const said = text.serverLogs.findings[code];
  const told = {
    who: text.serverLogs.and(members),
    first: members[0] ?? '',
    second: members[1] ?? '',
    isAll: members.length === count,
    at: clock(from),
    lasted: to === undefined ? '' : lengthText(text, to - from),
    span: lengthText(text, span),
    outage: lengthText(text, finding.outage && finding.outage.to - finding.outage.from),
    count: count ?? 0,
    how,
    isHarmless,
    isLikely,
    reason,
    problem,
    detail: finding.detail,
    end: finding.end ?? UNKNOWN_END,
    hasUnexplained: finding.hasUnexplained === true,
    others: text.serverLogs.and(others),
    wouldTell: text.serverLogs.and(wouldTell),
  };
  const { certainty: words } = text.serverLogs;
  const says = said?.says(told) ?? code;
  const usual = typeof said?.advice === 'function' ? said.advice(told) : said?.advice;
  const steps = (finding.isOver ? words.over : DESTRUCTIVE.has(code) && isLikely ? words.changeNothing : usual)?.split('\n') ?? [];
  const advice = steps.length === 0 ? undefined : text.serverLogs.sentences(steps);
  if (code === 'unstable-leadership') return { says, advice, steps, basis: words.unknown(told.wouldTell, wouldTell.length) };
  if (!isLikely) return { says, advice, steps, basis: words.shown(told.wouldTell, wouldTell.length) };
  return { says: words.prefixed(says), advice, steps, basis: words.likely(told.wouldTell, wouldTell.length) };
}

/** Microseconds: the others had elected before the old leader noticed. */
const AT_ONCE = 100_000;

export function eventText(text: IncidentText, event: ReportedEvent): string {
  const { event: words, and } = text.serverLogs;
  switch (event.type) {
    case 'elected':
      return words.elected(event.member, event.term, and(event.votes));
    case 'no-leader':
      return event.lasted !== undefined && event.lasted < AT_ONCE
        ? words.replaced(event.member)
        : words['no-leader'](lengthText(text, event.lasted));
    case 'saw-no-leader':
      return words['saw-no-leader'](event.member, lengthText(text, event.lasted));
    case 'stepped-down':
      return words.steppedDown(event.member, event.isCutOff);
    case 'transfer':
      return words.transfer(event.member, event.to);
    case 'outage':
      return words.outage(event.member, lengthText(text, event.lasted));
    case 'alarm':
      return words.alarm[event.alarm](event.member);
    case 'disarmed':
      return words.disarmed(event.alarm);
    case 'started':
      return words.started(event.member);
    case 'ended':
      return words.ended[event.how](event.member);
  }
}

/** Numbers the steps of an advice, unless there is only one. */
export function numbered(steps: readonly string[]): readonly string[] {
  return steps.length < 2 ? steps : steps.map((step, i) => `${i + 1}. ${step}`);
}
