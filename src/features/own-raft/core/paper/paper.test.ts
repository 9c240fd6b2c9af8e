/** `algorithm: paper`, and each point in which it differs from etcd's Raft. */
import { describe, expect, test } from 'vitest';
import { fetchProgram } from '#programs';
import {
  decodeLink,
  encodeLink,
  loadRunOptions,
  presetScenario,
  printScenarioFile,
  readScenarioFile,
  runScenario,
  runScenarioFile,
} from '#scenario';
import { entriesOf } from '#sim';

function read(algorithm: string, options: readonly string[], logs: readonly string[], steps: readonly string[]) {
  const block = (name: string, lines: readonly string[]) => (lines.length === 0 ? [] : [`${name}:`, ...lines.map((line) => `  ${line}`)]);
  const text = [
    'scenario: test',
    ...block('cluster', [`algorithm: ${algorithm}`, ...options]),
    ...block('logs', logs),
    ...block('steps', steps),
  ];
  return readScenarioFile(text.join('\n'));
}

async function play(algorithm: string, options: readonly string[], logs: readonly string[], steps: readonly string[]) {
  const { file, problems } = read(algorithm, options, logs, steps);
  expect(problems).toBeUndefined();
  const run = runScenarioFile(file, await loadRunOptions(file, fetchProgram));
  const delivered = run.frames.flatMap(({ event }) => (event.type === 'deliver' ? [event.flight.message] : []));
  const { nodes, violations } = run.frames.at(-1);
  return {
    ...run,
    delivered,
    nodes,
    violations,
    terms: nodes.map(({ log }) =>
      entriesOf(log)
        .map(({ term }) => term)
        .join(' '),
    ),
  };
}

/** Runs the same steps on both algorithms, and returns what `observe` sees. */
async function onBoth(options: readonly string[], logs: readonly string[], steps: readonly string[], observe) {
  const runs = [await play('paper', options, logs, steps), await play('etcd', options, logs, steps)];
  for (const { trouble, violations } of runs) expect([trouble, violations]).toEqual([undefined, []]);
  return { paper: observe(runs[0]), etcd: observe(runs[1]) };
}

const THREE = ['voters: 3', 'firstTimeouts: 155 295 295', 'jitter: 0'];
const rejections = ({ delivered }) => delivered.filter(({ type, reject }) => type === 'MsgAppResp' && reject).length;
const FIGURE_7 = [
  '1: 1 1 1 4 4 5 5 6 6 6',
  '2 (a): 1 1 1 4 4 5 5 6 6',
  '3 (b): 1 1 1 4',
  '4 (c): 1 1 1 4 4 5 5 6 6 6 6',
  '5 (d): 1 1 1 4 4 5 5 6 6 6 7 7',
  '6 (e): 1 1 1 4 4 4 4',
  '7 (f): 1 1 1 2 2 2 3 3 3 3 3',
];

describe('the paper against etcd', () => {
  test('a new leader appends nothing', async () => {
    expect(await onBoth(THREE, [], ['when leader: expect safe', 'past 100ms: expect safe'], ({ terms }) => terms[0])).toEqual({
      paper: '',
      etcd: '1',
    });
  });

  test('repairing the six followers of Figure 7 takes 19 rejections', async () => {
    expect(await onBoth([], FIGURE_7, ['campaign 1', 'past 1s: expect leader 1'], rejections)).toEqual({ paper: 19, etcd: 4 });
  });

  test('an append that overtakes another is accepted', async () => {
    const steps = [
      'past 300ms: partition 1 2 | 3',
      'put a = 1 at 1',
      'when inflight(1, 2, "MsgApp") > 0: delay MsgApp 1 -> 2 by 20ms',
      'put b = 2 at 1',
      'past 100ms: expect value b = 2 on 1',
    ];
    expect(await onBoth(THREE, [], steps, (run) => rejections(run) > 0)).toEqual({ paper: false, etcd: true });
  });

  test('the commit index is 0 after a restart', async () => {
    const steps = ['past 300ms: put a = 1 at 1', 'past 100ms: put b = 1 at 1', 'past 100ms: crash 2', 'restart 2'];
    expect(await onBoth(THREE, [], steps, ({ nodes }) => nodes[1].commit)).toEqual({ paper: 0, etcd: 2 });
  });

  test('a heartbeat has the log check', async () => {
    const answer = ({ frames }) => {
      const frame = frames.find(
        ({ event }) => event.type === 'deliver' && event.node === 3 && event.flight.message.type === 'MsgHeartbeat',
      );
      return frames
        .slice(frame.number)
        .flatMap(({ flights }) => flights)
        .find(({ message, sentAt }) => message.from === 3 && sentAt >= frame.time).message.reject;
    };
    const steps = ['filter 1 -> 3 drop MsgApp MsgVote', 'campaign 1', 'past 140ms: expect leader 1'];
    expect(await onBoth(['jitter: 0'], ['1: 1 1', '2: 1 1', '3: 1'], steps, answer)).toEqual({ paper: true, etcd: false });
  });

  test('followers learn of a commit with the next AppendEntries', async () => {
    const wait = ({ frames }) => {
      const [leader, follower] = [0, 1].map((at) => frames.find(({ nodes }) => nodes[at].pairs.has('a')).time);
      return follower - leader > 30_000 ? 'the next heartbeat' : 'at once';
    };
    const steps = ['past 300ms: put a = 1 at 1', 'past 100ms: expect safe'];
    expect(await onBoth(THREE, [], steps, wait)).toEqual({ paper: 'the next heartbeat', etcd: 'at once' });
  });

  test('a request of an old term is answered with the current term', async () => {
    const steps = [
      'past 300ms: partition 1 | 2 3',
      'campaign 2',
      'when leader 2: crash 2',
      'filter 3 -> 1 drop MsgVote',
      'heal 1 <-> 3',
      'past 100ms: expect safe',
    ];
    expect(await onBoth(THREE, [], steps, ({ nodes }) => nodes[0].state)).toEqual({ paper: 'StateFollower', etcd: 'StateLeader' });
  });

  test('a node that knows the leader of its term still votes, if it has not voted', async () => {
    const steps = [
      'partition 1 2 3 | 4 | 5',
      'campaign 1',
      'when leader 1: partition 1 2 3 4 | 5',
      'filter 1 -> 4 drop MsgApp',
      'when nodes[4].leader == 1: partition 1 2 3 | 4 5',
      'campaign 5',
      'past 50ms: expect safe',
    ];
    expect(await onBoth(['electionTick: 20000'], [], steps, ({ nodes }) => nodes[3].vote)).toEqual({ paper: 5, etcd: 0 });
  });

  test('a refused vote in a newer term does not reset the election timer', async () => {
    const elapsed = ({ frames }) => frames.find(({ nodes }) => nodes[0].term === 2).nodes[0].electionElapsed > 0;
    const options = ['firstTimeouts: 290 290 160'];
    expect(await onBoth(options, ['1: 1 1', '2: 1 1', '3: 1'], ['past 200ms: expect safe'], elapsed)).toEqual({ paper: true, etcd: false });
  });
});

describe('algorithm: paper', () => {
  test("uses the cluster's timing", async () => {
    const { frames } = await play('paper', ['voters: 3', 'electionTick: 1000', 'heartbeatTick: 200'], [], ['past 4s: expect leaders == 1']);
    const elected = frames.find(({ nodes }) => nodes.some(({ term }) => term > 0)).time;
    expect(elected).toBeGreaterThan(999_000);
    expect(elected).toBeLessThanOrEqual(2_000_000);
    const beats = frames.filter(({ event, time }) => event.type === 'timer' && time > elected + 100_000).map(({ time }) => time);
    expect(beats[1] - beats[0]).toBe(200_000);
  });

  test('a row can be the leader, with nextIndex and matchIndex', async () => {
    const logs = ['1: 1 3 3 5 5; leader; commit 1; nextIndex 3=4; matchIndex 3=3', '2: 1 2 2', '3: 1 3 3'];
    const run = await play('paper', [], logs, ['past 300ms: expect leader 1']);
    expect(run.frames[1].nodes[0]).toMatchObject({ state: 'StateLeader', term: 5, vote: 1, commit: 1, applied: 1 });
    expect(run.frames[1].nodes[0].progress.map(({ next, match }) => [next, match])).toEqual([
      [6, 5],
      [6, 0],
      [4, 3],
    ]);
    expect([rejections(run), run.terms, run.nodes[1].commit, run.violations]).toEqual([4, Array(3).fill('1 3 3 5 5'), 5, []]);
  });

  test('no entry is called safe while a leader that could not win again can overwrite it', async () => {
    const logs = ['1: 1; term 3; leader', '2: 1 2', '3: 1 2'];
    const { expectations, terms } = await play('paper', [], logs, [
      'when leader: expect entry 2 on 2 is safe',
      'put x = 1 at 1',
      'past 100ms: wait',
    ]);
    expect([expectations[0].ok, terms[1]]).toEqual([false, '1 3']);
  });

  test('a restart forgets the given role and commit index, and keeps the log', async () => {
    const logs = ['1: 1(x=7) 2; leader; commit 1', '2: 1; commit 1; down', '3: 1'];
    const { nodes, terms } = await play('paper', [], logs, [
      'when nodes[3].starts == 1: expect value x = 7 on 1',
      'crash 1',
      'restart 1',
      'restart 2',
    ]);
    expect(nodes.map(({ state, commit }) => [state, commit])).toEqual(Array(3).fill(['StateFollower', 0]));
    expect(terms).toEqual(['1 2', '1', '1']);
  });

  test.each(['nextIndex 2', 'nextIndex 2 2', 'nextIndex [2, 2]', 'NextIndex 3: 2, 2 = 2'])('reads "%s"', (field) => {
    const { file } = read('paper', [], [`1: 1 1; leader; ${field}`, '2: 1', '3: 1'], []);
    expect(file.cluster.given[0].leader).toEqual({ nextIndex: { 2: 2, 3: 2 }, matchIndex: {} });
  });

  test('a link and a printed file give the same run', async () => {
    const run = await play(
      'paper',
      [],
      ['1: 1 2; leader; nextIndex 2=1', '2: 1', '3: -'],
      ['past 100ms: put x = 1 at 1', 'past 100ms: crash 1'],
    );
    const { number, hash } = run.frames.at(-1);
    const { scenario } = decodeLink(await encodeLink({ scenario: run.scenario, step: number }, presetScenario), presetScenario).value;
    const options = await loadRunOptions(scenario, fetchProgram);
    expect(runScenario(scenario, number, options).frames[number].hash).toBe(hash);
    expect(runScenarioFile(readScenarioFile(printScenarioFile({ scenario })).file, options).frames[number].hash).toBe(hash);
  });

  test.each([
    ['preVote: on', 'preVote'],
    ['snapshotEvery: 5', 'snapshotEvery'],
    ['learners: 1', 'learners'],
    ['etcd: on', 'etcd'],
    ['regions: a on 1 2 3', 'regions'],
    ['flushLatency: 5ms', 'flushLatency'],
    ['brokenRules: M01', 'brokenRules'],
    ['tick: 110us', 'tick'],
  ])('refuses the option "%s" by name', (option, found) => {
    expect(read('paper', [option], [], []).problems).toMatchObject([{ line: 4, code: 'not-in-paper', found }]);
  });

  test.each(['snapshot 1', 'fail-flush 1', 'add-machine'])('refuses the command "%s" by name', async (command) => {
    expect((await play('paper', [], [], [command])).trouble).toMatchObject({ code: 'not-in-paper', found: command.split(' ')[0] });
  });

  test.each([
    ['etcd', '1: 1; leader', 'leader-needs-paper'],
    ['paper', '1: 1; leader; down', 'unexpected'],
    ['paper', '1: 1; nextIndex 1', 'expected'],
    ['paper', '1: 1; leader; nextIndex 3', 'bad-number'],
    ['paper', '1: 1; leader; matchIndex 1=1', 'expected'],
    ['raft', '1: 1', 'expected'],
  ])('with algorithm %s, the row "%s" is an error', (algorithm, row, code) => {
    expect(read(algorithm, [], [row, '2: 1'], []).problems).toMatchObject([{ code }]);
  });

  test('"algorithm: etcd" is the default cluster', () => {
    expect(read('etcd', [], [], []).file.cluster).toEqual(readScenarioFile('scenario: test').file.cluster);
  });
});
