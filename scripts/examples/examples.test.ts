/** If one of these fails after an intended change, run `npm run examples`. */
import { unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { builtInNamed } from '../../src/features/experiments/core/built-in.ts';
import { RECORDED_TRIALS } from '../../src/features/experiments/core/recorded-trials.ts';
import { CARD_PLOTS } from '../../src/features/experiments/view/card-plots.ts';
import { EXAMPLE_INCIDENTS } from '../../src/features/server-logs/examples/names.ts';
import { TIMELINES } from '../../src/features/server-logs/examples/timelines.ts';
import { exampleLogs } from '../../src/features/server-logs/ui/example-logs.ts';
import { SCENARIO_MOMENTS } from '../../src/ui/app/header/scenario-moments.ts';
import { cardPlot } from './card-plots.ts';
import { cardTimeline, incidentArchive } from './incidents.ts';
import { lectureTrials } from './lecture-trials.ts';
import { KEY_SCENES, keyMoment } from './scenario-moments.ts';

const textsIn = (archive) => Object.entries(unzipSync(archive)).map(([name, bytes]) => [name, new TextDecoder().decode(bytes)]);

test.each(EXAMPLE_INCIDENTS)('the example %s has the recorded logs, and its card shows their timeline', async (name) => {
  const [{ blob }] = await exampleLogs(`example-${name}`);
  expect(textsIn(new Uint8Array(await blob.arrayBuffer()))).toEqual(textsIn(incidentArchive(name)));
  expect(TIMELINES[name]).toEqual(await cardTimeline(name));
});

test('the plot on a card is that of the experiment’s runs', () => {
  expect(CARD_PLOTS['pre-vote']).toEqual(cardPlot(builtInNamed('pre-vote')));
});

test('the recorded trials are those that the built-in lectures’ experiments give today', () => {
  const trials = lectureTrials();
  expect(trials).not.toEqual([]);
  expect(Object.entries(RECORDED_TRIALS)).toEqual(trials);
}, 120_000);

test('the card of each scenario about elections shows its key scene, and no two look alike', () => {
  const moments = Object.keys(KEY_SCENES).map(keyMoment);
  expect(Object.values(SCENARIO_MOMENTS)).toEqual(moments);
  expect(new Set(moments.map((moment) => JSON.stringify(moment))).size).toBe(moments.length);
});
