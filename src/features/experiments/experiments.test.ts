import { expect, test } from 'vitest';
import { fileOfTrial, presetScenario, runScenarioFile, summarize } from '#scenario';
import { leaderOf, NEW_CLUSTER } from '#sim';
import { experimentOf } from '#testkit/scenario/experiment/experiment';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { experimentAt, parametersOf, parsePoint } from './core/address.ts';
import { BUILT_IN } from './core/built-in.ts';
import { isLarge, openExperiment } from './core/open.ts';
import {
  COMPARABLE,
  comparableIn,
  QUESTIONS,
  questionSource,
  unitOf,
  valueIn,
  withComparison,
  withoutComparison,
  withRunsLine,
} from './core/questions.ts';
import { valuesIn } from './core/value-list.ts';
import { EXPERIMENTS_EN } from './text/en.ts';
import { EXPERIMENTS_ZH } from './text/zh.ts';
import { FILE_PALETTE } from './view/marks.ts';
import { plotOf, plotPicture } from './view/plot.ts';
import { Report } from './view/report.ts';
import { seriesBox, seriesLine } from './view/series.ts';

const STYLE = { width: 900, height: 500, font: 14, palette: FILE_PALETTE, isLogarithmic: false };

function reportOf(experiment, runs) {
  const open = openExperiment(experiment, runs);
  return new Report(open, experimentOf(open.source).result, 'en');
}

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
  expect(reportOf(open.source.replace('latency: 2ms', 'latency: 1ms'), 1).comparison).toEqual([]);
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
      expect(Math.sign(measure.variants[0].median.value)).toBe(question === 'needless' ? 0 : 1);
    }
  },
);

test.each(comparableIn(NEW_CLUSTER))('the menu compares values of %s', (option) => {
  const source = questionSource('crash', NEW_CLUSTER, EXPERIMENTS_EN);
  const values = valuesIn(COMPARABLE[option], unitOf(option));
  const compared = withComparison(source, NEW_CLUSTER, option, values ?? [], EXPERIMENTS_EN);
  const clusters = openExperiment(compared).file.experiment.variants.map(({ cluster }) => cluster);
  expect(clusters.map((cluster) => (values ? valueIn(cluster, option) : Boolean(cluster[option])))).toEqual(values ?? [false, true]);
  expect(withoutComparison(compared, EXPERIMENTS_EN)).toBe(source);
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

test.each([
  ['10, 100, 1,500', 'ms', [10, 100, 1_500]],
  ['1s, 2 S; 500µs,', 'ms', [1_000, 2_000, 0.5]],
  ['50,100,150', 'ms', [50, 100, 150]],
  ['１０，100，1.1秒', 'ms', [10, 100, 1_100]],
  ['0 0.5 20 %', 'percent', [0, 0.5, 20]],
  ...['1,500', '10,100,1,500', '10, 100,150', '0,5; 1,5', '10, 1 500', '1 000', '1, 2, 5 s', '5%', '1e3', '-1', ''].map((list) => [
    list,
    'ms',
    undefined,
  ]),
  ['3ms', 'count', undefined],
  ['0,5%', 'percent', undefined],
  ['2,5', 'ms', undefined],
  ['3,5', 'count', [3, 5]],
])('the form reads “%s” in %s as %j', (list, unit, values) => {
  expect(valuesIn(list, unit)).toEqual(values);
});

const compared = (id, option, values) =>
  reportOf(withComparison(openExperiment(id).source, NEW_CLUSTER, option, values, EXPERIMENTS_EN), 1);

test('another comparison replaces a title that names the old one, and keeps the faults of the first variant', () => {
  expect(compared('commit-latency', 'flushLatency', [1]).open.file.title).toBe('Committing a write');
  const { open, axisTitle } = compared('slow-follower', 'flushLatency', [1]);
  expect([open.source, axisTitle]).toEqual([expect.stringContaining('\n  link leader'), 'Time to commit (ms)']);
});

test('a picture names the compared option and the shared settings', () => {
  const text = plotPicture(compared('commit-latency', 'loss', [0, 5])).svg.replace(/<[^>]*>|\n/g, '');
  expect(text).toMatch(/With message loss 5%.*Compared: message loss\. .*latency 8–14 ms, timeout 150–300 ms.*TCP/);
});

test.each(['time', 'term'])('the variants in a plot of %s differ without colour', (quantity) => {
  const draw =
    quantity === 'time'
      ? (variant, palette) => seriesLine('', variant, palette, 2)
      : (variant, palette) => seriesBox({ left: 0, top: 0, right: 40, bottom: 40 }, variant, palette, 14);
  const drawn = Array.from({ length: 24 }, (_, variant) => JSON.stringify(draw(variant, { ...FILE_PALETTE, series: [] })));
  expect(new Set(drawn).size).toBe(24);
});

test('the headline of the slow follower is not about its control group', () => {
  const report = reportOf('slow-follower', 3);
  expect(report.summary).toMatch(/^With one slow follower among 3 nodes, half of the writes/);
  expect(report.headline(report.labels.length - 1)).toMatch(/^With 3 healthy nodes/);
});

test('the page names the measure and the unit of each column of the CSV', () => {
  expect(reportOf('figure-16-bottom', 1).csvColumns).toContain(
    'Its column “downtime” is the plot’s “Time without a leader”, in milliseconds.',
  );
});
