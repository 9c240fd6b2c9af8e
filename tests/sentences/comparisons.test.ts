/** Small comparisons, each with the one sentence or verdict that it is about. */
import { expect, test } from 'vitest';
import { PRESETS, readScenarioFile, readVersus, runScenarioFile } from '#scenario';
import { firstDifference, lastIndexOf } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { compareOutcomes, secondRunNotes } from '#view/compare';
import { EN } from '#view/text';
import { playComparison } from '../../src/cli/compared-runs.ts';
import { problemsOfComparison, tellBothRuns, untrueComparison } from './verify.testkit.ts';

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
  const { cells } = await compare(fileOf(THREE, steps), 'without 1');
  expect([...cells('get x (earlier)'), ...cells('get x (later)')]).toEqual([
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

const contrastOf = ({ contrast }) => contrast?.sentences.map(({ text }) => text);
const FIVE = ['voters: 5', 'firstTimeouts: 155 295 295 295 295'];
const WRITE = 'put x = 1 at 1';

test.each([
  [THREE, 'partition 3 | rest', 'voters 5', 'also has nodes 4 and 5'],
  [THREE, 'partition 1 2', 'voters 4', 'also has node 4'],
  [THREE, 'topology 1 -> 3 2 -> 3 3 -> 1 3 -> 2', 'voters 5', 'also has nodes 4 and 5'],
  [FIVE, 'partition 3 | rest', 'voters 3', 'lacks nodes 4 and 5'],
  [FIVE, 'topology 1 -> 3 2 -> 3 4 -> 3 5 -> 3', 'voters 4', 'lacks node 5'],
])('in %j, “%s” cuts off only node 3 with %s too', async (cluster, fault, change, note) => {
  const { played, remark } = await compare(fileOf(cluster, [`at 400ms: ${fault}`, WRITE]), change);
  const { nodes, links } = played.runs[1].frame(played.frames[1]);
  expect(links.filter(({ cut, to }) => cut && to === 3)).toHaveLength(nodes.length - 1);
  expect(links.filter(({ from, to }) => from !== 3 && to !== 3)).toEqual([]);
  expect(nodes[0].pairs.get('x')).toBe('1');
  expect(secondRunNotes(EN, played.transfer)[0]).toBe(`The largest side of the partition ${note}.`);
  expect(remark?.type).not.toBe('inconclusive');
});

test.each([
  [['voters: 4'], ['partition 1 2 | 3 4'], 'voters 5', 'has equal sides, so there is no largest side for node 5 to join'],
  [THREE, ['cut 1 <-> 2', 'cut 1 <-> 3'], 'voters 5', '1 ⇄ 3”, the two sides are still connected through nodes 4 and 5'],
  [THREE, ['add-machine', 'conf-change at 1 add 4'], 'voters 5', 'concerns node 4'],
  [[...THREE, 'learners: 1'], ['crash 4'], 'voters 5', 'concerns node 4'],
  [FIVE, ['transfer-leader 1 to 5'], 'voters 3', 'concerns node 5'],
  [FIVE, ['partition 1 2 | 3 4 5'], 'voters 3', 'there is no such node'],
  [FIVE, ['crash 5'], 'voters 3', 'there is no such node'],
  [THREE, ['transfer-leader 1 to 2'], 'algorithm paper', 'the paper’s algorithm has no such command'],
])('in %j, the commands %j allow no conclusion about %s', async (cluster, commands, change, reason) => {
  const { contrast, remark, played } = await compare(fileOf(cluster, ['at 400ms: wait', ...commands, WRITE]), change);
  expect(contrast).toBeUndefined();
  expect(remark).toMatchObject({ type: 'inconclusive', reason: expect.stringContaining(reason) });
  const beforeCommands = played.second.firstCommands.map((frame) => frame - 1);
  expect(compareOutcomes(played, beforeCommands, EN).remark?.type).not.toBe('inconclusive');
});

test('a restart that an omitted crash makes needless does not prevent a conclusion', async () => {
  const outcome = await compare(fileOf(THREE, ['at 400ms: crash 1', 'at 900ms: restart 1']), 'without 1');
  expect(contrastOf(outcome)).toEqual([
    expect.stringMatching(/^The outage lasted 211 ms: 163 ms waiting for a timeout/),
    'There was no outage.',
  ]);
});

test('a write keeps its time although only the second run has events before it', async () => {
  const outcome = await compare(fileOf([...THREE, 'flushLatency: 100ms'], [`at 250ms: ${WRITE}`]), 'flushLatency 1ms');
  const { runs, second } = outcome.played;
  expect(runs[1].frame(second.firstCommands[1]).time).toBe(250_000);
  expect(contrastOf(outcome)[1]).toBe('x=1 is committed.');
});

test('a loss of availability is listed under liveness, and leaves safety intact', async () => {
  const { cells } = await compare(PRESETS.find(({ id }) => id === 'deaf-leader').text, 'brokenRules');
  expect(cells('Safety')).toEqual([['No violation.', 'No violation.']]);
  expect(cells('Liveness')).toEqual([['Violated: Leader keeps a quorum.', 'No violation.']]);
});

test('a stale leader is named with its term', async () => {
  const outcome = await compare(fileOf(THREE, ['when agreed: partition 1 | rest', 'after 600ms: put x = 1 at leader']), 'checkQuorum on');
  expect(contrastOf(outcome)[0]).toBe('Node 1 remained the leader of term 1.');
});

test('the loss of a majority is no detail, even without a request', async () => {
  const outcome = await compare(fileOf(THREE, ['at 400ms: crash 2', 'crash 3']), 'voters 5');
  expect(contrastOf(outcome)[0]).toMatch(/cannot commit|majority/);
});

test.each([
  ['brokenRules M01', 'No difference in this run.'],
  ['latency 6ms', 'The runs differ only in details.'],
  ['heartbeatTick 40', 'The runs differ only in details.'],
  ['without 1', 'Apart from the omitted command, the runs differ only in details.'],
])('one write versus %s gives “%s”', async (change, text) => {
  const { contrast, remark } = await compare(fileOf(THREE, [`at 400ms: ${WRITE}`]), change);
  expect([contrast, remark.text]).toEqual([undefined, text]);
});

test.each([
  ['leader-crash', 'preVote on'],
  ['minority-partition', 'voters 7'],
])('the first difference of %s versus %s is not a command that both runs share', async (preset, change) => {
  const { played } = await compare(PRESETS.find(({ id }) => id === preset).text, change);
  const { frames } = firstDifference(played.alignment, played.second.firstCommands, 75_000);
  expect(played.runs.map((run, side) => run.frame(frames[side]).event.type)).not.toEqual(['command', 'command']);
});

const givenFile = (cluster, rows, steps) =>
  `scenario: test\n${cluster.length > 0 ? `cluster:\n  ${cluster.join('\n  ')}\n` : ''}logs:\n  ${rows.join('\n  ')}\nsteps:\n  ${steps.join('\n  ')}\n`;

/** Also checks every sentence against the frames. */
async function checkedComparison(source, change) {
  expect(await problemsOfComparison(runScenarioFile(readScenarioFile(source).file, WITH_PROGRAMS), change)).toEqual([]);
  return compare(source, change);
}

test('given entries that only one run commits are no detail, and the summaries count the rejections', async () => {
  const source = givenFile(['algorithm: paper'], ['1: 1 1 4 4', '2: 1 1 2 2 3', '3: 1 1 4'], ['manual on', 'timeout 1', 'deliver-all']);
  const outcome = await checkedComparison(source, 'algorithm etcd');
  expect(contrastOf(outcome)).toEqual(['No entry is committed.', 'Entries 1 to 5 are committed.']);
  expect(outcome.cells('Repair')).toEqual([
    [
      'Nodes 2 and 3 rejected 3 AppendEntries in all, and node 2 overwrote conflicting entries.',
      'Nodes 2 and 3 rejected 2 AppendEntries in all, and node 2 overwrote conflicting entries.',
    ],
  ]);
});

test('an index that the runs commit differently is named with its terms, but another winner with the same log is a detail', async () => {
  const change = 'firstTimeouts 295 155 295';
  const rivals = givenFile(['firstTimeouts: 155 295 295'], ['1: 1 2; term 3', '2: 1 3', '3: 1; term 3'], ['at 900ms: wait']);
  expect(contrastOf(await checkedComparison(rivals, change))).toEqual([
    'The committed entry 2 is from term 2.',
    'The committed entry 2 is from term 3.',
  ]);
  expect(contrastOf(await checkedComparison(rivals.replace('2: 1 3', '2: 1 2; term 3'), change))).toBeUndefined();
});

test('a running follower that lacks a committed entry in only one run is no detail', async () => {
  const source = fileOf(THREE, ['at 400ms: filter 1 -> 3 drop MsgApp', WRITE]);
  const outcome = await checkedComparison(source, 'without 1');
  expect(contrastOf(outcome)).toEqual(['Node 3 has not caught up.', 'Node 3 has every committed entry.']);
  expect(outcome.cells('Repair')).toEqual([]);
  expect(contrastOf(await checkedComparison(source, 'without 2'))).toBeUndefined();
});

test('steady writes that stop for lack of a majority are no detail, and each further difference has a row', async () => {
  const steps = ['at 400ms: write-every 50ms', 'at 600ms: crash 2', 'crash 3', 'at 4s: restart 2', 'restart 3', 'at 5s: wait'];
  const outcome = await checkedComparison(fileOf(FIVE, steps), 'voters 3');
  const outages = ['There was no outage.', 'The outage lasted 3.5 s, nearly all of it without a majority.'];
  expect(outcome.contrast.side).toBe(1);
  expect(contrastOf(outcome)).toEqual(outages);
  expect(outcome.cells('Outage')).toEqual([outages]);
  expect(outcome.cells('Also')).toEqual([]);
});

test('the steady writes that an omitted command would have started are no detail', async () => {
  const { contrast } = await compare(fileOf(THREE, ['at 400ms: write-every 50ms', 'at 2s: wait']), 'without 1');
  expect(contrast.sentences.map(({ text }) => /^\d+(?= steady writes were acknowledged)/.exec(text)[0] > 0)).toEqual([true, false]);
});

test('a write that only one branch has committed is no detail', async () => {
  const [first, second] = [[], ['at 600ms: put y = 2 at 1']].map((more) =>
    runScenarioFile(readScenarioFile(fileOf(THREE, [`at 400ms: ${WRITE}`, ...more])).file, WITH_PROGRAMS),
  );
  const played = await playComparison(first, { type: 'branch', scenario: second.scenario });
  expect(contrastOf(compareOutcomes(played, played.frames, EN))).toEqual(['y=2 was not requested.', 'y=2 is committed.']);
});

test('steady writes are played long enough to be compared', async () => {
  const { lines } = await compare(fileOf(THREE, ['at 400ms: write-every 50ms']), 'maxInflightMsgs 1');
  const counts = lines.find(({ key }) => key === 'steady').cells.map(({ text }) => Number.parseInt(text.text, 10));
  expect(Math.min(...counts)).toBeGreaterThanOrEqual(25);
});

test('a difference that both runs had settled on before an obstacle is told, and is true there', async () => {
  const source = `seed: 82\n${fileOf(THREE, ['when agreed: isolate 3', 'after 700ms: heal', 'after 700ms: isolate 3'])}`;
  const outcome = await compare(source, 'preVote on');
  expect(outcome.remark.type).toBe('inconclusive');
  expect(contrastOf(outcome)).toEqual([
    'Node 1 stepped down when it learned of term 4 from node 3.',
    'Node 1 remained the leader of term 1.',
  ]);
  expect(untrueComparison(tellBothRuns({ ...outcome.played, frames: outcome.remark.before }))).toEqual([]);
});

test('a client that will still retry is said to wait', async () => {
  const { played } = await compare(PRESETS.find(({ id }) => id === 'retried-append').text, 'brokenRules M29');
  const steps = Array.from({ length: played.frames[0] }, (_, step) => step);
  const step = steps.find((each) => played.runs[0].frame(each).nodes[1]?.pairs.get('x') === 'a');
  expect(compareOutcomes(played, [step, step], EN).headlines[0].text).toBe('x+=a is committed, but the client is still waiting.');
});

const BEFORE_RESPONSE = [
  'when agreed: put x = 1 at 1',
  'when nodes[2].durable == nodes[1].last and nodes[3].durable == nodes[1].last: crash 1',
];

test.each([
  [BEFORE_RESPONSE, 'clientRetries 3', 'x=1 is committed and acknowledged.'],
  [[...BEFORE_RESPONSE, 'after 1s: get x at leader'], 'algorithm paper', 'x=1 was committed only together with the read of x.'],
  [['at 190ms: put x = 1 at 1'], 'latency 20ms', 'x=1 arrived before the first leader was elected.'],
])('the contrast of %j and %s is true', async (steps, change, sentence) => {
  expect(contrastOf(await checkedComparison(fileOf(THREE, steps), change))[1]).toBe(sentence);
});

test('a request that is merely under way is not called uncommitted', async () => {
  const { played } = await compare(fileOf(THREE, [`at 400ms: ${WRITE}`]), 'brokenRules M01');
  const frames = played.second.firstCommands.map((frame) => frame + 1);
  expect(compareOutcomes(played, frames, EN).headlines.map(({ text }) => text)).toEqual(Array(2).fill(expect.stringMatching(/^Node 1 /)));
});
