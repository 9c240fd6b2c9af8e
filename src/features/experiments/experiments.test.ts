import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fileOfTrial, fragmentParameters, presetScenario, runScenarioFile, summarize } from '#scenario';
import { leaderOf, NEW_CLUSTER } from '#sim';
import { experimentOf } from '#testkit/scenario/experiment/experiment';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { experimentAt, parametersOf, parsePoint } from './core/address.ts';
import { BUILT_IN } from './core/built-in.ts';
import { isLarge, openExperiment } from './core/open.ts';
import {
  COMPARABLE,
  comparableIn,
  numbersIn,
  QUESTIONS,
  questionSource,
  valueIn,
  withComparison,
  withoutComparison,
  withRunsLine,
} from './core/questions.ts';
import { EXPERIMENTS_EN } from './text/en.ts';
import { EXPERIMENTS_ZH } from './text/zh.ts';
import { FILE_PALETTE } from './view/marks.ts';
import { plotOf, plotPicture } from './view/plot.ts';
import { Report, resultCsv } from './view/report.ts';

const golden = (name) => readFileSync(new URL(`core/golden/${name}`, import.meta.url), 'utf8');
const STYLE = { width: 900, height: 500, font: 14, palette: FILE_PALETTE, isLogarithmic: false };

function reportOf(experiment, runs) {
  const open = openExperiment(experiment, runs);
  return new Report(open, experimentOf(open.source).result, 'en');
}

test('a link of version 1 gives the same numbers for ever', () => {
  const { source } = experimentAt(Object.fromEntries(fragmentParameters(golden('link-v1.txt'))));
  expect(resultCsv(experimentOf(source).result)).toBe(golden('link-v1.csv'));
});

test('a bad link names its problem', () => {
  const links = [{ file: 'v2/abc' }, { id: 'newer' }, { file: 'v1/' }, { file: 'v1/abcd' }, { id: 'pre-vote', runs: '0' }];
  expect(links.map(experimentAt)).toEqual(['later', 'later', 'damaged', 'damaged', 'runs']);
  const { file } = openExperiment('pre-vote', 5);
  expect(['2-5', '2-6', '3-1', '1-0', 'x'].map((point) => parsePoint(file, point)).filter(Boolean)).toEqual([{ variant: 1, seed: 5 }]);
});

test.each(BUILT_IN)('$id is safe, starts without asking, keeps its short link and can be drawn', async ({ id }) => {
  const { open, result } = reportOf(id, 2);
  expect([result.violations, isLarge(openExperiment(id).file), isLarge(openExperiment(id, 6_000).file)]).toEqual([0, false, true]);
  expect(await parametersOf(open.source)).toEqual({ id, runs: '2' });
  for (const shown of [result, summarize(open.file, [])]) {
    for (const column of [0, 1]) {
      for (const isLog of [false, true])
        expect(plotPicture(new Report(open, shown, 'zh', column), isLog).svg).not.toMatch(/NaN|Infinity|undefined/);
    }
  }
});

test('in Figure 16, only the two nodes with long logs win, and edited text loses the published figures', () => {
  const { open, result, comparison } = reportOf('figure-16-bottom', 4);
  const winners = result.trials.map((trial) => leaderOf(runScenarioFile(fileOfTrial(open.file, trial), WITH_PROGRAMS).frames.at(-1)).id);
  expect(new Set(winners)).toEqual(new Set([2, 3]));
  expect(comparison.map((row) => row[2])).toEqual(['Paper', '35', '152']);
  expect(reportOf(open.source.replace('latency: 7ms', 'latency: 1ms'), 1).comparison).toEqual([]);
});

test('PreVote prevents the disruption, and no commit waits for a slow follower', () => {
  const [off, on] = reportOf('pre-vote', 10).measure.variants;
  expect([off.samples[0].value > 0, on.longest.value]).toEqual([true, 0]);
  for (const { longest } of reportOf('slow-follower', 5).measure.variants) expect(longest.value).toBeLessThan(50);
});

test.each(['calm-election', 'paper-figure-7', 'etcd-bootstrap', 'two-regions', 'learner', 'async-writes'])(
  'every question works for %s',
  (id) => {
    for (const question of QUESTIONS) {
      const { open, result, measure } = reportOf(
        questionSource(question, presetScenario(id, undefined, WITH_PROGRAMS).cluster, EXPERIMENTS_ZH),
        2,
      );
      expect([result.incidents, open.hasKnownSteps], question).toEqual([[], true]);
      expect(measure.variants[0].median.value).toBeGreaterThan(0);
    }
  },
);

test.each(comparableIn(NEW_CLUSTER))('the menu compares values of %s', (option) => {
  const source = questionSource('crash', NEW_CLUSTER, EXPERIMENTS_EN);
  const values = numbersIn(COMPARABLE[option]);
  const compared = withComparison(source, NEW_CLUSTER, option, values ?? [], EXPERIMENTS_EN);
  const clusters = openExperiment(compared).file.experiment.variants.map(({ cluster }) => cluster);
  expect(clusters.map((cluster) => (values ? valueIn(cluster, option) : Boolean(cluster[option])))).toEqual(values ?? [false, true]);
  expect(withoutComparison(compared)).toBe(source);
});

test('a menu keeps the other lines of a hand-written text', () => {
  const source = '  scenario: t\n  Runs： 5\n\n  # Why\n  steps:\n    measure t = time\n';
  expect(withRunsLine(source, 9)).toBe(source.replace('Runs： 5', 'runs: 9'));
});

test.each(['time', 'term'])('a click on any point of the plot of %s selects its run, finished or not', (quantity) => {
  const report = reportOf(`scenario: <a> & b\nsteps:\n  when leader within 210ms: measure x = ${quantity}`, 20);
  const { points, runAt, marks } = plotOf(report, STYLE);
  expect(points[0].map(runAt)).toEqual(Array.from({ length: 20 }, (_, rank) => [0, rank]));
  expect(marks.map(({ text }) => text)).toContain('unfinished');
  expect(plotPicture(report).svg).toContain('&#60;a&#62; &#38; b');
});
