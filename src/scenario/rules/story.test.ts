/** The frames of each scene before the harm bear out its captions. catalogue.test.ts checks the harm. */
import { expect, test } from 'vitest';
import { SIDES } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { ADDRESSABLE_RULES } from './catalogue.ts';
import { evidenceOf } from './evidence.testkit.ts';
import { playRule } from './play.ts';
import { scenesOfRule } from './story.ts';

function evidenceAt(played, side, step) {
  const frames = played[side].frames.slice(0, step + 1);
  const run = evidenceOf({ frames });
  const commands = frames.flatMap(({ event }) => event.command ?? []);
  const messages = run.last.flights.filter(({ lostBy }) => lostBy === undefined).map((flight) => flight.message);
  const message = (type, from, to) => messages.find((each) => each.type === type && each.from === from && each.to === to);
  const partition = commands.findLast(({ type }) => type === 'partition' || type === 'heal-all');
  return {
    ...run,
    side,
    message,
    sides: partition?.groups?.join('/'),
    sends: (type, from, to) => message(type, from, to) !== undefined,
    command: (type) => commands.findLast((each) => each.type === type),
    isDown: (id) => run.node(id).health === 'down',
    isCandidate: (id) => run.node(id).state === 'StateCandidate',
    silenceAt: (id) => run.last.time - frames.findLast(({ event }) => (event.flight ?? event).message?.to === id).time,
    next: () => evidenceAt(played, side, step + 1),
  };
}

const HEARTBEAT_TIMER = [
  (run) => run.isCandidate(1) && run.sends('MsgVote', 1, 2),
  (run) => run.leaders === '1@1' && run.log(1) === '' && run.sends('MsgHeartbeat', 1, 2),
  (run) => run.silenceAt(2) === 0 && run.node(2).electionElapsed === 0,
  (run) => run.silenceAt(2) === 0 && run.next().next().isCandidate(2),
];

const STEP_DOWN = [
  (run) => run.sides === '1/2,3' && run.leaders === '1@1,2@2' && run.acknowledged('1'),
  (run) => run.leaders === '1@1,2@2' && run.sends('MsgAppResp', 2, 1),
  (run) => run.node(1).term === 2 && run.leaders === '2@2',
  (run) => run.leaders === '1@1,2@2',
];

/** The situation and the event, which hold in both runs, and then the reactions with the rule and without it. */
const CLAIMS = {
  majority: [
    (run) => run.last.nodes.length === 4 && run.sides === '1,2/3,4',
    (run) => run.voters(1) === '1,2' && run.voters(3) === '3,4' && run.wins === 0,
    (run) => run.isCandidate(1),
    (run) => run.leaders === '1@1',
  ],
  'majority-suffices': [
    undefined,
    (run) => run.isDown(3) && run.voters(1) === '1,2' && run.sends('MsgVoteResp', 2, 1),
    (run) => run.leaders === '1@1',
    (run) => run.isCandidate(1),
  ],
  'odd-size': [(run) => run.last.nodes.length === [5, 4][run.side], (run) => run.isDown(3) && run.isDown(4) && run.waits('1')],
  'one-vote': [
    (run) => run.leaders === '1@1' && run.voters(1) === '1,2',
    (run) => run.node(3).term === 1 && run.sends('MsgVote', 3, 2),
    (run) => run.denied(2, 3, 'already-voted'),
    (run) => run.votes(2) === '1,3',
  ],
  'repeated-vote': [
    (run) => run.node(2).vote === 1 && !run.sends('MsgVoteResp', 2, 1),
    (run) => run.isDown(3) && run.sends('MsgVote', 1, 2),
    (run) => run.sends('MsgVoteResp', 2, 1) && !run.reports('VoteRejected'),
    (run) => run.denied(2, 1, 'already-voted'),
  ],
  'random-timeouts': [
    (run) => run.last.nodes.length === 3 && run.term === 0,
    (run) => [1, 2, 3].every((id) => run.isCandidate(id) === (run.side === 1)),
    (run) => run.voters(2) === '1,2,3',
    (run) => run.wins === 0 && [1, 2, 3].every((id) => run.node(id).vote === id),
  ],
  'heartbeat-timer': HEARTBEAT_TIMER,
  heartbeats: HEARTBEAT_TIMER,
  'step-down': STEP_DOWN,
  'higher-term': STEP_DOWN,
  'lower-term': [
    (run) => run.sides === '1/2,3' && run.leaders === '1@1,2@2' && run.acknowledged('1'),
    (run) => run.isDown(2) && run.leaders === '1@1' && run.log(1) === '2' && run.sends('MsgApp', 1, 3),
    (run) => run.log(3) === '1',
    (run) => run.log(3) === '2',
  ],
  'election-restriction': [
    (run) => run.sides === '1,2/3' && run.node(1).commit === 1 && run.acknowledged('1'),
    (run) => run.isDown(1) && run.node(3).term === 2 && run.sends('MsgVote', 3, 2),
    (run) => run.denied(2, 3, 'log-behind') && !run.has(3, '1'),
    (run) => run.node(2).vote === 3,
  ],
  'last-term': [
    (run) => [2, 3].every((id) => run.log(id) === '3' && run.node(id).commit === 1 && run.node(id).term === 2),
    (run) => run.log(1) === '1,2' && run.sends('MsgVote', 1, 2),
    (run) => run.denied(2, 1, 'log-behind'),
    (run) => run.node(2).vote === 1,
  ],
  'commit-majority': [
    undefined,
    (run) => run.leaders === '1@1' && run.sides === '1/2,3' && run.next().has(1, '1'),
    (run) => run.has(1, '1') && run.waits('1'),
    (run) => run.acknowledged('1'),
  ],
  'match-index': [
    (run) => run.leaders === '1@1' && [1, 2, 3].every((id) => run.log(id) === ''),
    (run) => run.sides === '1/2,3' && run.next().has(1, '1'),
    (run) => run.waits('1'),
    (run) => run.acknowledged('1') && !run.has(2, '1') && !run.has(3, '1'),
  ],
  'consistency-check': [
    (run) => run.log(1) === '2' && run.node(1).commit === 1 && run.log(2) === '1',
    (run) => run.leaders === '1@3' && run.message('MsgHeartbeat', 1, 2).commit === 1,
    (run) => run.reports('AppendRejected') && run.node(2).commit === 0,
    (run) => run.log(2) === '1' && run.node(2).commit === 1,
  ],
  'append-only': [
    (run) => run.sides === '1,2/3' && run.node(1).commit === 1 && run.acknowledged('1'),
    (run) => run.isDown(1) && run.leaders === '2@2' && run.message('MsgAppResp', 3, 2).reject,
    (run) => run.has(2, '1') && run.sends('MsgApp', 2, 3),
    (run) => run.lost(2, '1'),
  ],
  'conflicts-only': [
    (run) => run.acknowledged('1') && run.acknowledged('2') && run.sends('MsgApp', 1, 2),
    (run) => run.message('MsgApp', 1, 2).entries.length === 1 && run.log(2) === '1,2',
    (run) => run.log(2) === '1,2',
    (run) => run.log(2) === '1',
  ],
  'commit-limit': [
    (run) => run.leaders === '1@2' && run.log(2) === '1,2' && run.log(1) === '1' && run.node(2).commit === 0,
    (run) =>
      run.log(1) === '1,3' &&
      !run.has(2, '3') &&
      run.message('MsgHeartbeat', 1, 2).index === 1 &&
      run.message('MsgHeartbeat', 1, 2).commit === 2,
  ],
  'follower-commit': [
    (run) => run.has(1, '1') && !run.has(2, '1') && !run.has(3, '1') && run.node(1).commit === 0,
    (run) => run.leaders === '2@2' && run.log(2) === 'no-op' && run.node(2).commit === 1 && run.log(1) === '1',
    (run) => !run.message('MsgHeartbeat', 2, 1).commit,
    (run) => run.message('MsgHeartbeat', 2, 1).commit === 1,
  ],
  'own-term-commit': [
    (run) => run.log(1) === '1' && run.log(3) === '2',
    (run) => run.leaders === '1@3' && run.has(2, '1') && run.log(3) === '2' && run.sends('MsgAppResp', 2, 1),
    (run) => run.node(1).commit === 0,
    (run) => run.node(1).commit === 1,
  ],
  'no-op': [
    (run) => run.isDown(1) && [1, 2, 3].every((id) => run.has(id, '1') && run.node(id).commit === 0),
    (run) => run.sends('MsgVoteResp', 3, 2) && run.next().leaders === '2@2',
    (run) => run.log(2) === '1,no-op',
    (run) => run.log(2) === '1',
  ],
  'saved-vote': [
    (run) => run.leaders === '1@1' && run.voters(1) === '1,2',
    (run) => run.sides === '1/2,3' && run.next().isDown(2) && run.node(3).term === 0,
    (run) => !run.isDown(2) && run.node(2).vote === 1,
    (run) => !run.isDown(2) && run.node(2).term === 1 && run.node(2).vote === 0,
  ],
  'saved-term': [
    (run) => run.leaders === '1@1' && run.voters(1) === '1,2',
    (run) => run.sides === '1/2,3' && run.next().isDown(2) && run.node(3).term === 0,
    (run) => !run.isDown(2) && run.node(2).term === 1,
    (run) => !run.isDown(2) && run.node(2).term === 0,
  ],
  fsync: [
    (run) => run.sides === '1,2/3' && run.waits('1'),
    (run) => run.sends('MsgApp', 1, 2) && run.command('flush-latency').node === 2,
    (run) => run.has(2, '1') && !run.sends('MsgAppResp', 2, 1) && run.waits('1'),
    (run) => run.sends('MsgAppResp', 2, 1) && run.node(2).durable.last.index === 1 && run.log(2) === 'no-op,1',
  ],
  'snapshot-suffix': [
    (run) => run.log(2) === '1,2' && run.sends('MsgAppResp', 2, 1),
    (run) => run.sends('MsgSnap', 1, 2) && run.node(1).log.snapshot.index === 1,
    (run) => run.reports('SnapshotInstalled') && run.log(2) === '2',
    (run) => run.log(2) === '',
  ],
  'joint-consensus': [
    (run) => run.leaders === '3@1' && run.last.nodes.length === 5 && run.node(3).conf.voters.length === 3,
    (run) => run.sides === '1,2/3,4,5' && run.next().command('conf-change').node === 3,
    (run) => run.node(3).conf.voters.length === 5 && run.node(3).conf.votersOutgoing.length === 3,
    (run) => run.node(3).conf.voters.length === 5 && run.node(3).conf.votersOutgoing.length === 0,
  ],
  'join-as-learner': [
    (run) => run.leaders === '1@2' && run.last.nodes.length === 3 && [2, 3].every((id) => run.log(id) === run.log(1)),
    (run) => run.log(4) === '' && run.node(1).conf.voters.length === 3 && run.node(1).conf.learners.length === 0,
    (run) => run.caughtUpAsLearner(4) && run.node(1).conf.voters.includes(4),
    (run) => run.log(4) === '' && run.node(1).conf.voters.includes(4),
  ],
  learners: [
    (run) => run.command('link').to === 4 && run.log(4) === '' && run.log(2) === 'no-op',
    (run) => run.isDown(3) && run.has(1, '1') && run.has(2, '1') && run.waits('1'),
  ],
  'removed-servers': [
    (run) => run.sides === '1,2/3' && run.node(1).conf.voters.join() === '1,2' && run.node(3).conf.voters.length === 3,
    (run) => run.message('MsgVote', 3, 1).term === 2,
    (run) => run.reports('VoteIgnored') && run.leaders === '1@1',
    (run) => run.node(1).term === 2 && run.leaders === '',
  ],
  'serial-numbers': [
    (run) => run.isDown(1) && run.has(2, '1') && run.waits('1'),
    (run) => run.log(2) === 'no-op,1,no-op,2,1' && run.x(2) === '2' && run.node(2).commit === 4,
  ],
  'read-index': [
    (run) => run.acknowledged('1') && run.sides === '1/2,3',
    (run) => run.leaders === '1@1,2@2' && run.acknowledged('2') && run.next().command('request').node === 1,
  ],
  'commit-before-read': [
    (run) => run.acknowledged('1') && run.node(1).commit === 2 && run.node(2).commit === 1 && run.node(3).commit === 1,
    (run) => run.isDown(1) && run.leaders === '2@2' && run.next().command('request').node === 2,
  ],
  'pre-vote': [
    (run) => run.leaders === '1@1' && run.sides === '1,2/3',
    (run) => run.acknowledged('1') && run.next().command('campaign').node === 3,
    (run) => run.node(3).state === 'StatePreCandidate' && run.term === 1,
    (run) => run.isCandidate(3) && run.term === 2,
  ],
  'check-quorum': [
    (run) => run.last.event.command.type === 'topology' && run.leaders === '1@1',
    (run) => run.leaders === '1@1' && run.silenceAt(1) > 150_000 && run.silenceAt(2) < 50_000,
    (run) => run.reports('QuorumLost') && !run.sends('MsgHeartbeat', 1, 2),
    (run) => run.sends('MsgHeartbeat', 1, 2),
  ],
  'leadership-transfer': [
    (run) => run.leaders === '1@1',
    (run) => [1, 2, 3].every((id) => run.log(id) === 'no-op') && !run.isDown(1),
    (run) => run.sends('MsgTimeoutNow', 1, 2) && run.next().isCandidate(2),
    (run) => run.next().leaders === '1@1' && run.next().term === 1,
  ],
  'inflight-limit': [
    (run) => run.leaders === '1@1' && run.node(3).paused,
    (run) => run.inFlightTo(3) === 1 && run.has(1, '4'),
    (run) => run.inFlightTo(3) === 2,
    (run) => run.inFlightTo(3) === 4,
  ],
};

const SCENES = ADDRESSABLE_RULES.flatMap((rule) => {
  const played = playRule(rule, WITH_PROGRAMS);
  return scenesOfRule(rule).map((scene) => ({
    ...scene,
    id: rule.id,
    runs: SIDES.map((side) => evidenceAt(played, side, scene.frames[side])),
  }));
});
const scenesOfKind = (...kinds) => SCENES.filter(({ kind }) => kinds.includes(kind));

test.each(scenesOfKind('situation', 'question'))('$id: the $kind holds in both runs', ({ id, kind, runs }) => {
  expect(runs.map(CLAIMS[id][kind === 'situation' ? 0 : 1])).toEqual([true, true]);
});

test.each(scenesOfKind('decision'))('$id: each reaction holds only in its own run', ({ id, runs, en }) => {
  const [withRule, withoutRule] = CLAIMS[id].slice(2);
  expect(en.captions).toHaveLength(2);
  expect(runs.map(withRule)).toEqual([true, false]);
  expect(runs.map(withoutRule)).toEqual([false, true]);
});

test.each(SCENES.filter(({ isShared }) => isShared))('$id: one stage can stand for both runs in the $kind', ({ runs }) => {
  const [first, second] = runs.map(({ last, log }) =>
    last.nodes.map(({ id, health, state, term, vote, commit, conf }) => [health, state, term, vote, commit, conf, log(id)]),
  );
  expect(second).toEqual(first);
});

test('every scene names the same numbers in both languages', () => {
  const numbersIn = ({ headline, detail, captions = [] }) => [headline, detail, ...captions].map((text) => new Set(text.match(/\d+/g)));
  for (const { id, en, zh } of SCENES) expect(numbersIn(zh), id).toEqual(numbersIn(en));
});
