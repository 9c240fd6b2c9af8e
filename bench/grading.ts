/** Measures how grading grows with the number of results. Each result has a lesson, a challenge and three generated questions. */
import { perfectResult, sheetOf } from '#features/homework/core/homework.testkit.ts';
import { type Entry, entryOf, Gradebook, type Worksheet, writeDocument } from '#features/homework/core/index.ts';
import { receivedInText } from '#features/homework/core/intake.ts';
import { fromCompact, toCompact } from '#scenario';
import { type Context, collectGarbage, cpuMillis, type Figure, figure } from './benchmark.ts';

interface Cost {
  readonly millis: number;
  /** The live heap after grading, with the gradebook, in MB. */
  readonly heap: number;
}

async function grade(sheet: Worksheet, files: readonly string[]): Promise<Cost> {
  const entries: Entry[] = [];
  const began = cpuMillis();
  for (const [at, text] of files.entries()) {
    for (const received of receivedInText(`${at}.json`, text)) entries.push(await entryOf(sheet, received));
    if (process.stderr.isTTY) process.stderr.write(`\rGrading ${at + 1} of ${files.length}\x1b[K`);
  }
  if (process.stderr.isTTY) process.stderr.write('\r\x1b[K');
  const book = new Gradebook(sheet, entries);
  const millis = cpuMillis() - began;
  collectGarbage();
  const heap = process.memoryUsage().heapUsed / 1e6;
  if (book.results.filter(({ score }) => score === sheet.tasks.length).length !== files.length)
    throw new Error('A result was graded wrongly.');
  return { millis, heap };
}

/** Returns the CPU time until a solution that adds 96 nodes, writes 1,900 values and claims 200,000 events is refused. */
async function refuseExpensive(sheet: Worksheet): Promise<number> {
  const result = perfectResult(sheet, 'expensive');
  const read = fromCompact(result.solutions['2.1']?.scenario);
  if (!read.ok) throw new Error('The sample has no solution.');
  const last = read.value.acts.at(-1)?.after ?? 0;
  const added = Array.from({ length: 96 + 1_900 - read.value.acts.length }, (_, at) => ({
    after: last + at + 1,
    command:
      at < 96 ? ({ type: 'add-machine' } as const) : ({ type: 'request', node: 1, op: { type: 'put', key: 'x', value: '1' } } as const),
  }));
  const scenario = toCompact({ ...read.value, acts: [...read.value.acts, ...added] });
  const text = writeDocument({ ...result, solutions: { '2.1': { frame: 200_000, scenario } } });
  const began = cpuMillis();
  const entries = await Promise.all(receivedInText('expensive.json', text).map((received) => entryOf(sheet, received)));
  if (new Gradebook(sheet, entries).notes[0]?.kind !== 'over-budget') throw new Error('The expensive solution was not refused.');
  return cpuMillis() - began;
}

export async function benchmark({ isSmoke }: Context): Promise<readonly Figure[]> {
  const sheet = await sheetOf();
  const [few, many] = isSmoke ? [1, 2] : [30, 300];
  const files = Array.from({ length: many }, (_, at) => writeDocument(perfectResult(sheet, `s${at}`)));
  // The first pass warms up the compiler.
  await grade(sheet, files.slice(-few));
  const small = await grade(sheet, files.slice(0, few));
  const large = await grade(sheet, files);
  return [
    figure('30 results: CPU time', small.millis, 'ms'),
    figure('300 results: CPU time', large.millis, 'ms'),
    figure('CPU time per result, 300 against 30', large.millis / many / (small.millis / few), '×'),
    figure('live heap, 300 against 30', large.heap / small.heap, '×'),
    figure('refusing an expensive solution: CPU time', await refuseExpensive(sheet), 'ms'),
  ];
}
