import { expect, test } from 'vitest';
import { presetScenario } from '#scenario';
import { playedOnce } from '#testkit/scenario/played';
import { EN } from '#view/text';
import { REGIONS_WORDS } from '../text/index.ts';
import { extendTraffic, packetLines, packetsAt, syncLines } from './index.ts';

const TEXT = { ...EN, ...REGIONS_WORDS.en };
const { frames } = playedOnce(presetScenario('one-disk', undefined));
const frameAt = (number) => frames[number];

test('a packet is described with its nodes, its type and its regions', () => {
  const lines = frames.flatMap((frame) => packetLines(packetsAt(frameAt, frame, 1), TEXT));
  expect(lines).toContainEqual(expect.stringMatching(/^Packet from node \d to node \d: AppendEntries.*, R\d+, R\d+/i));
});

test('fsyncs are described as done, running or interrupted', () => {
  const traffic = extendTraffic(undefined, frameAt, frames.length - 1);
  const lines = frames
    .slice(1)
    .flatMap((frame, i) => syncLines(traffic, frames[i], frame, TEXT))
    .join('\n');
  for (const state of ['Synced', 'Syncing now', 'interrupted']) expect(lines).toMatch(new RegExp(`Disk of node \\d .*${state}: R\\d`, 'i'));
});
