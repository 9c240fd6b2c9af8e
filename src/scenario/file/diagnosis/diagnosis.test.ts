import { expect, test } from 'vitest';
import { failedExpectationText, fileTroubleText, fileWarningText } from '#view/export';
import { EN } from '#view/text';
import { runSteps } from '../steps.testkit.ts';

test.each([
  ['crash 3; put x = 2 at old; expect value x = 1 on all within 1s', 'x is 2 on nodes 1 and 2; node 3 is down.'],
  ['put x = 1 at old; expect value x = 1 on f', '“expect value x = 1 on f within 1s”'],
  ['expect leader f', 'node 1 is a leader in term 1; “f” is node 2.'],
  ['crash old; expect established', 'there is no leader; node 1 is down.'],
  ['isolate old; expect no leader within 1s', 'checkQuorum'],
  ['expect node 2 is candidate', 'node 2 is a follower in term 1.'],
  ['expect term 2', 'the term is 1 on nodes 1, 2 and 3.'],
  ['expect committed 2', 'the commit index is 1 on'],
  ['expect applied 2', 'the applied index is 1 on'],
  ['put x = 1 at old; expect agreed', 'the last log index is 2 on node 1;'],
  ['get x at f; expect answered', 'request 1 at node 2 has no response'],
  ['expect printed "OK"', 'nothing has been printed'],
  ['expect violation', 'no property has been violated'],
  ['expect electable 1', 'Nodes 1, 2 and 3 can win'],
  ['expect nodes[2].role == "leader" or count("down") > 0', 'nodes[2].role is "follower"; count("down") is 0.'],
  ['add-machine; put x = 1 at old; expect value x = 1 on 4 within 1s', '“conf-change at leader add 4”'],
])('"%s" fails with "%s"', (steps, found) => {
  const [failure] = runSteps(steps, 3).expectations;
  expect(failedExpectationText(EN, failure)).toContain(found);
  expect(failure.actual?.zh).toMatch(/\p{Script=Han}/u);
});

test.each([
  ['when term 5 within 1s: wait', 'the term is 1 on nodes 1, 2 and 3.'],
  ['manual on; when no leader: wait', 'node 1 is a leader in term 1. In manual mode'],
  ['crash leader; put x = 1 at leader', '“when established: put x = 1 at leader”'],
  ['crash leader; restart leader', '“let chosen = leader”'],
  ['crash old; drop RequestVote f -> 3', '“when inflight(f, 3, "RequestVote") > 0: drop RequestVote f -> 3”'],
  ['wait 30ms; drop RequestVote f -> 3', 'put this step after the write or the fault that causes the RequestVote'],
  ['wait 30ms; drop AppendEntries old -> f', '“filter old -> f drop AppendEntries”'],
  [
    'delay AppendEntries old -> f by 100ms',
    'the AppendEntries. To affect all later messages instead of one, write “link old -> f latency 100ms”.',
  ],
  ['past 500s: crash 1', 'This step cannot wait for 500s'],
  ['at 1ms: crash 1', '“after 1ms: crash 1”'],
])('"%s" stops with "%s"', (steps, found) => {
  expect(fileTroubleText(EN, runSteps(steps, 3).trouble ?? expect.unreachable())).toContain(found);
});

test.each([
  'when nodes[2].vote == 3: wait',
  'wait 5ms; when term 5 within 1s: wait',
  'manual on; timeout f; when term 5: wait',
  'crash 1; crash 2; crash 3; when leader: wait',
])('the failed wait in "%s" is dated by the state that it describes', (steps) => {
  const { trouble, frames } = runSteps(steps, 3);
  const [, amount, unit] = /^At ([\d.]+)(us|ms|s),/.exec(trouble.actual.en);
  const micros = Math.round(Number(amount) * { us: 1, ms: 1e3, s: 1e6 }[unit]);
  // A time limit can end between two events.
  expect(micros - frames[trouble.frame].time).toBeGreaterThanOrEqual(0);
  expect(micros - frames[trouble.frame].time).toBeLessThanOrEqual(trouble.code === 'timed-out' ? 50_000 : 0);
});

test.each([
  ['let g = follower', '“f” and “g” are both node 2'],
  ['partition old follower follower | rest', 'both node 2'],
  ['partition old', '“partition old | rest”'],
  ['isolate follower; isolate follower', 'already isolated'],
  ['crash old; expect no leader within 1s', '“expect no leader for 1s”'],
  ['put x = 1 at old; expect value x = nothing on all', '“expect value x = nothing on all for 1s”'],
  ['expect term 1 for 1s', '“expect term == 1 for 1s”'],
  ['put x = 1 at old; expect committed 1 within 1s', '“expect value x = 1 on leader within 1s”'],
  ['isolate old; when established: let new = leader', '“when established not old: let new = leader”'],
  ['timeout f', '“campaign f”'],
  ['crash old; when established: put x = 1 at leader; drop AppendEntries', 'does not carry the write'],
  ['put x = 1 at old; drop AppendEntries reply f -> old', '“filter f -> old drop AppendEntries reply”'],
])('"%s" warns with "%s"', (steps, found) => {
  expect(runSteps(steps).warnings.map((warning) => fileWarningText(EN, warning))).toEqual([expect.stringContaining(found)]);
});

test.each([
  'partition 1 2 3 | 3 4 5',
  'partition old | rest',
  'crash follower; crash follower',
  'let g = follower(2); let same = f',
  'expect safe for 1s; expect leader within 1s',
  'put x = 1 at old; drop AppendEntries',
])('"%s" has no warning', (steps) => {
  expect(runSteps(steps).warnings).toEqual([]);
});

test('a word that begins with "follower" still means the first follower', () => {
  expect(runSteps('let follower2 = 4; crash follower2').scenario).toEqual(runSteps('crash 2').scenario);
});

const PRE_VOTE = ['preVote: on'];

test.each([
  [3, 'cut old <-> f; expect node old is leader for 3s'],
  [5, 'cut old -> f; expect leader old for 3s'],
  [3, 'cut old <-> f; expect established old for 3s'],
  [3, 'cut old <-> f; expect leader == old for 3s'],
  [3, 'cut old <-> f; wait 1s; expect node old is leader'],
])('with %i voters and PreVote alone, "%s" is told to add CheckQuorum', (voters, steps) => {
  const [failure] = runSteps(steps, voters, PRE_VOTE).expectations;
  expect(failedExpectationText(EN, failure)).toMatch(/did not protect node 1: its followers granted node 2 .*“checkQuorum: on”/);
  expect(failure.hint.zh).toMatch(/没能保护节点 1.*“checkQuorum: on”/);
});

test('the advice about CheckQuorum makes the expectation hold', () => {
  const { expectations } = runSteps('cut old <-> f; expect node old is leader for 3s', 3, [...PRE_VOTE, 'checkQuorum: on']);
  expect(expectations).toMatchObject([{ ok: true }]);
});

test.each([
  ['cut old <-> f; expect leader old for 3s', []],
  ['isolate old; expect leader old for 3s', PRE_VOTE],
  ['crash old; wait 1s; expect node old is leader', PRE_VOTE],
  ['transfer-leader old to f; expect leader old for 3s', PRE_VOTE],
  ['cut old <-> f; expect leader f', PRE_VOTE],
  ['cut old <-> f; when leader f: crash f; expect leader f', PRE_VOTE],
])('"%s" with the options %j is not told to add CheckQuorum, which would not help', (steps, options) => {
  const [failure] = runSteps(steps, 3, options).expectations;
  expect(failure.ok).toBe(false);
  expect(failedExpectationText(EN, failure)).not.toContain('checkQuorum');
});

test.each([
  ['manual on; timeout f; crash 3; restart 3; deliver RequestVote f -> 3', 'RequestVote from node 2 to node 3'],
  ['crash 3; manual on; timeout f; restart 3; deliver RequestVote f -> 3', 'RequestVote from node 2 to node 3'],
  ['put x = 1 at old; crash 3; wait 100ms; drop AppendEntries old -> 3', 'AppendEntries from node 1 to node 3'],
  ['manual on; timeout f; crash 1; crash 3; deliver RequestVote', 'RequestVote from node 2 to node 3'],
])('"%s" is told that a crash has lost its message, and gets no other help', (steps, message) => {
  const { hint } = runSteps(steps, 3).trouble;
  expect(hint.en).toBe(
    `The last ${message} was lost, because node 3 had crashed. A lost message does not come back when its receiver restarts.`,
  );
  expect(hint.zh).toContain('已丢失，因为节点 3 当时已宕机');
});

test('a message to a node that has stopped itself is not blamed on a crash', () => {
  const { hint } = runSteps('fail-flush 3; put x = 1 at old; wait 100ms; manual on; timeout f; deliver RequestVote f -> 3', 3).trouble;
  expect(hint.en).toContain('because node 3 was not running');
});

test.each([
  ['on another link', 'manual on; timeout f; crash 3; deliver RequestVote f -> 1; deliver RequestVote f -> 1'],
  [
    'before a later one arrived',
    'manual on; timeout f; crash 3; restart 3; timeout f; deliver RequestVote f -> 3; deliver RequestVote f -> 3',
  ],
])('a message that a crash has lost %s is not blamed', (_, steps) => {
  expect(runSteps(steps, 3).trouble).toMatchObject({ code: 'no-message' });
  expect(runSteps(steps, 3).trouble.hint).toBeUndefined();
});
