import { expect, test } from 'vitest';
import { framesOfActs, PRESETS, playRule, presetScenario, ruleById } from '#scenario';
import { type Command, DEFAULT_SETUP, type Frame, LocalRun, leaderOf, Moments, regionFrame } from '#sim';
import { playedOnce } from '#testkit/scenario/played';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { hubCommand, topologyCommand } from '../network/topology.ts';
import type { Catalogue } from '../text/catalogue.ts';
import { EN } from '../text/en.ts';
import { ZH } from '../text/zh.ts';
import { momentHeadline } from './playback.ts';
import { narratedRun } from './stories.testkit.ts';
import { invitation, stateText } from './suggest.ts';

/** Playback waits at most 3.8 seconds for a headline, in which a reader gets through this many letters. */
const MOST_LETTERS = 57;
const MOST_HAN = 24;

/** Frames after the last act: a preset without one tells something, too. */
const AFTERWARDS = 300;

/** All moments of a preset, each with how it is told. */
function momentsOf(id: string) {
  const scenario = presetScenario(id, undefined, WITH_PROGRAMS) ?? expect.unreachable();
  const { frames } = playedOnce(scenario, framesOfActs(scenario) + AFTERWARDS);
  const moments = new Moments(scenario.cluster);
  for (const [before, frame] of frames.slice(1).map((frame, i) => [frames[i] as Frame, frame] as const)) moments.add(before, frame);
  const run = narratedRun(DEFAULT_SETUP, frames);
  return moments.all().map((moment) => ({
    type: moment.type,
    told: (text: Catalogue) => momentHeadline(run, moment, text),
  }));
}

test('a fault and its end are told apart', () => {
  const faults = momentsOf('full-disk').filter(({ type }) => type === 'fault');
  expect(faults.map(({ told }) => told(EN).replace(/\d/, 'N'))).toEqual(['Node N’s disk is full', 'Node N’s disk has free space again']);
});

test('while the leader works, the headline of failed elections names the node that is cut off', () => {
  const [series] = momentsOf('disruptive-returner').filter(({ type }) => type === 'no-majority');
  expect(series.told(EN)).toBe('Node 2 keeps campaigning, but node 1 still leads');
});

test('a leader that can still send is not called partitioned', () => {
  const [cut] = momentsOf('deaf-leader').filter(({ type }) => type === 'partition');
  expect(cut.told(EN)).toBe('Node 1 can send but not receive');
});

test('a shape that replaces another has its own headline, even if it has as many cuts or fewer', () => {
  const world = new LocalRun(DEFAULT_SETUP, 1);
  const shapes = [hubCommand(world.head, 4), topologyCommand('chain', world.head), { type: 'partition', groups: [[1], [2, 3, 4, 5]] }];
  for (const command of shapes) {
    for (let step = 0; step < 20; step += 1) world.step();
    world.act(command);
  }
  const moments = new Moments(DEFAULT_SETUP);
  for (const frame of world.frames.slice(1)) moments.add(world.frames[frame.number - 1], frame);
  const run = narratedRun(DEFAULT_SETUP, world.frames);
  const told = moments.all().flatMap((moment) => (moment.type === 'partition' ? momentHeadline(run, moment, EN) : []));
  expect(told).toEqual(['Only node 4 reaches the others', expect.stringMatching(/chain/), expect.stringMatching(/\{1\}/)]);
});

test('long options do not push a command out of its headline', () => {
  const typed = momentsOf('etcd-endpoints').filter(({ type }) => type === 'typed');
  expect(typed.slice(0, 2).map(({ told }) => told(EN))).toEqual(['At node 3: etcdctl … put city Berlin', 'At node 3: etcdctl … get city']);
});

test('a table is named in its headline, not quoted by its border', () => {
  expect(momentsOf('etcd-move-leader').map(({ told }) => told(EN))).toContain('Node 2 responds with a table');
});

test.each(PRESETS.map(({ id }) => id))('%s: every headline is short, in both languages', (id) => {
  for (const { told } of momentsOf(id)) {
    const [english, chinese] = [told(EN), told(ZH)];
    expect(english).not.toMatch(/undefined|NaN/);
    expect(english.length, english).toBeLessThanOrEqual(MOST_LETTERS);
    expect(chinese).not.toMatch(/undefined|NaN/);
    expect(chinese.match(/\p{Script=Han}/gu)?.length, chinese).toBeLessThanOrEqual(MOST_HAN);
  }
});

/** A cluster with a leader, and what has been done to it. */
function settled(...commands: readonly ((leader: number) => Command)[]) {
  const run = new LocalRun(DEFAULT_SETUP, 11);
  while (leaderOf(run.head) === undefined) run.step();
  const leader = leaderOf(run.head)?.id ?? 0;
  const done = commands.map((command) => command(leader));
  for (const command of done) run.act(command);
  return { leader, frame: run.head, idea: invitation(EN, run.head, done), state: stateText(EN, run.head) };
}

const crash = (node: number) => (): Command => ({ type: 'crash', node });
const partition = (groups: readonly (readonly number[])[]) => (): Command => ({ type: 'partition', groups });

test('a newcomer is led from the crash to the restart, the partition, the write and the healing', () => {
  expect(settled().idea.act).toBe('crash');
  const { leader } = settled();
  const others = [1, 2, 3, 4, 5].filter((id) => id !== leader);
  expect(settled(crash(others[0] as number)).idea.act).toBe('restart');
  expect(settled(crash(others[0] as number), () => ({ type: 'restart', node: others[0] as number })).idea.act).toBe('isolate');
  const halves = partition([[leader, ...others.slice(0, 2)], others.slice(2)]);
  expect(settled(halves).idea.act).toBe('write');
  const write = (node: number): Command => ({ type: 'request', node, op: { type: 'put', key: 'x', value: '7' } });
  expect(settled(halves, write).idea).toEqual({ act: 'heal', text: EN.story.try.heal, remedyOnly: EN.story.try.healNext });
  const healed = settled(
    halves,
    write,
    crash(others[0] as number),
    () => ({ type: 'heal-all' }),
    () => ({
      type: 'restart',
      node: others[0] as number,
    }),
  );
  expect(healed.idea, 'nothing is left to show').toEqual({ act: undefined, text: EN.story.try.more, offersCourse: true });
});

test('the headline between events says who leads, and forecasts nothing', () => {
  const { leader, state } = settled();
  const others = [1, 2, 3, 4, 5].filter((id) => id !== leader);
  expect([state, settled(partition([[leader], others])).state]).toEqual([`Node ${leader} is the leader.`, state]);
  expect(settled(crash(leader)).state).toBe(EN.story.state.silence);
  expect(settled(...[1, 2, 3, 4, 5].map(crash)).state).toBe(EN.story.state.down);
});

test.each(['calm-election', 'split-vote', 'leader-crash'])(
  '%s: the headline of the votes is about the first one, when its reply leaves',
  (id) => {
    const scenario = presetScenario(id, undefined, WITH_PROGRAMS) ?? expect.unreachable();
    const { frames } = playedOnce(scenario, framesOfActs(scenario) + AFTERWARDS);
    const run = narratedRun(scenario.cluster, frames);
    const votes = run.moments().filter(({ type }) => type === 'vote');
    expect(votes.length).toBeGreaterThan(0);
    for (const moment of votes) {
      const [{ frame, node, other, term }] = moment.parts;
      expect([moment.frame, momentHeadline(run, moment, EN)]).toEqual([frame, `Node ${node} votes for node ${other} in term ${term}`]);
      expect(frames[frame].flights.at(-1)).toMatchObject({ sentIn: frame, message: { type: 'MsgVoteResp', from: node } });
    }
  },
);

test('scene counters and vote counts have different forms', () => {
  expect([EN.story.scene(2, 5), EN.present.beat(2, 5)]).toEqual(['Scene 2/5', 'Scene 2/5']);
  expect([ZH.story.scene(2, 5), ZH.present.beat(2, 5)]).toEqual(['第 2/5 幕', '第 2/5 幕']);
  expect([0, 1].map((granted) => EN.marks.counted.votes(granted))).toEqual(['0 votes', '1 vote']);
  expect(EN.marks.counted['pre-votes'](2)).toBe('2 pre-votes');
});

test('between events, two leaders of one term are not described as one', () => {
  const [safe, unsafe] = playRule(ruleById('one-vote'), WITH_PROGRAMS).map(({ frames }) => stateText(EN, frames.at(-1)));
  expect(safe).toBe(EN.story.state.leads(1));
  expect(unsafe).toBe('There are 2 leaders in the same term.');
});

test('among several regions, the headline names the region that the node leads', () => {
  const { frames } = playedOnce(presetScenario('two-regions'));
  const headlines = [1, 2].map((region) => stateText(EN, regionFrame(frames[60], region)));
  expect(headlines).toEqual([1, 2].map((region) => expect.stringMatching(`^Node \\d is the leader of region ${region}\\.$`)));
});
