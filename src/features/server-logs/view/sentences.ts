/** What happened, in words. */
import { capitalized as withCapital } from '#common';
import {
  type Code,
  type DurationRange,
  isoTime,
  type Micros,
  type Report,
  type ReportedEvent,
  type ReportedFinding,
  type TimeRange,
} from '../core/index.ts';
import type { IncidentText } from '../text/index.ts';

type Clock = (at: Micros) => string;

const SECOND = 1_000_000;
const DAY = 86_400 * SECOND;
export const NO_TIME = '--:--:--';
const SHORT = 10 * SECOND;

/** How times of this incident are written: to the second, with the day if there are several; to the millisecond if it was short. */
export function clockOf({ from, to, isLab }: Pick<Report, 'from' | 'to' | 'isLab'>): Clock {
  if (to === 0) return () => NO_TIME;
  if (isLab) return (at) => `${Math.round(at / 10_000) / 100} s`;
  // Traces of tests are over in seconds.
  if (to - from < SHORT) return (at) => (at === 0 ? NO_TIME : isoTime(at).slice(11, 23));
  const isOneDay = Math.floor(from / DAY) === Math.floor(to / DAY);
  return (at) => {
    if (at === 0) return NO_TIME;
    const text = isoTime(Math.floor(at / SECOND) * SECOND);
    return isOneDay ? text.slice(11, 19) : text.slice(5, 19).replace('T', ' ');
  };
}

/** To the millisecond, without the day. */
export function fineClockOf({ isLab }: Pick<Report, 'isLab'>): Clock {
  return (at) => (isLab ? `${(at / SECOND).toFixed(3)} s` : isoTime(at).slice(11, 23));
}

const tenths = (span: Micros): number => Math.round((10 * span) / SECOND) / 10;

/** Formats a duration, such as `0.5 s` or `3 min`. A short one with a range is given as that range. It is empty if the duration is unknown. */
export function lengthText({ serverLogs: { length } }: IncidentText, span: Micros | undefined, range?: DurationRange): string {
  if (span === undefined || !Number.isFinite(span)) return '';
  const seconds = span / SECOND;
  if (range !== undefined && seconds < 10) return length.seconds(`${tenths(range.least)}–${tenths(range.most)}`);
  if (seconds < 0.1) return length.milliseconds(`${Math.round(span / 1_000)}`);
  if (seconds < 10) return length.seconds(`${tenths(span)}`);
  if (seconds < 100) return length.seconds(`${Math.round(seconds)}`);
  return seconds < 5_400 ? length.minutes(`${Math.round(seconds / 60)}`) : length.hours(`${Math.round(seconds / 360) / 10}`);
}

/** An id as etcd writes it. */
const ID = /\b[0-9a-f]{13,16}\b/g;

/** The line with the names of members where it has their ids: nobody knows these by heart. */
export function withNames(line: string, members: Report['members']): string {
  return line.replace(ID, (id) => members.find(({ ids }) => ids.includes(id))?.label ?? id);
}

/** The analysis labels a member by the number of its file if neither its lines nor its file have a name. */
const NAMELESS = /^file (\d+)$/;

/** Returns the name under which readers see a member. Every label must pass through here before it is shown. */
export function memberName({ serverLogs: { thisMember, memberOfLog } }: IncidentText, label: string): string {
  const number = NAMELESS.exec(label)?.[1];
  if (number === undefined) return label;
  return number === '1' ? thisMember : memberOfLog(number);
}

/** Lists members by their labels, for use in a sentence. */
export function memberNames(text: IncidentText, labels: readonly string[]): string {
  return text.serverLogs.and(labels.map((label) => memberName(text, label)));
}

/** Capitalizes "this member" at the beginning of a sentence. A real name keeps its spelling. */
export function capitalized({ serverLogs: { thisMember, memberOfLog } }: IncidentText, sentence: string): string {
  const isNameless = sentence.startsWith(thisMember) || sentence.replace(/\d+/, '0').startsWith(memberOfLog('0'));
  return isNameless ? withCapital(sentence) : sentence;
}

const GUIDE = 'https://etcd.io/docs/v3.6/op-guide/';
const FAILED_MEMBER = 'runtime-configuration/#replace-a-failed-machine';
/** Where `flotilla serve` shows the page. */
const LOCAL_PAGE = 'http://127.0.0.1:8090/';

/** The findings that may need a repair, with their section of etcd's guide. */
const SECTIONS: Partial<Record<Code, string>> = {
  'data-inconsistent': 'data_corruption/',
  'wal-corrupt': FAILED_MEMBER,
  'database-damaged': FAILED_MEMBER,
  'disk-error': FAILED_MEMBER,
  'member-data-lost': FAILED_MEMBER,
  'state-went-back': FAILED_MEMBER,
  'started-empty': 'recovery/',
  'cluster-forced': 'recovery/',
  'cluster-restored': 'recovery/',
  'cluster-id-mismatch': 'runtime-configuration/#add-a-new-member',
  'member-removed': 'runtime-configuration/#add-a-new-member',
  'no-space': 'maintenance/#space-quota',
  'quorum-lost': 'runtime-configuration/#restart-cluster-from-majority-failure',
};

/** Forcing a new cluster is practised only for a lost quorum: beside a working majority it would split the cluster. */
function exerciseFor(code: Code): string {
  if (code === 'quorum-lost') return '#?lesson=challenges/17-quorum-lost-for-good';
  if (code === 'no-space') return '#etcd-full-disk';
  return SECTIONS[code] === 'recovery/' ? '#etcd-restore' : '#etcd-learner';
}

/** A time as far as the lines give it. */
function timeText({ serverLogs: { time } }: IncidentText, clock: Clock, at: Micros, range: TimeRange | undefined): string {
  const [from, to] = [clock(range?.from ?? at), range?.to === undefined ? undefined : clock(range.to)];
  if (from === NO_TIME) return time.unknown;
  if (range === undefined || from === to) return from;
  return to === undefined ? time.notBefore(from) : time.between(from, to);
}

/** How long a finding lasted, or a lower bound if its beginning is only known as a range. Empty if there is none. */
function durationText(text: IncidentText, finding: Omit<ReportedFinding, 'proof'>): string {
  const { from, to, onset, range, durationRange } = finding;
  if (to === undefined || finding.isEndUndated) return '';
  if (onset === undefined && range === undefined) return lengthText(text, to - from, durationRange);
  const latestStart = onset ?? range?.to;
  return latestStart !== undefined && latestStart < to ? text.serverLogs.time.atLeast(lengthText(text, to - latestStart)) : '';
}

interface FindingText {
  readonly says: string;
  readonly advice: string | undefined;
  /** The same advice, divided into its steps. */
  readonly steps: readonly string[];
  readonly links: readonly { readonly label: string; readonly href: string }[];
  /** Whether the lines show it or only make it likely, and which log would decide. */
  readonly basis: string;
}

/** `page`: the address of the page that has the exercise. */
export function findingText(text: IncidentText, finding: Omit<ReportedFinding, 'proof'>, clock: Clock, page = LOCAL_PAGE): FindingText {
  const { code, from, onset, range, to, members, count = 0, outage, wouldTell, explained = 0 } = finding;
  const { certainty: words, repair, time, sentences } = text.serverLogs;
  const variant = text.serverLogs.findings[`${code}/${finding.detail}`];
  const wording = variant ?? text.serverLogs.findings[code];
  const values = {
    ...finding,
    who: memberNames(text, members),
    first: memberNames(text, members.slice(0, 1)),
    second: memberNames(text, members.slice(1, 2)),
    isAll: members.length === finding.count,
    at: onset === undefined ? timeText(text, clock, from, range) : time.notAfter(clock(onset)),
    until: to === undefined ? '' : clock(to),
    lastStart: finding.lastStart === undefined ? '' : clock(finding.lastStart),
    hasOnset: onset !== undefined,
    lasted: durationText(text, finding),
    span: lengthText(text, finding.span),
    timeout: lengthText(text, finding.timeout),
    outage: lengthText(text, outage && outage.to - outage.from),
    count,
    isLikely: finding.certainty === 'likely',
    others: memberNames(text, finding.others),
    wouldTell: memberNames(text, wouldTell),
  };
  const says = capitalized(text, wording?.says(values) ?? code);
  const kills = (finding.memoryKills ?? []).map(({ member, at }) =>
    text.serverLogs.memoryKill(memberName(text, member), at === from ? '' : clock(at)),
  );
  const checks = finding.isOver ? words.over : typeof wording?.advice === 'function' ? wording.advice(values) : wording?.advice;
  const section = finding.isOver || variant !== undefined ? undefined : SECTIONS[code];
  const steps = [...(checks?.split('\n') ?? []), ...(section === undefined ? [] : [repair.copyFirst])];
  const links =
    section === undefined
      ? []
      : [
          { label: repair.guide, href: GUIDE + section },
          { label: repair.exercise, href: page + exerciseFor(code) },
        ];
  const certainty = code === 'unstable-leadership' ? 'unknown' : finding.certainty;
  const basis = sentences([words[certainty](values.wouldTell, wouldTell.length), ...(explained === 0 ? [] : [words.explains(explained)])]);
  return {
    says: sentences([certainty === 'likely' ? words.prefixed(says) : says, ...kills]),
    advice: steps.length === 0 ? undefined : sentences(steps),
    steps,
    links,
    basis,
  };
}

/** Microseconds: the others had elected before the old leader noticed. */
const AT_ONCE = 100_000;

export function eventText(text: IncidentText, event: ReportedEvent, clock: Clock = fineClockOf({ isLab: false })): string {
  const { sentences, time, event: words } = text.serverLogs;
  const { at, range } = event;
  const plain = capitalized(text, plainEventText(text, { ...event, member: memberName(text, event.member) }));
  if (range === undefined || at === 0) return plain;
  const what = event.type === 'no-leader' ? words.leaderLost : plain;
  return sentences([what, time.inexact(timeText(text, clock, at, range))]);
}

function plainEventText(text: IncidentText, event: ReportedEvent): string {
  const { event: words } = text.serverLogs;
  switch (event.type) {
    case 'elected':
      // The winner's own vote is always listed. Alone, it would suggest that no other member voted, which the logs do not show.
      return words.elected(event.member, event.term, event.votes.length > 1 ? memberNames(text, event.votes) : '');
    case 'no-leader':
      return event.lasted !== undefined && event.lasted < AT_ONCE
        ? words.replaced(event.member)
        : words['no-leader'](lengthText(text, event.lasted, event.durationRange));
    case 'saw-no-leader':
      return words['saw-no-leader'](event.member, lengthText(text, event.lasted, event.durationRange));
    case 'stepped-down':
      return words.steppedDown(event.member, event.isCutOff);
    case 'transfer':
      return words.transfer[event.cause](event.member, memberName(text, event.to));
    case 'outage':
      return words.outage(event.member, lengthText(text, event.lasted));
    case 'alarm':
      return words.alarm[event.alarm](event.member);
    case 'disarmed':
      return words.disarmed(event.alarm);
    case 'started':
    case 'learner-added':
    case 'promoted':
      return words[event.type](event.member);
    case 'ended':
      return words.ended[event.isOutOfMemory ? 'outOfMemory' : event.how](event.member);
  }
}

/** Numbers the steps of an advice, unless there is only one. */
export function numbered(steps: readonly string[]): readonly string[] {
  return steps.length < 2 ? steps : steps.map((step, i) => `${i + 1}. ${step}`);
}
