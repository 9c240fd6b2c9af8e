import { expect, test } from 'vitest';
import { LEADER_KILLED } from '../incident.testkit.ts';
import { A, B, C, runOf, zap } from '../lines.testkit.ts';
import { SECOND } from '../time.ts';
import { observedFrames } from './frames.ts';

const run = runOf({
  'm1.log': [
    zap(0, `${A} is starting a new election at term 1`),
    zap(0, `${A} became candidate at term 2`),
    zap(0, `${A} [logterm: 1, index: 3] sent MsgVote request to ${B} at term 2`),
    zap(0, `${A} [logterm: 1, index: 3] sent MsgVote request to ${C} at term 2`),
    zap(0.1, `${A} received MsgVoteResp from ${B} at term 2`),
    zap(0.1, `${A} became leader at term 2`),
    zap(0.1, `raft.node: ${A} elected leader ${A} at term 2`),
  ],
  'm2.log': [zap(0.05, `${B} [logterm: 1, index: 3, vote: 0] cast MsgVote for ${A} [logterm: 1, index: 3] at term 2`)],
  'm3.log': [zap(0, `${C} became follower at term 1`), zap(5, `${C} became follower at term 2`)],
});

test('a frame a fact: roles, terms, votes, and requests whose arrival a line records', () => {
  const { frames } = observedFrames(run);
  const numberOf = (id: string) => 1 + run.members.all.findIndex(({ ids }) => ids.includes(id));
  const [a, b] = [A, B].map(numberOf);
  const elected = frames.find(({ nodes }) => nodes.some(({ state }) => state === 'StateLeader'));
  expect(elected?.nodes.find(({ id }) => id === a)).toMatchObject({
    health: 'up',
    term: 2,
    vote: a,
    state: 'StateLeader',
    votes: [{ id: b, granted: true }],
  });
  expect(elected?.line).toMatchObject({ file: 0, line: 6 });
  expect(elected?.says).toEqual({ what: 'leader', who: 'm1', other: '', term: 2 });
  expect(elected?.nodes.find(({ id }) => id === b)).toMatchObject({ vote: a, term: 2 });

  const asked = frames.find(({ says }) => says.what === 'unheard');
  expect(asked?.flights.map(({ message, status, sentAt, due }) => [message.type, message.to, status, sentAt, due])).toEqual([
    ['MsgVote', b, 'flying', 0, 0.05 * SECOND],
  ]);
  expect(asked?.says).toMatchObject({ what: 'unheard', who: 'm1', other: 'm3' });
  const answer = frames.find(({ event }) => event.type === 'deliver' && event.node === a);
  expect(answer).toMatchObject({ time: 0.1 * SECOND, event: { flight: { message: { type: 'MsgVoteResp', from: b, reject: false } } } });
  expect(frames.at(-1)?.flights).toEqual([]);
  expect(frames.map(({ number }) => number)).toEqual([...frames.keys()]);
});

test('of a long run the part around a moment is shown, and begins with what was known by then', () => {
  const { frames: whole, begin } = observedFrames(run);
  const { frames } = observedFrames(run, begin + SECOND, 4);
  const [first, ...others] = frames;
  expect(first).toMatchObject({ number: 0, event: { type: 'origin' } });
  expect(others).toHaveLength(4);
  expect(frames.at(-1)).toMatchObject({ time: whole.at(-1)?.time, nodes: whole.at(-1)?.nodes });
});

test('no message arrives before it was sent, whatever the clocks say, and time never falls', () => {
  const early = runOf({
    'm1.log': [zap(0, `${A} became candidate at term 2`), zap(0.02, `${A} [logterm: 1, index: 3] sent MsgVote request to ${B} at term 2`)],
    'm2.log': [zap(0.001, `${B} [logterm: 1, index: 3, vote: 0] cast MsgVote for ${A} [logterm: 1, index: 3] at term 2`)],
  });
  const { frames } = observedFrames(early);
  const arrival = frames.find(({ event }) => event.type === 'deliver');
  const { sentIn = 0 } = arrival?.event.type === 'deliver' ? arrival.event.flight : {};
  expect(frames[sentIn]?.says).toMatchObject({ what: 'asked', who: 'm1', other: 'm2' });
  expect(arrival?.number).toBeGreaterThan(sentIn);
  expect(frames.map(({ time }) => time)).toEqual(frames.map(({ time }) => time).sort((x, y) => x - y));
});

test('a request whose answer came is not called lost, though the voter has no line of it', () => {
  const answered = runOf({
    'm1.log': [
      zap(0, `${A} [logterm: 1, index: 3] sent MsgVote request to ${B} at term 2`),
      zap(0.1, `${A} received MsgVoteResp from ${B} at term 2`),
    ],
    'm2.log': [zap(-5, `${B} became follower at term 1`), zap(9, `${B} became follower at term 2`)],
  });
  expect(observedFrames(answered).frames.map(({ says }) => says.what)).not.toContain('unheard');
});

test('a leader without a log is known by those who follow it; a follower without one stays unknown', () => {
  const { 'm1.log': _leader, 'm2.log': m2, 'm3.log': _other } = LEADER_KILLED;
  const { frames } = observedFrames(runOf({ 'm2.log': m2 ?? [] }));
  const health = (number: number) => frames[number]?.nodes.map(({ health: own, state, incarnation }) => [own, state, incarnation]);
  expect(health(0)).toEqual(Array.from({ length: 3 }, () => ['down', 'StateFollower', 0]));
  const led = frames.findIndex(({ says }) => says.what === 'follows');
  expect(health(led)?.filter(([own, state]) => own === 'up' && state === 'StateLeader')).toHaveLength(1);
});

test.each([
  ['lower-term', `[term: 5] ignored a MsgVote message with lower term from ${A} [term: 4]`],
  ['ignored', `[logterm: 1, index: 3, vote: 0] ignored MsgVote from ${A} [logterm: 1, index: 3] at term 3: lease is not expired`],
])('a request that its receiver ignores has arrived (%s)', (what, line) => {
  const ignored = runOf({
    'm1.log': [zap(0, `${A} [logterm: 1, index: 3] sent MsgVote request to ${B} at term 4`)],
    'm2.log': [zap(-5, `${B} became follower at term 3`), zap(0.1, `${B} ${line}`), zap(9, `${B} became follower at term 6`)],
  });
  const { frames } = observedFrames(ignored);
  expect(frames.map(({ says }) => says.what)).not.toContain('unheard');
  expect(frames.find(({ event }) => event.type === 'deliver')?.says).toMatchObject({ what, who: 'm2', other: 'm1' });
});
