/** Measures how grading grows with the number of results. Each result has a lesson, a challenge and three generated questions. */
import { perfectResult, sheetOf } from '#features/homework/core/homework.testkit.ts';
import { type Entry, entryOf, Gradebook, type Worksheet, writeDocument } from '#features/homework/core/index.ts';
import { receivedInText } from '#features/homework/core/intake.ts';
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
  ];
}
