/** What is changed on a node or in the network is told as what it is, not as a change. */
import { expect, test } from 'vitest';
import { type Command, DEFAULT_SETUP, type Happening, LIMITS, LocalRun, leaderOf, type Moment } from '#sim';
import type { Catalogue } from '../text/catalogue.ts';
import { EN } from '../text/en.ts';
import { ZH } from '../text/zh.ts';
import { momentHeadline } from './playback.ts';

const run = new LocalRun(DEFAULT_SETUP, 11);
while (leaderOf(run.head) === undefined) run.step();
const flight = run.head.flights.find(({ message }) => message.type === 'MsgVoteResp') ?? expect.unreachable();
const frames = [run.head, run.head];

function told(text: Catalogue, ...commands: readonly Command[]): string {
  const parts = commands.map((command) => ({ type: 'network', frame: 1, time: 0, node: 3, other: 0, term: 1, command }) as Happening);
  const moment: Moment = { type: 'network', frame: 1, time: 0, parts };
  return momentHeadline({ frame: (number) => frames[number] ?? run.head }, moment, text);
}

const link = { type: 'link', from: 2, to: 1, both: false } as const;
const [none, responses, several] = [
  { drop: [], hold: [] },
  { drop: ['MsgHeartbeatResp'], hold: [] },
  { drop: [], hold: ['MsgVote', 'MsgApp'] },
] as const;

test.each<readonly [Command, string]>([
  [{ type: 'flush-latency', node: 3, micros: 40_000 }, 'An fsync on node 3 now takes 40 ms'],
  [{ type: 'tick-period', node: 3, perMille: 2_000 }, 'Node 3’s clock runs slow'],
  [{ type: 'tick-period', node: 3, perMille: 1_000 }, 'Node 3’s clock is correct again'],
  [{ type: 'fail-flush', node: 3 }, 'The next fsync on node 3 will fail'],
  [{ type: 'disk-capacity', node: 3, bytes: 0 }, 'Node 3’s disk is full'],
  [{ type: 'disk-capacity', node: 3, bytes: 70_000 }, 'Node 3’s disk is limited to 70000 bytes'],
  [{ type: 'disk-capacity', node: 3, bytes: LIMITS.diskBytes }, 'Node 3’s disk has free space again'],
  [{ type: 'damage', node: 3, where: 'tail', bit: 1 }, 'One bit flips on node 3’s disk'],
  [{ type: 'lying-disk', node: 3, on: true }, 'Fsync on node 3 no longer writes anything'],
  [{ type: 'lying-disk', node: 3, on: false }, 'Fsync works again on node 3'],
  [{ type: 'stale-disk', node: 3, records: 4 }, 'Node 3’s disk is restored from an old backup'],
  [{ type: 'lose-disk', node: 3 }, 'Node 3’s disk is lost'],
  [{ type: 'load-disk', node: 3, files: [] }, 'Node 3’s disk is replaced'],
  [{ type: 'mute-feedback', node: 3, on: true }, 'Node 3 stops receiving snapshot reports'],
  [{ type: 'mute-feedback', node: 3, on: false }, 'Node 3 receives snapshot reports again'],
  [{ ...link, hold: true }, 'Messages from node 2 to 1 are held'],
  [{ ...link, hold: false }, 'Messages from node 2 to 1 are released'],
  [{ ...link, loss: 100 }, 'Messages from node 2 to 1 may be lost'],
  [{ ...link, latency: 30_000, jitter: 0 }, 'Messages from node 2 to 1 take 30 ms'],
  [{ ...link, both: true, latency: 60_000 }, 'Messages between nodes 2 and 1 take 60 ms'],
  [{ ...link, duplicate: 100 }, 'Messages from node 2 to 1 may arrive twice'],
  [{ ...link, reorder: true }, 'Messages from node 2 to 1 may be reordered'],
  [{ ...link, jitter: 9_000 }, 'Delays from node 2 to 1 vary'],
  [{ ...link, type: 'filter', ...responses }, 'Link 2 → 1 drops every Heartbeat reply'],
  [{ ...link, type: 'filter', ...several }, 'Link 2 → 1 holds some message types'],
  [{ ...link, type: 'filter', ...none }, 'Link 2 → 1 delivers all messages again'],
  [{ type: 'filter-all', ...responses }, 'All links drop every Heartbeat reply'],
  [{ type: 'filter-all', ...none }, 'All links deliver all messages again'],
  [{ type: 'hold-all', on: true }, 'From now on every message is held'],
  [{ type: 'hold-all', on: false }, 'All held messages are released'],
  [{ type: 'drop', message: flight.id }, `RequestVote reply to node ${flight.message.to} is dropped`],
  [{ type: 'deliver', message: flight.id }, `RequestVote reply to node ${flight.message.to} is delivered at once`],
  [{ type: 'duplicate', message: 0 }, 'A message is duplicated'],
])('%o', (command, words) => {
  expect(told(EN, command)).toBe(words);
  expect(words.split(/\s+/).length).toBeLessThanOrEqual(9);
  const chinese = told(ZH, command);
  expect(chinese).toMatch(/\p{Script=Han}/u);
  expect(chinese.match(/\p{Script=Han}/gu)?.length, chinese).toBeLessThanOrEqual(24);
});

test('the same on all links to one node is told once', () => {
  const filters = [2, 3].map((from): Command => ({ type: 'filter', from, to: 1, both: false, ...responses }));
  expect(told(EN, ...filters)).toBe('Links to node 1 drop every Heartbeat reply');
});
