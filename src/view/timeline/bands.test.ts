import { expect, test } from 'vitest';
import { playedPreset } from '#testkit/scenario/played-preset';
import { settledRun } from '#testkit/sim/run';
import { presetRun } from '../step/presets.testkit.ts';
import { EN } from '../text/en.ts';
import { bandWordings, interruptionBefore, labelChanges, termBands } from './bands.ts';
import { extendRunIndex } from './run-index.ts';
import { extendTape } from './timeline.ts';

/** Each piece is [from, term, leader], and each win [frame, term, node]. */
function runOf(pieces, wins) {
  return {
    tape: pieces.map(([from, term, leader = 0]) => ({ from, term, leader })),
    wins: wins.map(([frame, term, node]) => ({ frame, term, node })),
  };
}

const labels = (run, shown, until = 100) => termBands(run, until).map((band) => bandWordings(band, shown, undefined, EN)[0]);

const RUN = runOf(
  [
    [0, 0],
    [5, 1],
    [10, 1, 3],
    [30, 1],
    [40, 2],
    [50, 3],
    [60, 4],
    [70, 5],
    [80, 5, 2],
  ],
  [
    [10, 1, 3],
    [80, 5, 2],
  ],
);

test('each term has a band, and a series of failed terms shares one', () => {
  expect(labels(RUN, 100)).toEqual(['Term 1: node 3 wins', 'Terms 2–4: no leader', 'Term 5: node 2 wins']);
  expect(termBands(RUN, 100)[0]).toMatchObject({ from: 5, to: 40, led: [{ from: 10, to: 30 }] });
});

test('no result is named ahead of the current step', () => {
  expect(labels(RUN, 9)).toEqual(['Term 1', 'Terms 2–4', 'Term 5']);
  expect(labels(RUN, 79)).toEqual(['Term 1: node 3 wins', 'Terms 2–4: no leader', 'Term 5']);
});

test('the labels change only at the listed frames', () => {
  const changes = Array.from({ length: 100 }, (_, frame) => frame + 1).filter(
    (frame) => `${labels(RUN, frame)}` !== `${labels(RUN, frame - 1)}`,
  );
  expect(labelChanges(termBands(RUN, 100), []).filter(Number.isFinite)).toEqual(changes);
});

test('a band gives the length of its outage only once that has ended', () => {
  const band = termBands(RUN, 100).findLast(({ wins }) => wins.length > 0);
  const win = band.wins[0].frame;
  const outages = [{ start: { frame: win - 9 }, end: win + 5, length: 211_000 }];
  const labelAt = (shown) => bandWordings(band, shown, interruptionBefore(band, { endedAt: () => undefined }, outages, shown), EN)[0];
  expect([labelAt(win + 4), labelAt(win + 5)]).toEqual([
    expect.stringMatching(/wins$/),
    expect.stringMatching(/after an outage of 211 ms$/),
  ]);
});

test('bands that end at an open question show nothing of what follows it', () => {
  expect(labels(RUN, 45, 45)).toEqual(['Term 1: node 3 wins', 'Term 2']);
  expect(termBands(RUN, 8)).toMatchObject([{ to: 8, wins: [], led: [] }]);
});

test('a term that is won after a higher one has begun has not failed', () => {
  expect(
    labels(
      runOf(
        [
          [0, 0],
          [5, 1],
          [8, 2],
        ],
        [[10, 1, 3]],
      ),
      100,
    ),
  ).toEqual(['Term 1: node 3 wins', 'Term 2']);
});

test('the term of given logs is not called failed', () => {
  expect(
    labels(
      runOf(
        [
          [0, 7],
          [5, 8],
        ],
        [],
      ),
      100,
    ),
  ).toEqual(['Term 7', 'Term 8']);
});

test('two winners of one term are both named', () => {
  expect(
    labels(
      runOf(
        [[5, 1]],
        [
          [10, 1, 3],
          [12, 1, 4],
        ],
      ),
      100,
    ),
  ).toEqual(['Term 1: nodes 3 and 4 win']);
});

test('the index of a run has its win once, at the frame of the win', () => {
  const { world, leader } = settledRun({ firstTimeouts: [150, 290, 290, 290, 290] });
  const { wins } = extendRunIndex(undefined, (number) => world.frames[number], world.head.number, world.setup);
  const frame = world.frames.findIndex(({ nodes }) => nodes[leader - 1].state === 'StateLeader');
  expect(wins).toEqual([{ frame, term: 1, node: leader }]);
});

test('a leader’s band lasts until it steps down, although a cut-off follower has begun later terms', () => {
  const { run, last } = presetRun('disruptive-returner');
  const frames = Array.from({ length: last + 1 }, (_, number) => run.frame(number));
  const wins = run.moments().flatMap(({ type, parts }) => (type === 'win' ? parts : []));
  const [band] = termBands({ tape: frames.reduce(extendTape, []), wins }, last);
  expect([band.lastTerm, band.to, band.led.at(-1).to]).toEqual([1, 201, 201]);
});

function indexOfPreset(id) {
  const { run, last } = presetRun(id);
  return extendRunIndex(undefined, (number) => run.frame(number), last, playedPreset(id).scenario.cluster);
}

test('a restored cluster’s terms have their own bands, and only its win follows the outage', () => {
  const index = indexOfPreset('etcd-restore');
  const won = termBands(index, index.last.number).filter(({ wins }) => wins.length > 0);
  expect(won.map(({ cluster, lastTerm, wins }) => [cluster, lastTerm, wins.length])).toEqual([
    [1, 2, 1],
    [2, 2, 1],
  ]);
  expect(won.map((band) => interruptionBefore(band, index.gaps, [], index.last.number)?.type)).toEqual([undefined, 'gap']);
});

test('a stopped member with old data does not hide the terms of the new cluster', () => {
  const old = { id: 1, cluster: 1, term: 9, health: 'up', state: 'StateLeader' };
  const restored = { id: 2, cluster: 2, term: 2, health: 'up', state: 'StateLeader' };
  const stopped = (node) => ({ ...node, health: 'stopped' });
  const frames = [[old], [stopped(old)], [stopped(old), restored], [stopped(old), stopped(restored)]];
  const tape = frames.map((nodes, number) => ({ number, nodes })).reduce(extendTape, []);
  expect(tape.map(({ cluster, term, leader }) => `${cluster} ${term} ${leader}`)).toEqual(['1 9 1', '1 9 0', '2 2 2', '2 2 0']);
});
