/** The same logs as other programs hand them on: for tests, from lines as etcd itself writes them. */

/** One file, by its member's name. */
export interface LogFile {
  readonly name: string;
  readonly text: string;
}

export type Form = (files: readonly LogFile[]) => readonly LogFile[];

const ZAP = /"ts":"([^"]+)"/;
const TEXT = /^(?:raft)?(\d{4})[-/](\d\d)[-/](\d\d) (\d\d:\d\d:\d\d(?:\.\d+)?)/;

function timeOf(line: string): number {
  const zap = ZAP.exec(line)?.[1];
  const plain = TEXT.exec(line);
  if (zap !== undefined) return Date.parse(zap);
  return plain === null ? Number.NaN : Date.parse(`${plain[1]}-${plain[2]}-${plain[3]}T${plain[4]}Z`);
}

/** The lines, each with its time, or with that of the last one before it that has one. */
export function timed(text: string): readonly { readonly line: string; readonly at: Date }[] {
  const lines = text.split('\n').filter((line) => line !== '');
  let latest = lines.map(timeOf).find((at) => !Number.isNaN(at)) ?? 0;
  return lines.map((line) => {
    latest = Math.max(latest, timeOf(line) || latest);
    return { line, at: new Date(latest) };
  });
}

const eachLine =
  (change: (line: string, at: Date, name: string, i: number) => string): Form =>
  (files) =>
    files.map(({ name, text }) => ({
      name,
      text: timed(text)
        .map(({ line, at }, i) => change(line, at, name, i))
        .join('\n'),
    }));

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/** As a journal writes a time: no year, no zone, whole seconds. */
function journalTime(at: Date): string {
  return `${MONTHS[at.getUTCMonth()]} ${`${at.getUTCDate()}`.padStart(2)} ${at.toISOString().slice(11, 19)}`;
}

function moved(text: string, minutes: number): string {
  return new Date(Date.parse(text) + minutes * 60_000).toISOString();
}

/** Forms that keep all that the lines say. */
export const FORMS: Readonly<Record<string, Form>> = {
  journal: eachLine((line, at, name) => `${journalTime(at)} host-${name} etcd[812]: ${line}`),
  'docker json-file': eachLine((line, at) => JSON.stringify({ log: `${line}\n`, stream: 'stderr', time: at.toISOString() })),
  'container runtime, long lines cut': eachLine((line, at) => {
    const time = at.toISOString().replace('Z', '123456Z');
    return line.length > 300 ? `${time} stderr P ${line.slice(0, 211)}\n${time} stderr F ${line.slice(211)}` : `${time} stderr F ${line}`;
  }),
  'kubectl, all pods in one file': (files) => {
    const lines = files.flatMap(({ name, text }) => timed(text).map(({ line }, i) => ({ i, line: `[pod/etcd-${name}/etcd] ${line}` })));
    return [
      {
        name: 'all',
        text: lines
          .sort((a, b) => a.i - b.i)
          .map(({ line }) => line)
          .join('\n'),
      },
    ];
  },
  'docker compose, all in one file': (files) => [
    {
      name: 'all',
      text: files
        .map(({ name, text }) =>
          timed(text)
            .map(({ line }) => `${name}-1  | ${line}`)
            .join('\n'),
        )
        .join('\n'),
    },
  ],
  'one file behind the other': (files) => [{ name: 'all', text: files.map(({ text }) => text).join('\n') }],
  'quoted in an issue': eachLine((line) => `> ${line}\r`),
  'every file twice': (files) =>
    files.flatMap(({ name, text }) => [
      { name, text },
      { name: `${name} (copy)`, text },
    ]),
  'an upgrade from one wrapper to another': eachLine((line, at, _, i) => (i % 2 === 0 ? line : `${at.toISOString()} stderr F ${line}`)),
};

/** Forms of zap's own times. */
export const ZAP_FORMS: Readonly<Record<string, Form>> = {
  'times with an offset': eachLine((line) => line.replace(ZAP, (_, ts: string) => `"ts":"${moved(ts, 330).replace('Z', '+0530')}"`)),
  'Unix seconds': eachLine((line) => line.replace(ZAP, (_, ts: string) => `"ts":${(Date.parse(ts) / 1_000).toFixed(7)}`)),
  'lines of all members shuffled between files': (files) => {
    const lines = files.flatMap(({ text }) => timed(text)).sort((a, b) => Number(a.at) - Number(b.at));
    return files.map(({ name }, file) => ({
      name: `part-${name}`,
      text: lines.flatMap(({ line }, i) => ((i * 7_919) % files.length === file ? line : [])).join('\n'),
    }));
  },
};

/** Forms of the old text, whose times have no zone. */
export const TEXT_FORMS: Readonly<Record<string, Form>> = {
  'a journal that drops time, level and package': eachLine(
    (line, at, name) => `${journalTime(at)} host-${name} etcd[812]: ${line.replace(/^.{26} [A-Z] \| [\w/]+: |^raft.{19} [A-Z]+: /, '')}`,
  ),
  'each member in a time zone of its own': (files) =>
    files.map(({ name, text }, i) => ({
      name,
      text: text.replace(/^(raft)?(\d{4})([-/])(\d\d)[-/](\d\d) (\d\d:\d\d:\d\d)/gm, (_, raft = '', year, mark, month, day, clock) => {
        const there = moved(`${year}-${month}-${day}T${clock}Z`, [0, 330, -60, 345, 720][i] ?? 0);
        return `${raft}${there.slice(0, 10).replaceAll('-', mark)} ${there.slice(11, 19)}`;
      }),
    })),
};
