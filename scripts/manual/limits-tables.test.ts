/** docs/limits.md gives the limits that the code enforces. */
import { expect, test } from 'vitest';
import { INPUT_LIMITS } from '#input';
import {
  BOOKMARK_LENGTH,
  BOOKMARKS_KEPT,
  BREAKPOINTS_KEPT,
  EXPRESSION_LENGTH,
  FILE_LIMIT,
  FRAGMENT_LIMIT,
  HISTORY_BUDGET,
  NOTE_LENGTH,
  TRACE_LIMIT,
} from '#scenario';
import {
  type ClusterSetup,
  DEFAULT_SETUP,
  GIVEN_LIMITS,
  hasManualMode,
  hasSessions,
  hasSteadyClient,
  isEtcdCommand,
  isRaftexampleCommand,
  LIMITS,
  programDefaults,
} from '#sim';
import { hasOutcomes } from '#view/summary';
import { LECTURE_LIMITS } from '../../src/features/create/ui/lecture/lecture.ts';
import { HOMEWORK_LIMITS } from '../../src/features/homework/core/format.ts';
import { comparisonLimit } from '../../src/scenario/comparison-limits.ts';
import { optionConflict } from '../../src/scenario/option-conflicts.ts';
import { INFLATED_LIMIT } from '../../src/scenario/pack/deflate.ts';
import { codeIn, constantIn, readOptions, rowsOf, sortedSet } from './tables.testkit.ts';

const PAGE = 'docs/limits.md';

const UNITS: Readonly<Record<string, number>> = { '': 1, KiB: 2 ** 10, MiB: 2 ** 20, GiB: 2 ** 30, us: 1, ms: 1_000, s: 1_000_000 };

/** Converts `200,000`, `1 GiB` or `600s` to a count, bytes or microseconds. */
function parseQuantity(text: string): number {
  const [, digits = '', unit = ''] = /^([\d,]+) ?(\w*)$/.exec(text) ?? [];
  return Number.parseInt(digits.replaceAll(',', ''), 10) * (UNITS[unit] ?? Number.NaN);
}

const RUN_LIMIT_LABELS: Record<keyof typeof LIMITS, string> = {
  machines: 'Nodes',
  regions: 'Regions',
  frames: 'Events in a run',
  keptBytes: 'Memory for those events, estimated',
  acts: 'Commands in a run',
  deliveries: 'Deliveries of one Deliver all',
  writeInterval: 'Shortest interval of steady writes, in microseconds',
  timerEvents: 'Timer events of one Time out',
  flights: 'Messages in flight',
  micros: 'A duration in a command or option',
  perMille: 'Loss or duplication, per thousand',
  text: 'Key or value, outside the etcd terminal',
  line: 'Input to the etcd terminal',
  diskBytes: 'Bytes in disk-capacity; this value means unlimited',
  diskRecords: 'Records in crash or stale-disk',
  tornBytes: 'Torn bytes in crash',
  bit: 'Bit number in damage',
  diskFiles: 'Files in a loaded disk',
  diskFileBytes: 'One loaded file',
  diskFilesBytes: 'All files of a loaded disk',
  loadedBytes: 'Data loaded in a run, without trailing zeros',
};

test('the tables give every limit of a run, a text and a file', () => {
  const lesson = (name: string): number => constantIn('src/scenario/file/lesson.ts', name);
  const documented = rowsOf(PAGE, 'Limit').map(([label, value]) => [label?.text, parseQuantity(value?.text ?? '')]);
  expect(Object.fromEntries(documented)).toEqual({
    ...Object.fromEntries(Object.entries(LIMITS).map(([name, value]) => [RUN_LIMIT_LABELS[name as keyof typeof LIMITS] ?? name, value])),
    'Scenes or bookmarks': BOOKMARKS_KEPT,
    Breakpoints: BREAKPOINTS_KEPT,
    "Characters of a log's line that are read": constantIn('src/features/server-logs/core/read/split-lines.ts', 'MAX_LENGTH'),
    'Undo steps in a tab': constantIn('src/session/history/revisions.ts', 'REVISIONS_KEPT'),
    'Further branches in a tab, which Undo no longer reaches; the oldest go first, unless they have bookmarks': constantIn(
      'src/session/history/revisions.ts',
      'LOST_KEPT',
    ),
    "Characters of the branches' links that a reload keeps, together": constantIn('src/session/keep/kept-runs.ts', 'ENDS_ROOM'),
    Expression: EXPRESSION_LENGTH,
    'Scenario name or title': constantIn('src/scenario/file/cluster.ts', 'NAME'),
    'Scene name': BOOKMARK_LENGTH,
    'Scene note': NOTE_LENGTH,
    Question: lesson('ask'),
    Choice: lesson('choice'),
    'Reply to a choice': lesson('reply'),
    'Instruction in you': lesson('you'),
    'Name of a goal part': lesson('part'),
    'Characters in a scenario file': FILE_LIMIT,
    'Parts of a lecture': LECTURE_LIMITS.parts,
    'Title of a lecture or a slide': LECTURE_LIMITS.title,
    'Text of a slide, or speaker notes of a part': LECTURE_LIMITS.text,
    'Characters in a lecture, with its own lessons': LECTURE_LIMITS.characters,
    'Characters in a trace': TRACE_LIMIT,
    'Characters in a link, from the #': FRAGMENT_LIMIT,
    'Run in a link, uncompressed': INFLATED_LIMIT,
    'Characters in a link that needs no warning': constantIn('src/ui/files/share/moment.ts', 'LONG_LINK'),
    'Characters in a QR code': constantIn('src/ui/files/share/moment.ts', 'QR_LIMIT'),
    'Steps in a video': constantIn('src/features/export/ui/film.ts', 'FILM_STEPS'),
    'Key events in an exported space-time diagram': constantIn('src/view/space-time/drawing.ts', 'EXPORT_LIMIT'),
    'Characters in Mermaid text that needs no warning': constantIn('src/view/space-time/mermaid.ts', 'MERMAID_LIMIT'),
  });
});

test('the table of given logs gives their limits and the budget of the search', () => {
  const documented = rowsOf(PAGE, 'Limit of given logs').map(([, value]) => parseQuantity(value?.text ?? ''));
  expect(documented).toEqual([...Object.values(GIVEN_LIMITS), HISTORY_BUDGET]);
});

test('the table of folders and archives gives every limit of the input module', () => {
  expect(rowsOf(PAGE, 'Input limit').map(([, value]) => parseQuantity(value?.text ?? ''))).toEqual(Object.values(INPUT_LIMITS));
});

test('the table of grading gives its limits', () => {
  const {
    items,
    points,
    printedVariants,
    results,
    files,
    textBytes,
    containerBytes,
    messageBytes,
    messageLines,
    listRows,
    listColumns,
    listCells,
    keptGrading,
    solutionCommands,
    solutionNodes,
  } = HOMEWORK_LIMITS;
  const documented = rowsOf(PAGE, 'Grading limit').map(([, value]) => parseQuantity(value?.text ?? ''));
  expect(documented).toEqual([
    items,
    points,
    printedVariants,
    results,
    files,
    textBytes,
    containerBytes,
    messageBytes,
    messageLines,
    listRows,
    listColumns,
    listCells,
    keptGrading,
    solutionCommands,
    solutionNodes,
  ]);
});

/** The settings under which an option has its widest range. */
const WIDEST: Readonly<Record<string, readonly string[]>> = {
  learners: ['voters: 1'],
  electionTick: ['heartbeatTick: 1'],
  heartbeatTick: ['electionTick: 100000'],
};

test('every numeric option has a range, whose ends are accepted and whose neighbours are not', () => {
  const numeric = Object.entries(DEFAULT_SETUP).flatMap(([name, value]) => (typeof value === 'number' ? [name] : []));
  expect(codeIn(PAGE, 'Options').toSorted()).toEqual(sortedSet([...numeric, 'electionSpread', 'firstTimeouts', 'zones']));
  for (const [options, minimum, maximum] of rowsOf(PAGE, 'Options')) {
    const [low, high] = [parseQuantity(minimum?.text ?? ''), parseQuantity(maximum?.text ?? '')];
    for (const name of options?.code ?? []) {
      const isAccepted = (value: unknown): boolean => readOptions([...(WIDEST[name] ?? []), `${name}: ${value}`]).ok;
      expect([low - 1, minimum?.text, maximum?.text, high + 1].map(isAccepted), name).toEqual([false, true, true, false]);
    }
  }
});

test('each example of conflicting options is rejected as a conflict', () => {
  for (const [rule, example] of rowsOf(PAGE, 'Rule')) {
    const result = readOptions(example?.code ?? []);
    expect(result.ok ? 'accepted' : result.problems[0]?.code, rule?.text).toMatch(/^bad-(option|ticks)$/);
  }
});

test('the table of features says what each kind of cluster has', () => {
  const kinds: readonly Partial<ClusterSetup>[] = [
    { algorithm: 'paper' },
    { raftexample: true },
    { etcd: true },
    { regions: [{ from: 'a', on: [1] }] },
  ];
  const append = { type: 'request', node: 1, op: { type: 'append', key: 'x', value: 'a' } } as const;
  const features: Readonly<Record<string, (cluster: ClusterSetup) => boolean>> = {
    'Manual mode': hasManualMode,
    Outcomes: hasOutcomes,
    Compare: (cluster) => comparisonLimit(cluster) === undefined,
    'Given logs': (cluster) =>
      optionConflict({ ...cluster, given: [{ entries: [], term: 0, vote: 0, commit: 0, down: false }] }) === undefined,
    'Steady writes, random faults': hasSteadyClient,
    'membership: paper': (cluster) => optionConflict({ ...cluster, membership: 'paper' }) === undefined,
    append: ({ etcd, raftexample }) => (etcd ? isEtcdCommand(append) : !raftexample || isRaftexampleCommand(append)),
    'Client sessions': (cluster) => hasSessions({ ...cluster, ...programDefaults(cluster) }),
  };
  const implemented = Object.entries(features).map(([name, has]) => [
    name,
    ...kinds.map((kind) => (has({ ...DEFAULT_SETUP, voters: 1, ...kind }) ? 'Yes' : 'No')),
  ]);
  expect(rowsOf(PAGE, 'Feature').map((row) => row.map(({ text }) => text))).toEqual(implemented);
});
