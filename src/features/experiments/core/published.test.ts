/** The built-in experiments against the results of the paper and the dissertation. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { externalFolders } from '#recordings';
import { experimentOf } from '#testkit/scenario/experiment/experiment';
import { builtInNamed } from './built-in.ts';

const variantsOf = (source, runs) => experimentOf(source, runs).result.measures[0].variants;

test('the mean election times in a WAN are within 5% of those in the dissertation’s plot', () => {
  const means = variantsOf(builtInNamed('wan-elections').source, 1_000).map(({ mean }) => mean);
  for (const [failed, mean] of [430, 470, 630].entries()) expect(Math.abs(means[failed] / mean - 1)).toBeLessThan(0.05);
});

test('as in Figure 16, each shorter timeout replaces the leader sooner', () => {
  const means = variantsOf(builtInNamed('figure-16-bottom').source, 40).map(({ mean }) => mean);
  expect(means).toEqual(means.toSorted((a, b) => a - b));
});

const [FOLDER] = externalFolders('figure16');

function paperTrials(label) {
  const rows = readFileSync(join(FOLDER, 'figure-16-trials.csv'), 'utf8')
    .split('\n')
    .map((line) => line.split(','));
  return rows.flatMap(([range, , time]) => (`${range.replace('-', '–')} ms` === label ? [Number(time)] : [])).sort((a, b) => a - b);
}

describe.skipIf(FOLDER === undefined).each(['figure-16-top', 'figure-16-bottom'])('%s and the paper’s trials', (id) => {
  const { source, paperPercentiles } = builtInNamed(id);

  test('the marks are their medians and 90th percentiles', () => {
    const trials = variantsOf(source, 1).map(({ variant }) => paperTrials(variant));
    expect(paperPercentiles).toEqual(trials.map((times) => [0.5, 0.9].map((share) => Math.round(times[share * times.length - 1]))));
  });

  // Sampling alone gives about 0.07, and a latency of 7 to 8 ms gives 0.4. Most runs of 150–150 ms do not finish.
  test('the largest vertical distance between two curves is below 0.15 on average', () => {
    const share = (times, limit) => times.filter((time) => time !== null && time <= limit).length / times.length;
    const gaps = variantsOf(source.replace(/.*150–150 ms.*\n/, ''), 200).map(({ variant, samples }) => {
      const [ours, theirs] = [samples.map(({ value }) => value), paperTrials(variant)];
      return Math.max(...[...ours, ...theirs].map((time) => Math.abs(share(ours, time) - share(theirs, time))));
    });
    expect(gaps.reduce((a, b) => a + b) / gaps.length).toBeLessThan(0.15);
  });
});
