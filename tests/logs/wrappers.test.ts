/** A recording gives the same report in any combination of record form, wrapper, layout and order. */
import { expect, test } from 'vitest';
import { Random } from '#raft';
import { sampleSize } from '#testkit/sample';
import { observedRun, type ReadLogs, reportOf } from '../../src/features/server-logs/core/index.ts';
import { type Incident, RECORDED, readFiles, readIncident, readTexts } from './recordings.testkit.ts';
import { ANONYMOUS, type Entry, EXPORTS, entriesOf, LAYOUTS, type Layout, PREFIXES, RECORDS, wrappedAt } from './wrappers.testkit.ts';

const INCIDENTS = RECORDED.map(readIncident).filter(({ name }) => !name.startsWith('wrapped'));
const SEED = Number(process.env.LOGS_SEED ?? 1);
const WRAPPERS = [...Object.keys(PREFIXES), ...Object.keys(ANONYMOUS), ...Object.keys(EXPORTS)];

interface Combination {
  readonly record: string;
  readonly wrapper: string;
  /** A wrapper inside the first, as when a shipper exports the runtime's lines. */
  readonly inner: string;
  readonly layout: string;
  readonly isNewestFirst: boolean;
  /** The console's width, or 0. */
  readonly width: number;
}

function delivered({ files }: Incident, { record, wrapper, inner, layout, isNewestFirst, width }: Combination): ReadLogs {
  const members = files.map((file) =>
    entriesOf(file).map((entry, i) => ({
      ...entry,
      line: ANONYMOUS[inner]?.({ ...entry, line: RECORDS[record]?.(entry.line) ?? '' }, i) ?? '',
    })),
  );
  const prefix = PREFIXES[wrapper] ?? ANONYMOUS[wrapper];
  const write = (entries: readonly Entry[]) =>
    prefix === undefined ? (EXPORTS[wrapper]?.(entries) ?? '') : entries.map(prefix).join('\n');
  return readTexts(
    (LAYOUTS[layout] as Layout).files(members).map(([path, entries]) => {
      const text = write(isNewestFirst ? entries.toReversed() : entries);
      return [path, width === 0 ? text : wrappedAt(width, text)];
    }),
  );
}

/** The report without what depends on the form: file names and line numbers. */
function essence(logs: ReadLogs) {
  const { members, findings, events: all } = reportOf(logs, observedRun(logs), { hasReplay: false });
  // Whether the first start is listed depends on a warning without a time that precedes it.
  const events = all.filter(
    ({ type, member }, i) => type !== 'started' || all.slice(0, i).some((each) => each.type === 'ended' && each.member === member),
  );
  // A member that never logs its name is called by its wrapper, which the tests derive from the name.
  const named = (label: string) => /m\d/.exec(label)?.[0] ?? label;
  return {
    members: members.map(({ label, ids, isMissing }) => [named(label), ids.toSorted(), isMissing]),
    findings: findings.map(({ code, certainty, members: about, count }) => [code, certainty, about.map(named), count]),
    // Durations follow from the times, which are compared with a tolerance.
    events: events
      .map(({ at, line, member, lasted, durationRange, ...event }) => JSON.stringify({ ...event, member: named(member) }))
      .sort(),
    times: events.map(({ at }) => at),
  };
}

function expectSame(incident: Incident, plain: ReturnType<typeof essence>, combination: Combination): void {
  const { times, ...found } = essence(delivered(incident, combination));
  const { times: plainTimes, ...expected } = plain;
  const message = `${incident.name} ${JSON.stringify(combination)}`;
  expect(found, message).toEqual(expected);
  // Raft's text lines have whole seconds, which a wrapper may refine.
  const tolerance = incident.files[0]?.text.includes('"msg":"') ? 5_000 : 1_000_000;
  expect(Math.max(0, ...times.map((at, i) => Math.abs(at - (plainTimes[i] ?? 0)))), message).toBeLessThanOrEqual(tolerance);
}

const PLAIN: Combination = { record: 'plain', wrapper: 'none', inner: 'none', layout: 'a file each', isNewestFirst: false, width: 0 };

test.each(['leader-killed', 'v35-leader-killed'])(
  '%s gives the same report in each wrapper and each record form',
  (name) => {
    const incident = INCIDENTS.find((each) => each.name === name) as Incident;
    const plain = essence(readFiles(incident.files));
    for (const wrapper of WRAPPERS)
      expectSame(incident, plain, { ...PLAIN, wrapper, layout: wrapper in ANONYMOUS ? 'a file each' : 'one file' });
    for (const record of Object.keys(RECORDS)) expectSame(incident, plain, { ...PLAIN, record });
  },
  60_000,
);

test.each(INCIDENTS)(
  '$name gives the same report in random combinations',
  (incident) => {
    const random = new Random(1_000 * SEED + INCIDENTS.indexOf(incident));
    const pick = <T>(list: readonly T[]) => list[random.below(list.length)] as T;
    const plain = essence(readFiles(incident.files));
    const isLarge = incident.files.some(({ text }) => text.length > 100_000);
    for (let i = 0; i < (isLarge ? 1 : sampleSize(6, 2)); i++) {
      const wrapper = pick(WRAPPERS);
      // Without a writer in the wrapper, a line of a shared file that names no member cannot be attributed.
      const layouts = Object.keys(LAYOUTS).filter((layout) => !(wrapper in ANONYMOUS && LAYOUTS[layout]?.isShared));
      expectSame(incident, plain, {
        record: pick(Object.keys(RECORDS)),
        wrapper,
        inner: pick(['none', 'none', 'CRI', 'Docker json-file']),
        layout: pick(layouts),
        isNewestFirst: random.below(2) === 0,
        // Exports are downloaded, and colors have no width.
        width: wrapper in EXPORTS || /color|stern|compose/.test(wrapper) ? 0 : pick([0, 0, 80, 120, 211]),
      });
    }
  },
  60_000,
);
