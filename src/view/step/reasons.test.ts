/** Nothing that the core decided is told without its reason: all presets, and up to 100 random runs. */

import { expect, test } from 'vitest';
import { framesOfActs, PRESETS, presetScenario, type Scenario } from '#scenario';
import type { Frame } from '#sim';
import { sampleSize } from '#testkit/sample';
import { playedOnce } from '#testkit/scenario/played';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { randomScenario } from '#testkit/scenario/sample/random';
import { settledRun, until } from '#testkit/sim/run';
import { EN } from '../text/en.ts';
import { narrate } from './clauses.testkit.ts';

/** Facts that the core reports where it had a choice. */
const CHOICES: ReadonlySet<string> = new Set([
  ...['VoteCast', 'VoteRejected', 'VoteIgnored', 'VotesCounted', 'BecameCandidate', 'BecamePreCandidate', 'BecameLeader'],
  ...['HupIgnored', 'Unpromotable', 'CampaignBlocked', 'QuorumLost', 'TimeoutNowIgnored', 'TimeoutNowReceived'],
  ...['HigherTermReceived', 'LowerTermIgnored', 'AppendRejected', 'AppendRejectionReceived', 'ConflictFound', 'NoProgress'],
  ...['ProposalDroppedNoLeader', 'ProposalNotForwarded', 'ProposalDroppedInTransfer', 'ProposalOverLimit', 'ReadDroppedNoLeader'],
  ...['ConfChangeIgnored', 'TransferToLearnerIgnored', 'TransferToSelfIgnored', 'TransferDroppedNoLeader', 'TransferStarted'],
  ...['SnapshotIgnored', 'SnapshotRestored', 'SnapshotSucceeded', 'SnapshotFailed', 'Stopped'],
]);

/** A person's act is its own reason, and so is the answer to a command line; what the core made of it is not. */
function needsReason({ event, facts }: Frame): boolean {
  const wakesClient = event.type === 'timer' || (event.type === 'deliver' && event.flight.message.type === 'MsgHeartbeat');
  if (wakesClient && facts.some(({ type }) => type === 'Printed') && !facts.some(({ type }) => CHOICES.has(type))) return false;
  if (event.type === 'deliver' || event.type === 'timer' || event.type === 'stored' || event.type === 'feedback') return true;
  if (event.type !== 'command' || event.note !== undefined) return false;
  // Done as asked: the act itself says why.
  const asked = [
    'BecameCandidate',
    'BecamePreCandidate',
    'BecameLeader',
    'VotesCounted',
    'TransferStarted',
    'SnapshotSucceeded',
    'SnapshotFailed',
  ];
  return facts.some((fact) => CHOICES.has(fact.type) && !asked.includes(fact.type) && event.command.type !== 'crash');
}

function holesOf(scenario: Scenario, frames: number, seen: Set<string>): readonly string[] {
  const run = playedOnce(scenario, frames).frames;
  const holes: string[] = [];
  for (const frame of run) {
    const { what, because = '', so = '' } = narrate(frame, run[frame.number - 1], EN);
    for (const fact of frame.facts) seen.add(fact.type);
    const { event } = frame;
    const kind = event.type === 'deliver' ? event.flight.message.type : event.type === 'command' ? event.command.type : event.type;
    seen.add(kind);
    const facts = frame.facts.map((fact) => fact.type).join(',');
    if (needsReason(frame) && because === '' && (event.type !== 'command' || so === ''))
      holes.push(`${scenario.name} ${frame.number} ${kind} [${facts}]: ${what}`);
    if (/undefined|NaN|null|\[object|node 0\b|nodes? {2}/.test(`${what} ${because} ${so}`)) holes.push(`hole: ${what} ${because} ${so}`);
  }
  return holes;
}

test('all presets and random runs: every choice of the core has its because', () => {
  const seen = new Set<string>();
  const holes = PRESETS.flatMap(({ id }) => {
    const scenario = presetScenario(id, undefined, WITH_PROGRAMS) as Scenario;
    return holesOf(scenario, framesOfActs(scenario) + 300, seen);
  });
  const travels = ['MsgApp', 'MsgAppResp', 'MsgHeartbeat', 'MsgHeartbeatResp', 'MsgVote', 'MsgVoteResp', 'MsgPreVote', 'MsgPreVoteResp'];
  const rare = ['MsgSnap', 'MsgProp', 'MsgReadIndex', 'MsgReadIndexResp', 'MsgTimeoutNow', 'MsgTransferLeader'];
  // Too rare for chance; requests.test.ts brings the most telling of them about.
  const rareChoices = ['CampaignBlocked', 'TimeoutNowIgnored', 'NoProgress', 'ProposalDroppedInTransfer', 'ProposalOverLimit'];
  rareChoices.push('ReadDroppedNoLeader', 'ConfChangeIgnored', 'TransferDroppedNoLeader');
  const wanted = [...travels, ...rare, ...[...CHOICES].filter((type) => !rareChoices.includes(type))];
  for (let seed = 1; seed <= 100; seed++) {
    // A sample continues until it has met every message and choice.
    if (seed > sampleSize(100, 20) && wanted.every((type) => seen.has(type))) break;
    const scenario = randomScenario(seed);
    holes.push(...holesOf(scenario, framesOfActs(scenario) + 200, seen));
  }
  expect(holes).toEqual([]);
  expect(wanted.filter((type) => !seen.has(type))).toEqual([]);
});

test('an append of a term that is over is told as such, also where the core answers it', () => {
  const { world, leader } = settledRun({ checkQuorum: true });
  const others = [1, 2, 3, 4, 5].filter((id) => id !== leader);
  world.act({ type: 'partition', groups: [[leader], others] });
  until(world, ({ nodes }) => nodes.some((node) => node.id !== leader && node.state === 'StateLeader'));
  world.act({ type: 'heal-all' });
  const stale = until(
    world,
    ({ event }) => event.type === 'deliver' && event.flight.message.from === leader && event.flight.message.term === 1,
  );
  const told = narrate(stale, world.frames[stale.number - 1], EN);
  expect(told.what).toMatch(/^Node \d rejects node \d’s message from stale term 1\.$/);
  expect(told.because).toMatch(/^It is in term \d, and a node accepts nothing from an earlier term\.$/);
  expect(told.so).toMatch(/^It replies with its own term, \d, to make node \d step down\.$/);
});

test('an acknowledgement that commits nothing says how many are missing', () => {
  const { world, leader } = settledRun();
  world.act({ type: 'request', node: leader, op: { type: 'put', key: 'x', value: '1' } });
  const first = until(
    world,
    ({ event }) => event.type === 'deliver' && event.flight.message.type === 'MsgAppResp' && event.flight.message.index === 2,
  );
  const { because } = narrate(first, world.frames[first.number - 1], EN);
  expect(because).toMatch(/^It knows of 2 copies of entry 2, on nodes \d and \d\. A majority is 3\.$/);
});
