/** Small comparisons, each with the one sentence or verdict that it is about. */
import { expect, test } from 'vitest';
import { PRESETS, readScenarioFile, readVersus, runScenarioFile } from '#scenario';
import { firstDifference, lastIndexOf } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { compareOutcomes } from '#view/compare';
import { EN } from '#view/text';
import { playComparison } from '../../src/cli/compared-runs.ts';

const THREE = ['voters: 3', 'firstTimeouts: 155 295 295'];
const PAPER = [...THREE, 'algorithm: paper'];
const fileOf = (cluster, steps) => `scenario: test\ncluster:\n  ${cluster.join('\n  ')}\nsteps:\n  ${steps.join('\n  ')}\n`;

async function compare(source, change) {
  const first = runScenarioFile(readScenarioFile(source).file, WITH_PROGRAMS);
  const played = await playComparison(first, readVersus(change, first.scenario).versus);
  const outcome = compareOutcomes(played, played.frames, EN);
  const cells = (label) => outcome.lines.filter((line) => line.label === label).map((line) => line.cells.map((cell) => cell?.text.text));
  return { ...outcome, played, cells, headlines: outcome.headlines.map(({ text }) => text) };
}

test('a write that every node has in the end is not called lost, and a win is not called the lack of a campaign', async () => {
  const { headlines, cells } = await compare(PRESETS.find(({ id }) => id === 'paper-figure-9').text, 'change vote-for-any-log');
  expect(headlines[1]).toBe('Node 5 won without the acknowledged x=1.');
  expect(cells('put x=1')[0][1]).toBe('Acknowledged, but node 5 won without it. The present leader, node 3, has it.');
  expect(cells('Elections')).toEqual([[expect.stringMatching(/^Node 5 campaigned/), undefined]]);
});

test('a committed write that is overwritten is called lost, although its client got no answer', async () => {
  const { headlines, cells } = await compare(PRESETS.find(({ id }) => id === 'paper-figure-8').text, 'change commit-any-term');
  expect([headlines[1], cells('Catch-up')]).toEqual([expect.stringMatching(/^(A committed|An acknowledged) write is lost: x=2\.$/), []]);
});

test('the outcome waits for a client that retries', async () => {
  const { cells } = await compare(fileOf(THREE, ['when agreed: partition 1 | rest', 'put x = 7 at 1']), 'clientRetries 3');
  expect(cells('put x=7')).toEqual([[expect.stringContaining('not committed'), expect.stringContaining('and acknowledged')]]);
});

test('equal requests are paired by their commands', async () => {
  const steps = ['when agreed: get x at 1', 'after 100ms: put x = 1 at 1', 'after 100ms: get x at 1'];
  expect((await compare(fileOf(THREE, steps), 'without 1')).cells('get x')).toEqual([
    ['Sent to node 1, and returned “not found”.', 'Not given in this run.'],
    ['Sent to node 1, and returned 1.', 'Sent to node 1, and returned 1.'],
  ]);
});

test('a first election that both runs share is no difference, although only one has a command', async () => {
  const { cells } = await compare(fileOf(['voters: 3', 'firstTimeouts: 155 157 295'], ['when agreed: put x = 1 at leader']), 'without 1');
  expect(cells('Elections')).toEqual([]);
});

test('a fault of the transport is a difference', async () => {
  const { cells } = await compare(fileOf(THREE, ['when agreed: mute-feedback 1 on']), 'without 1');
  expect(cells('Faults')).toEqual([['No snapshot reports on node 1.', 'None in effect.']]);
});

test('identical runs have one headline and no difference, although only Raft gets an analysis of its election', async () => {
  const steps = [
    'manual on',
    'timeout 1',
    'deliver-all',
    'partition 3 | rest',
    'put x = 1 at 1',
    'deliver-all',
    'crash 1',
    'heal-all',
    'timeout 3',
    'deliver-all',
  ];
  const { headlines, differs } = await compare(fileOf(PAPER, steps), 'change always-truncate');
  expect([differs, headlines[0]]).toEqual([false, headlines[1]]);
});

test('the first difference is the no-op of the first leader, not a later event', async () => {
  const { played } = await compare(fileOf(PAPER, ['when established: put x = 1 at 1']), 'change no-op-on-election');
  const { frames, isAfterFirstCommand } = firstDifference(played.alignment, played.second.firstCommands, 50_000);
  const lengths = played.runs.map((run, side) => lastIndexOf(run.frame(frames[side]).nodes[0].log));
  expect([lengths, isAfterFirstCommand]).toEqual([[0, 1], false]);
});
