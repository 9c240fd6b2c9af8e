import { describe, expect, test } from 'vitest';
import { type NodeInput, NodeWorker, type Program } from '#node';
import { fetchProgram } from '#programs';
import { decodeLink, encodeLink, loadRunOptions, recordRun, runScenario, type Scenario } from '#scenario';
import { type ClusterSetup, DEFAULT_SETUP, type Frame, LocalRun, leaderOf, nodeConfig } from '#sim';
import { narrate } from '#testkit/view/step/clauses';
import { EN } from '#view/text';
import { Disk } from '#wal';
import { edited, native, REFERENCE } from '../../programs.testkit.ts';
import { connectedProgram } from './program-node.ts';

const CLUSTER: ClusterSetup = { ...DEFAULT_SETUP, voters: 3, algorithm: 'own', firstTimeouts: [100] };
const program = native(REFERENCE);
const PUT = { type: 'request', node: 1, op: { type: 'put', key: 'x', value: '1' } } as const;

const STORY: Scenario = {
  version: 1,
  name: 'story',
  seed: 1,
  cluster: CLUSTER,
  acts: [
    { after: 20, command: PUT },
    { after: 40, command: { type: 'crash', node: 1 } },
    { after: 60, command: { type: 'restart', node: 1 } },
  ],
};

function told(frames: readonly Frame[], number: number): string {
  return Object.values(narrate(frames[number] as Frame, frames[number - 1], EN))
    .filter(Boolean)
    .join(' ');
}

function firstFailure(faulty: Program): unknown {
  const run = new LocalRun(CLUSTER, 1, { program: faulty });
  run.runTo(30);
  return run.head.nodes.find(({ failure }) => failure !== undefined)?.failure;
}

describe('a cluster that runs a program', () => {
  const { frames, last } = runScenario(STORY, 120, { program });

  test('elects a leader, answers a client, and restarts a node from its saved state', () => {
    expect(leaderOf(frames[20] as Frame)?.id).toBe(1);
    expect(frames[40]?.calls[0]?.result).toEqual({ ok: true, value: null, index: 1 });
    expect(frames[61]?.nodes[0]).toMatchObject({ health: 'up', term: 1, vote: 1, commit: 0, log: { length: 1 } });
    expect(last.violations).toEqual([]);
  });

  test('sends an empty AppendEntries as a heartbeat, and derives the leader and the votes', () => {
    const won = frames.findIndex((frame) => leaderOf(frame) !== undefined);
    expect(frames[won]?.facts.map(({ type }) => type)).toEqual(['VoteReceived', 'VotesCounted', 'BecameLeader']);
    expect(frames[won]?.flights.filter(({ sentIn }) => sentIn === won).map(({ message }) => message.type)).toEqual([
      'MsgHeartbeat',
      'MsgHeartbeat',
    ]);
    expect(frames[4]?.nodes[0]?.votes).toEqual([{ id: 1, granted: true }]);
    expect(frames[20]?.nodes.map(({ lead }) => lead)).toEqual([1, 1, 1]);
  });

  test('is narrated from what its calls did', () => {
    expect(told(frames, 21)).toContain('It accepts the command. It appends entry 1. It sends AppendEntries to nodes 2 and 3.');
    expect(frames.map((_, number) => told(frames, number)).join()).not.toMatch(/no-op|undefined|on purpose/);
  });

  test('plays from a link with the same hashes and without the program', async () => {
    const link = await encodeLink({ scenario: recordRun(STORY, frames), step: 120 }, () => undefined);
    const decoded = decodeLink(link, () => undefined);
    if (!decoded.ok) throw new Error(decoded.problem.code);
    const { scenario } = decoded.value;
    expect(runScenario(scenario, 120, await loadRunOptions(scenario, fetchProgram)).last.hash).toBe(last.hash);
  });

  test('says that an operation outside Figure 2 has no effect', () => {
    const run = new LocalRun(CLUSTER, 1, { program });
    run.runTo(20);
    expect(run.act({ type: 'snapshot', node: 1 }).event).toMatchObject({ note: 'not-in-figure-2' });
  });

  test('recovers in a new worker from the disk alone', async () => {
    const worker = new NodeWorker(
      () => undefined,
      async () => program,
    );
    await worker.open(nodeConfig(CLUSTER, 1), null);
    const journal = runScenario(STORY, 41, { program }).journals.get(1) as NodeInput[];
    await worker.replay(journal);
    const successor = program.createNode?.(nodeConfig(CLUSTER, 1), Disk.load(await worker.exportFiles()));
    expect(successor?.handle(journal[0] as NodeInput).node).toMatchObject({ term: 1, vote: 1, log: { entries: [{ term: 1, index: 1 }] } });
  });

  test('needs a program', () => {
    expect(() => new LocalRun(CLUSTER, 1).step()).toThrow('no program for it was given');
  });
});

test.each([
  [
    'return { term: this.currentTerm, voteGranted };',
    'return { term: this.currentTerm, granted: true };',
    { kind: 'bad-output', field: 'reply.voteGranted', found: 'undefined' },
  ],
  ['this.votedFor = saved.votedFor;', 'this.votedFor = -1;', { kind: 'bad-output', field: 'votedFor', found: '-1' }],
  ["'election', 150, 300", "'election', 150.5", { text: 'TypeError: env.setTimer: min must be an integer of at least 1, but is 150.5' }],
  ["'election', 150, 300", "'election', 1e9", { kind: 'bad-output', field: 'env.setTimer(…).min' }],
  [
    'this.env.requestVote(peer, args)',
    'this.env.requestVote(this.env.id, args)',
    { text: 'TypeError: env.requestVote: to must be one of the numbers in env.peers, [2, 3], but is 1' },
  ],
  ['onTimer(name)', 'async onTimer(name)', { text: 'TypeError: handlers must not be async, but onTimer is' }],
  ['this.lastApplied = 0;', "for (;;) env.print('x');", { kind: 'effects' }],
  ['this.lastApplied = 0;', "env.print('x'.repeat(2e6));", { kind: 'output-size' }],
  ['this.lastApplied = 0;', "for (let i = 0; i < 200; i++) env.setTimer('t' + i, 5);", { kind: 'timers' }],
  ['this.log = saved.log;', 'this.log = [];', { kind: 'exception', text: expect.stringContaining('placeholder') }],
  ['onCommand(command)', 'submit(command)', { kind: 'exception', text: 'TypeError: the class has no method onCommand' }],
])('a node stops and names the cause when %s becomes %s', (old, replacement, problem) => {
  expect(firstFailure(native(edited(REFERENCE, [old, replacement])))).toMatchObject({ code: 'program-failed', problem });
});

test('a line that is not JSON is quoted', () => {
  expect(firstFailure(connectedProgram(() => () => 'hello'))).toMatchObject({ problem: { kind: 'not-json', text: 'hello' } });
});
