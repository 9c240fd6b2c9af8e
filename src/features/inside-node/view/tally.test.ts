import { expect, test } from 'vitest';
import { runScenario } from '#scenario';
import { randomScenario } from '#testkit/scenario/sample/random';
import { extendInsides, machineOf, substepsIn, writtenBy } from '../core/index.ts';
import { internalsAfter } from './internals.ts';
import { tallyOf } from './tally.ts';

/** The tally after each event of a seeded random run, and the node's state in that frame. */
function talliesOf(seed) {
  const scenario = randomScenario(seed);
  const { frames } = runScenario(scenario, 400);
  const insides = extendInsides(undefined, scenario.cluster, (number) => frames[number], frames.length - 1);
  return frames.slice(1).flatMap((frame) => {
    const before = frames[frame.number - 1];
    const id = machineOf(frame);
    const [was, now] = [before.nodes[id - 1], frame.nodes[id - 1]];
    const steps = substepsIn(insides, before, frame);
    if (was === undefined || now?.health !== 'up' || steps.length === 0) return [];
    const transition = { was, now, steps, written: writtenBy(insides, id, before.number) };
    const tally = tallyOf(transition, internalsAfter(transition, steps.length), steps.length - 1);
    return { tally, node: now, place: `seed ${seed}, step ${frame.number}` };
  });
}

const TALLIES = Array.from({ length: 30 }, (_, seed) => talliesOf(seed + 1)).flat();

test('in random runs, a candidate counts only the votes that were granted', () => {
  const campaigns = TALLIES.filter(({ node }) => node.state === 'StateCandidate' || node.state === 'StatePreCandidate');
  for (const { tally, node, place } of campaigns) {
    const granted = node.conf.voters.filter((voter) => node.votes.find(({ id }) => id === voter)?.granted);
    expect(tally.of, place).toBe(node.state === 'StateCandidate' ? 'votes' : 'preVotes');
    expect(tally.halves[0].have, place).toEqual(granted);
  }
  expect(campaigns.filter(({ node }) => node.votes.some(({ granted }) => !granted)).length).toBeGreaterThan(5);
});

test('in random runs, a leader counts only the copies that were acknowledged', () => {
  const counts = TALLIES.filter(({ tally }) => tally.of === 'copies');
  for (const { tally, node, place } of counts) {
    const holders = node.conf.voters.filter((voter) => node.progress.find(({ id }) => id === voter).match >= tally.index);
    expect(tally.halves[0].have, place).toEqual(holders);
  }
  expect(counts.filter(({ tally }) => tally.halves[0].have.length < tally.halves[0].voters.length).length).toBeGreaterThan(5);
});
