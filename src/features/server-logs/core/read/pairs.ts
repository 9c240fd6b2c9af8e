/** Named values, whether they come from JSON, logfmt, a CSV row or the journal: which is the message, the time and the writer. */
import { endOfString, unescaped, wholeWords } from './json-text.ts';
import type { OpenLine } from './open-line.ts';
import { takeTime } from './prefix.ts';
import { copyOf, levelOf } from './values.ts';
import type { Fields } from './zap.ts';

/** The key of a nested value is a dotted path. */
export type Pair = readonly [key: string, value: string];

/** The roles that a key can have. Where several keys have the same role, the earlier pattern wins. */
const ROLES = [
  ['message', /(?:^|\.)msg$/],
  ['message', /^@?message$/i],
  [
    'message',
    /(?:^|\.)(?<!error\.)(?:@?message|log|line|_raw|text_?payload|content|body|body\.stringValue|short_message|log_?(?:message|entry))$/i,
  ],
  ['ownTime', /(?:^|\.)ts$/],
  ['time', /(?:^|\.)(?:[@_]?time(?:stamp)?|__realtime_timestamp|date(?:time)?|time_?(?:generated|unixnano))$/i],
  ['level', /(?:^|\.)(?:level|severity|status)$/i],
  ['caller', /(?:^|\.)caller$/],
  ['pod', /(?:^|[._])pod(?:[._ ]?name)?$/i],
  ['pod', /(?:^|\.)@?log_?stream(?:_?name)?$/i],
  ['container', /(?:^|[._])container(?:[._ ]?name)?$/i],
  ['host', /(?:^|\.)_?(?:host(?:[._ ]?name)?|computer|node(?:[._]?name)?|instance)$/i],
  ['program', /^SYSLOG_IDENTIFIER$/],
  ['pid', /^_PID$/],
] as const;

type Role = (typeof ROLES)[number][0];

const MAX_CACHED_KEYS = 5_000;
const ranks = new Map<string, number>();

/** The index in `ROLES`, or -1. */
function rankOf(key: string): number {
  let rank = ranks.get(key);
  if (rank === undefined) {
    rank = key.length > 200 ? -1 : ROLES.findIndex(([, pattern]) => pattern.test(key));
    if (ranks.size < MAX_CACHED_KEYS) ranks.set(copyOf(key), rank);
  }
  return rank;
}

export const roleOf = (key: string): Role | undefined => ROLES[rankOf(key)]?.[0];

export const isMessageKey = (key: string): boolean => roleOf(key) === 'message';

/** Whether a value is recognizable as a whole log line, whatever its key. */
export function holdsRecord(value: string): boolean {
  return (
    value.length > 24 &&
    /"msg\\{0,3}": ?\\{0,3}"|\bmsg=|\d [DINWEC] \| |raft\d{4}\/| at term \d|\.go:\d{1,6}(?:[\t\]]|\\{1,4}t)|^panic: /.test(value)
  );
}

interface Envelope {
  readonly message: string;
  /** Whether the message is a whole log line, and not only its text. */
  readonly isWholeLine: boolean;
  readonly caller: string | undefined;
  readonly fields: Fields;
}

/** Notes the time, the writer and the level in `line`, and returns the message, if there is one. */
export function openEnvelope(line: OpenLine, pairs: readonly Pair[]): Envelope | undefined {
  const best: Partial<Record<Role, Pair>> = {};
  for (const pair of pairs) {
    const rank = rankOf(pair[0]);
    const role = ROLES[rank]?.[0];
    if (role === undefined || pair[1] === '' || pair[1] === '-') continue;
    const known = best[role];
    if (known === undefined || rank < rankOf(known[0])) best[role] = pair;
  }
  const { ownTime, time, level, caller, pod, container, host, program, pid } = best;
  if (time !== undefined) takeTime(line, time[1], true);
  else if (ownTime === undefined) pairs.some(([, value]) => value.length < 40 && takeTime(line, value, true));
  // In etcd's warning about a name that does not resolve, `host` is that name and not the writer.
  const isOwnField = host?.[0] === 'host' && pairs.some(([key, value]) => key === 'url' && value.endsWith(`//${host[1]}`));
  line.addWriter([pod?.[1], container?.[1], isOwnField ? undefined : host?.[1]].filter((word) => word !== undefined).join(' '));
  if (program !== undefined) line.program = program[1];
  if (pid !== undefined) line.pid = Number(pid[1]) || undefined;
  if (ownTime !== undefined) takeTime(line, ownTime[1], false);
  if (level !== undefined && /^(?:fatal|d?panic|emergency|critical|alert)$/i.test(level[1])) line.isFatal = true;
  // A shipper that parses a line often keeps the original too.
  const whole = pairs.find(([, value]) => value.startsWith('{') && holdsRecord(value));
  const message = whole ?? best.message ?? pairs.find(([, value]) => holdsRecord(value));
  if (message === undefined) return undefined;
  const [anchor] = caller ?? ownTime ?? message;
  const fields = fieldsIn(pairs, anchor.slice(0, anchor.lastIndexOf('.') + 1));
  line.level = levelOf(fields.text('level') ?? (message[0].endsWith('msg') ? level?.[1] : undefined));
  return { message: message[1], isWholeLine: whole !== undefined, caller: caller?.[1], fields };
}

/** The record's own fields are those under `path`. Some tools replace the hyphens in their names. */
export function fieldsIn(pairs: readonly Pair[], path = ''): Fields {
  const text = (name: string): string | undefined => {
    const [exact, replaced] = [path + name, path + name.replaceAll('-', '_')];
    const value = pairs.find(([key]) => key === exact || key === replaced)?.[1];
    return value === undefined || value === '' || value === '-' ? undefined : copyOf(value);
  };
  return {
    text,
    list: (name) =>
      text(name)
        ?.replace(/^\[|\]$|"/g, '')
        .split(/[, ]/)
        .filter(Boolean) ?? [],
  };
}

const KEY = /(?<![^\s[{,])([\w@.-]{1,80})=/g;
const BARE_VALUE = /[^\s\]]*/y;

/** Reads `key=value key="value"` and `[key=value] [key="value"]`. */
export function logfmtPairs(text: string): readonly Pair[] {
  const pairs: Pair[] = [];
  KEY.lastIndex = 0;
  for (let found = KEY.exec(text); found !== null; found = KEY.exec(text)) {
    const [key, from] = [found[1] ?? '', KEY.lastIndex];
    if (text.charCodeAt(from) === 34) {
      const end = endOfString(text, from + 1);
      const value = unescaped(text.slice(from + 1, end));
      if (end < text.length || isMessageKey(key)) pairs.push([key, end < text.length ? value : wholeWords(value)]);
      KEY.lastIndex = end;
    } else {
      BARE_VALUE.lastIndex = from;
      const value = BARE_VALUE.exec(text)?.[0] ?? '';
      pairs.push([key, value]);
      KEY.lastIndex = from + value.length;
    }
  }
  return pairs;
}
