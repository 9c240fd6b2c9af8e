/** Builds the forms in which tools deliver a log, as independent layers that tests combine: record, prefix, container, layout, order. */
import { type LogFile, timed } from './forms.testkit.ts';

export interface Entry {
  readonly line: string;
  readonly at: Date;
  /** The member's name. */
  readonly name: string;
}

type ZapRecord = Readonly<Record<string, unknown>>;

/** Applies `change` to zap's lines and leaves the others, such as stack traces, as they are. */
const zapAs = (change: (record: ZapRecord) => string) => (line: string) => (line.startsWith('{"level"') ? change(JSON.parse(line)) : line);
const spaced = (record: ZapRecord): string =>
  `{${Object.entries(record)
    .map(([key, value]) => `"${key}": ${JSON.stringify(value)}`)
    .join(', ')}}`;
const quotedIfNeeded = (value: unknown): string => {
  const text = Array.isArray(value) ? `[${value.join(',')}]` : typeof value === 'object' ? JSON.stringify(value) : `${value}`;
  return /^[\w./:+-]+$/.test(text) ? text : JSON.stringify(text);
};

/** Other encodings of the same record. */
export const RECORDS: Readonly<Record<string, (line: string) => string>> = {
  plain: (line) => line,
  'sorted keys': zapAs((record) => JSON.stringify(Object.fromEntries(Object.entries(record).sort()))),
  'spaced JSON': zapAs(spaced),
  console: zapAs(({ ts, level, logger, caller, msg, stacktrace, ...fields }) =>
    [ts, level, logger, caller, msg, Object.keys(fields).length > 0 ? spaced(fields) : undefined].filter(Boolean).join('\t'),
  ),
  logfmt: zapAs((record) =>
    Object.entries(record)
      .map(([key, value]) => `${key}=${quotedIfNeeded(value)}`)
      .join(' '),
  ),
  brackets: zapAs(({ ts, level, logger, caller, msg, ...fields }) => {
    const time = `${ts}`.replaceAll('-', '/').replace('T', ' ').replace('Z', ' +00:00');
    const pairs = Object.entries(fields).map(([key, value]) => `${key}=${quotedIfNeeded(value)}`);
    return [time, `${level}`.toUpperCase(), `${caller}`.replace(/^.*\//, ''), JSON.stringify(msg), ...pairs]
      .map((part) => `[${part}]`)
      .join(' ');
  }),
};

const iso = (at: Date): string => at.toISOString();
const syslog = (month: string, at: Date): string => `${month} ${at.getUTCDate()} ${iso(at).slice(11, 19)}`;
const color = (text: string): string => `\x1b[0;1;38;5;185m${text}\x1b[0m`;

/** The prefixes and wrappers of log lines. All of these name the writer. The recordings are from December. */
export const PREFIXES: Readonly<Record<string, (entry: Entry, i: number) => string>> = {
  journal: ({ line, at, name }) => `${syslog('Dec', at)} host-${name} etcd[812]: ${line}`,
  'journal with colors': ({ line, at, name }) => `${syslog('Dec', at)} host-${name} etcd[812]: ${color(line)}`,
  'journal, short-iso': ({ line, at, name }) => `${iso(at).slice(0, 19)}+0000 host-${name} etcd[812]: ${line}`,
  'journal, short-monotonic': ({ line, name }, i) => `[${`${i}.000123`.padStart(12)}] host-${name} etcd[812]: ${line}`,
  'French syslog without a pid': ({ line, at, name }) => `${syslog('déc.', at)} host-${name} etcd: ${line}`,
  'Chinese journal': ({ line, at, name }) => `${syslog('12月', at)} host-${name} etcd[812]: ${line}`,
  'RFC 5424': ({ line, at, name }) => `<30>1 ${iso(at)} host-${name} etcd 812 - - ${line}`,
  kubectl: ({ line, at, name }) => `[pod/etcd-${name}/etcd] ${iso(at)} ${line}`,
  stern: ({ line, name }) => `kube-system ${color(`etcd-${name}`)} etcd ${line}`,
  compose: ({ line, name }) => `${color(`${name}-1  | `)}${line}`,
  'swarm service': ({ line, name }) => `kv_${name}.1.k3j4h5g6f7d8@node-7    | ${line}`,
  talosctl: ({ line, name }) => `192.0.2.1${name.slice(1)}: ${line}`,
  'grep -n': ({ line, name }, i) => `logs/${name}.log:${i + 1}:${line}`,
  logcli: ({ line, at, name }) => `${iso(at).slice(0, 19)}Z {pod="etcd-${name}"} ${line}`,
  'aws logs tail': ({ line, at, name }) => `${iso(at).replace('Z', '000+00:00')} etcd/${name} ${line}`,
  k0s: ({ line, at, name }) =>
    `${syslog('Dec', at)} host-${name} k0s[812]: time="${iso(at).slice(0, 19).replace('T', ' ')}" level=info msg=${JSON.stringify(line)} component=etcd`,
};

/** Wrappers that name no writer. */
export const ANONYMOUS: Readonly<Record<string, (entry: Entry, i: number) => string>> = {
  none: ({ line }) => line,
  'Docker json-file': ({ line, at }) => JSON.stringify({ log: `${line}\n`, stream: 'stderr', time: iso(at) }),
  CRI: ({ line, at }) => `${iso(at).replace('Z', '000000Z')} stderr F ${line}`,
  'Grafana text': ({ line, at }) => `${iso(at).slice(0, 23).replace('T', ' ')}\t${line}`,
};

const each = (row: (entry: Entry, i: number) => unknown) => (entries: readonly Entry[]) =>
  entries.map((entry, i) => JSON.stringify(row(entry, i))).join('\n');
const cell = (value: unknown): string => (/[",\n]/.test(`${value}`) ? `"${`${value}`.replaceAll('"', '""')}"` : `${value}`);
const csv = (head: string, row: (entry: Entry) => readonly unknown[]) => (entries: readonly Entry[]) =>
  [head, ...entries.map((entry) => row(entry).map(cell).join())].join('\r\n');
const nanos = (at: Date): string => `${Number(at)}000000`;
const journalFields = ({ line, at, name }: Entry, i: number) => ({
  __CURSOR: `s=${'0'.repeat(32)};i=${i.toString(16)}`,
  __REALTIME_TIMESTAMP: `${Number(at)}000`,
  _HOSTNAME: `host-${name}`,
  SYSLOG_IDENTIFIER: 'etcd',
  MESSAGE: line,
});
const byName = (entries: readonly Entry[]) =>
  [...new Set(entries.map(({ name }) => name))].map((name) => [name, entries.filter((entry) => entry.name === name)] as const);

/** Exports of log services, with the field names that their documentation gives. All of these name the writer. */
export const EXPORTS: Readonly<Record<string, (entries: readonly Entry[]) => string>> = {
  'journalctl -o json': each(journalFields),
  'journalctl -o json-pretty': (entries) => entries.map((entry, i) => JSON.stringify(journalFields(entry, i), null, '\t')).join('\n'),
  'journalctl -o export': (entries) =>
    entries
      .map((entry, i) =>
        Object.entries(journalFields(entry, i))
          .map(([key, value]) => `${key}=${value}\n`)
          .join(''),
      )
      .join('\n'),
  'journalctl -o verbose': (entries) =>
    entries
      .map(
        ({ line, at, name }) =>
          `Thu ${iso(at).slice(0, 23).replace('T', ' ')}000 UTC [s=${'0'.repeat(32)};i=1]\n    _HOSTNAME=host-${name}\n    MESSAGE=${line}`,
      )
      .join('\n'),
  'logcli -o jsonl': each(({ line, at, name }) => ({ labels: { pod: `etcd-${name}` }, line, timestamp: iso(at) })),
  'Loki query_range': (entries) =>
    JSON.stringify({
      status: 'success',
      data: {
        resultType: 'streams',
        result: byName(entries).map(([name, own]) => ({
          stream: { pod: `etcd-${name}` },
          values: own.map(({ line, at }) => [nanos(at), line]),
        })),
      },
    }),
  'Grafana JSON': (entries) =>
    JSON.stringify(entries.map(({ line, at, name }) => ({ line, timestamp: nanos(at), fields: { pod: `etcd-${name}` } }))),
  'CloudWatch filter-log-events': (entries) =>
    JSON.stringify(
      {
        events: entries.map(({ line, at, name }, i) => ({
          logStreamName: name,
          timestamp: Number(at),
          message: line,
          ingestionTime: Number(at) + 4_000,
          eventId: `${i}`,
        })),
      },
      null,
      4,
    ),
  'CloudWatch Logs Insights': (entries) =>
    JSON.stringify({
      results: entries.map(({ line, at, name }) =>
        Object.entries({ '@timestamp': iso(at).slice(0, 23).replace('T', ' '), '@message': line, '@logStream': name }).map(
          ([field, value]) => ({ field, value }),
        ),
      ),
    }),
  'CloudWatch CSV': csv('timestamp,message,logStreamName', ({ line, at, name }) => [Number(at), line, name]),
  Elasticsearch: (entries) =>
    JSON.stringify(
      {
        took: 5,
        hits: {
          hits: entries.map(({ line, at, name }, i) => ({
            _id: `${i}`,
            _source: { '@timestamp': iso(at), message: line, kubernetes: { pod: { name: `etcd-${name}` } } },
          })),
        },
      },
      null,
      2,
    ),
  'Kibana CSV': csv('"@timestamp","kubernetes.pod.name",message', ({ line, at, name }) => [
    `Dec ${at.getUTCDate()}, 2026 @ ${iso(at).slice(11, 23)}`,
    `etcd-${name}`,
    line,
  ]),
  'Splunk JSON': each(({ line, at, name }) => ({
    preview: false,
    result: { _raw: line, _time: iso(at).replace('Z', '+00:00'), host: `host-${name}` },
  })),
  'Splunk CSV': csv('"_raw","_time",host,sourcetype', ({ line, at, name }) => [
    line,
    iso(at).replace('Z', '+0000'),
    `host-${name}`,
    'etcd',
  ]),
  'Datadog CSV': csv('Date,Host,Service,Content', ({ line, at, name }) => [iso(at), `host-${name}`, 'etcd', line]),
  // Datadog parses a JSON line: its `msg` becomes the message, and its other fields attributes.
  'Datadog API': (entries) =>
    JSON.stringify({
      data: entries.map(({ line, at, name }) => {
        const { msg = line, ...attributes } = line.startsWith('{"level"') ? (JSON.parse(line) as ZapRecord) : ({} as ZapRecord);
        return { type: 'log', attributes: { timestamp: iso(at), host: `host-${name}`, tags: ['env:test'], message: msg, attributes } };
      }),
    }),
  'unknown field names': each(({ line, at, name }) => ({ when: iso(at), hostname: `host-${name}`, payload: { data: line } })),
};

/** Breaks every line at a console's width. */
export const wrappedAt = (width: number, text: string): string =>
  text
    .split('\n')
    .flatMap((line) => line.match(new RegExp(`.{1,${width}}`, 'g')) ?? [])
    .join('\n');

export const entriesOf = ({ name, text }: LogFile): readonly Entry[] => timed(text).map(({ line, at }) => ({ line, at, name }));

export interface Layout {
  readonly isShared: boolean;
  /** The entries of each file, by its path. */
  readonly files: (members: readonly (readonly Entry[])[]) => readonly (readonly [path: string, entries: readonly Entry[]])[];
}

export const LAYOUTS: Readonly<Record<string, Layout>> = {
  'a file each': { isShared: false, files: (members) => members.map((own) => [`${own[0]?.name}.log`, own]) },
  'folders with the same file name': {
    isShared: false,
    files: (members) => members.map((own) => [`pods/${own[0]?.name}/etcd/0.log`, own]),
  },
  rotated: {
    isShared: false,
    files: (members) =>
      members.flatMap((own) => {
        // Rotation happens between seconds here, so that no line with whole seconds loses its neighbor.
        const second = Math.floor(Number(own[own.length >> 1]?.at) / 1_000) * 1_000;
        return [
          [`${own[0]?.name}.log`, own.filter(({ at }) => Number(at) >= second)],
          [`${own[0]?.name}.log.1`, own.filter(({ at }) => Number(at) < second)],
        ] as const;
      }),
  },
  'one file': { isShared: true, files: (members) => [['export.txt', members.flat().sort((a, b) => Number(a.at) - Number(b.at))]] },
};
