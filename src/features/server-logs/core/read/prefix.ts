/** Whatever precedes a record in its line. Its timestamps give the time; the words that remain identify the writer. */
import { stemOf } from '../paths.ts';
import type { OpenLine, Origin } from './open-line.ts';
import { copyOf, levelOf } from './values.ts';

/** Abbreviations of the months in the languages that syslog commonly uses. */
const MONTHS = [
  /^(?:jan|jän|ene|gen|sty|янв|oca)/,
  /^(?:feb|f[ée]v|lut|фев|şub)/,
  /^(?:m[aä]r|mrz|mrt|мар)/,
  /^(?:apr|avr|abr|kwi|апр|nis)/,
  /^(?:ma[yijg]|mei|ма[йя])/,
  /^(?:jun|juin|giu|cze|июн|haz)/,
  /^(?:jul|juil|lug|lip|июл|tem)/,
  /^(?:aug|ao[uû]|ago|sie|авг|ağu)/,
  /^(?:se[pt]|wrz|сен|eyl)/,
  /^(?:o[ckut]t|paź|окт|eki)/,
  /^(?:nov|lis|ноя|kas)/,
  /^(?:d[eéi]c|dez|des|gru|дек|ara)/,
];

function monthOf(word: string): number {
  const lower = word.toLowerCase();
  return Number.parseInt(word, 10) || MONTHS.findIndex((month) => month.test(lower)) + 1;
}

/** The forms of a date that ends just before a time of day. */
const DATES = [
  /(?<year>\d{4})[-/.](?<month>\d\d?)[-/.](?<day>\d\d?)[T _]$/,
  /(?<!\d)(?<day>\d\d?)[ /.-](?<month>\p{L}{3,9})\.?[ /-](?<year>\d{4})[,:]? ?$/u,
  /(?<![\p{L}\d])(?<month>\p{L}{3,9}|\d\d?[月월])\.? {1,2}(?<day>\d\d?)(?:,? (?<year>\d{4}))?,?(?: @)? $/u,
  /\b[IWEF](?<year>\d\d)?(?<month>\d\d)(?<day>\d\d) $/,
  /(?<!\d)(?<day>\d\d?)\.(?<month>\d\d?)\.(?<year>\d{4}),? $/,
  /(?<!\d)(?<month>\d\d?)\/(?<day>\d\d?)\/(?<year>\d{4}|\d\d),? $/,
];
const CLOCK = /(?<!\d)(\d\d?)(:\d\d:\d\d(?:[.,]\d{1,9}(?!\d))?)(?: ([AP])M\b)?(Z| ?[+-]\d\d:?\d\d| UTC| GMT)?/g;
const EPOCH = /(?<![\w.-])1\d{9}(?:\.\d{1,9}|\d{9}|\d{6}|\d{3})?(?![\w.])/;

const two = (value: number | string): string => `${value}`.padStart(2, '0');

/** Notes each timestamp of the text in `line`, and returns the text without them. */
function withoutTimes(line: OpenLine, text: string, isWrapper: boolean): string {
  const { stamp } = line;
  let rest = '';
  let from = 0;
  for (const clock of text.matchAll(CLOCK)) {
    const before = text.slice(Math.max(from, clock.index - 32), clock.index);
    let date: RegExpExecArray | null = null;
    for (const form of DATES) date ??= form.exec(before);
    rest += `${text.slice(from, clock.index - (date?.[0].length ?? 0))} `;
    from = clock.index + clock[0].length;
    if (date?.groups === undefined) continue;
    const { year, month = '', day = '' } = date.groups;
    const [, hour = '', minutes, half, zone = ''] = clock;
    const hours = half === undefined ? hour : (Number(hour) % 12) + (half === 'P' ? 12 : 0);
    // A date without a year is read in the leap year 1972.
    const iso = `${year?.padStart(4, '20') ?? 1972}-${two(monthOf(month))}-${two(day)}T${two(hours)}${minutes}${/[UG]/.test(zone) ? 'Z' : zone}`;
    if (!stamp.read(iso, 0)) continue;
    stamp.hasYear = year !== undefined;
    line.take(stamp, isWrapper);
  }
  return rest + text.slice(from);
}

/** Notes the time that a field holds, and returns whether it holds one. */
export function takeTime(line: OpenLine, value: string, isWrapper: boolean): boolean {
  const { stamp } = line;
  const isWhole = (stamp.read(value, 0) || (value.startsWith('1') && stamp.readUnix(value, 0))) && stamp.end === value.length;
  if (isWhole) line.take(stamp, isWrapper);
  return isWhole || withoutTimes(line, value.slice(0, 80), isWrapper) !== value.slice(0, 80);
}

const MAX_PREFIX = 600;
/** `etcd[812]:`, or `etcd:` after a host name. */
const PROGRAM = /(?<![^\s])([\w@./-]{1,99})\[(\d{1,9})\]:|(?<=^ {1,3}[\w.-]{1,99} )([\w@./-]{1,99}): /;
const LEVEL = /(?<![\w=.-])(?:debug|info|notice|warn|warning|error|(d?panic|fatal))(?![\w.-])/i;
/** Words that say nothing about the writer: numbers, ids of entries, streams, weekdays, time zones and etcd's packages. */
const NOISE =
  /^(?:[\d.]{0,30}(?<!\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})|[\da-f-]{20,}|\W{1,9}|std(?:out|err)|[A-Z]{1,4}|Mon|Tue|Wed|Thu|Fri|Sat|Sun|pod|raft|rafthttp|etcdserver|etcdmain|embed|wal)$/;

const MAX_CACHED = 1_000;
/** Matches the text allowed between the level and the source location in a record's own header: the name of the logger. */
const LOGGER = /^\W{0,9}(?:raft|etcd[\w-]{0,20})?\W{0,9}$/;

/** Notes the time, the writer, the process and the level that the prefix gives. */
export function readPrefix(line: OpenLine, prefix: string): void {
  const { stamp, origins } = line;
  if (prefix === '') return;
  // Most prefixes are a time followed by the same words in every line.
  const isStamped = stamp.read(prefix, 0) && !/^ (?:[AP]M|UTC|GMT)/.test(prefix.slice(stamp.end, stamp.end + 4));
  let rest = isStamped ? prefix.slice(stamp.end) : prefix;
  if (isStamped) line.take(stamp);
  if (rest.length < 2 && isStamped) return;
  if (isStamped) rest = ` ${rest}`;
  if (!origins.has(rest)) {
    rest = withoutTimes(line, rest.slice(-MAX_PREFIX), false);
    const epoch = Number.isNaN(line.at) ? EPOCH.exec(rest) : null;
    if (epoch !== null && takeTime(line, epoch[0], true)) rest = rest.replace(epoch[0], ' ');
  }
  let origin = origins.get(rest);
  if (origin === undefined) {
    rest = copyOf(rest);
    origin = originOf(rest);
    if (origins.size === MAX_CACHED) origins.clear();
    if (!EPOCH.test(rest)) origins.set(rest, origin);
  }
  line.addWriter(origin.writer);
  line.program = origin.program ?? line.program;
  line.pid = origin.pid ?? line.pid;
  line.isFatal ||= origin.isFatal;
  line.level = origin.level ?? line.level;
}

function originOf(text: string): Origin {
  const level = LEVEL.exec(text);
  const program = PROGRAM.exec(text);
  // After the program's name, or from the level on, comes the header of the record itself.
  const isHeader = level !== null && LOGGER.test(text.slice(level.index + level[0].length));
  const words = text
    .slice(0, program?.index ?? (isHeader ? level.index : text.length))
    // Keys are the same for all writers.
    .replace(/[\w.-]{1,40}=|[\w@.-]{1,40}"? ?: ?['"]$/g, ' ')
    .split(/[\s|,;:[\](){}<>"'@/\\]/);
  return {
    writer: words.flatMap((word) => (NOISE.test(word) || LEVEL.exec(word)?.[0] === word ? [] : stemOf(word))).join(' '),
    program: program?.[1] ?? program?.[3],
    pid: program?.[2] === undefined ? undefined : Number(program[2]),
    isFatal: level?.[1] !== undefined,
    level: isHeader ? levelOf(level[0]) : undefined,
  };
}
