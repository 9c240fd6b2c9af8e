/** Advice keeps the author's meaning, and shows both meanings of a line that has two. */
import { describe, expect, test } from 'vitest';
import { fileWith, runSteps } from '../file/steps.testkit.ts';
import { readWithAdvice } from './read-with-advice.ts';

function adviceFor(steps: string, voters?: number) {
  const read = readWithAdvice(fileWith(steps, voters));
  return (read.ok ? undefined : read.problems[0].advice) ?? expect.unreachable();
}

/** Replaces the faulty line with the lines of its advice, and returns whether each expectation holds. */
function resultsAfterAdvice(before: string, faulty: string, after: string): readonly boolean[] {
  const steps = (line: string): string => [before, line, after].filter(Boolean).join('; ');
  const { trouble, expectations } = runSteps(steps(adviceFor(steps(faulty), 3).lines.join('; ')), 3);
  expect(trouble).toBeUndefined();
  return expectations.map(({ ok }) => ok);
}

test.each([
  ['delay leader -> f by 100ms', 'link leader -> f latency 100ms', 'delay AppendEntries leader -> f by 100ms'],
  ['delay heartbeats to f by 80ms', 'link leader -> f latency 80ms', 'delay Heartbeat leader -> f by 80ms'],
  ['delay the next message from old to f by 9ms', 'delay AppendEntries old -> f by 9ms', 'link old -> f latency 9ms'],
  ['drop 1 -> 2', 'cut 1 -> 2', 'drop AppendEntries 1 -> 2'],
  ['drop messages to 3', 'cut 1 -> 3; cut 2 -> 3', 'drop AppendEntries leader -> 3'],
  ['drop heartbeats to f', 'filter leader -> f drop Heartbeat', 'drop Heartbeat leader -> f'],
  ['drop AppendEntries to f', 'drop AppendEntries leader -> f', 'filter leader -> f drop AppendEntries'],
  ['hold messages from old to f', 'link old -> f hold on', 'hold AppendEntries old -> f'],
  ['duplicate messages from old to f', 'link old -> f duplicate 1000', 'duplicate AppendEntries old -> f'],
  ['drop all', 'manual on; drop-all; manual off', 'partition 1 | 2 | 3'],
  ['slow leader', 'link leader <-> follower latency 50ms; link leader <-> follower(2) latency 50ms', 'flush-latency leader 50ms'],
  ['stop 2', 'crash 2', 'pause 2'],
  ['stop 2 for 1s', 'crash 2; after 1s: restart 2', 'pause 2; after 1s: resume 2'],
  ['when leader: stop 2', 'when leader: crash 2', 'when leader: pause 2'],
  ['crash 2 nodes', 'crash 1; crash 2', 'crash follower(2); crash follower'],
  ['elect 2', 'campaign 2', 'transfer-leader leader to 2'],
  ['make 2 leader', 'transfer-leader leader to 2', 'campaign 2'],
  ['isolate 1 and 2', 'partition 1 2 | rest', 'isolate 1; isolate 2'],
  ['partition 1 from 2', 'cut 1 <-> 2', 'partition 1 | 2'],
  ['crash 1 and restart 1 after 2s', 'crash 1; after 2s: restart 1', 'after 2s: crash 1; restart 1'],
  ['expect term 1 on 2', 'expect nodes[2].term == 1', 'expect nodes[2].term >= 1'],
  ['expect consistent within 1s', 'expect agreed within 1s', 'expect safe within 1s'],
  ['put x = 1 at old; expect write succeeds', 'expect answered 1', 'expect value x = 1 on old'],
])('"%s" means "%s" or "%s"', (steps, first, second) => {
  const { lines, otherLines, text } = adviceFor(steps, 3);
  expect([lines, otherLines]).toEqual([first.split('; '), second.split('; ')]);
  expect(text.en).toMatch(/^Did you mean .+\? [A-Z][^?]+\. Or did you mean .+\? [A-Z].+\.$/);
  for (const line of [...lines, ...otherLines]) expect(text.zh).toContain(line);
});

test.each([
  ['crash 2; restore 2', 'restart 2'],
  ['pause f; recover f', 'resume f'],
  ['isolate old; bring back old', 'heal'],
  ['heartbeat', 'manual on; timeout leader; manual off'],
  ['write 2 values', 'put x = 1 at leader; put x = 2 at leader'],
  ['term = 2', 'expect term == 2'],
  ['put timeout = 5', 'put timeout = 5 at leader'],
  ['partition 1 from 2 3', 'partition 1 | 2 3'],
  ['unless leader and committed 2 within 1s: crash 1', 'unless leader and commit >= 2 within 1s: crash 1'],
  ['expect 1 and 2 are followers for 1s', 'expect nodes[1].role == "follower" and nodes[2].role == "follower" for 1s'],
  ['expect term = 1 on all', 'expect nodes[1].term == 1 and nodes[2].term == 1 and nodes[3].term == 1'],
  ['when InstallSnapshot leader -> f is sent: wait', 'when inflight(leader, f, "InstallSnapshot") > 0: wait'],
  ['when sent RequestVote: wait', 'when inflight(0, 0, "RequestVote") > 0: wait'],
  ['when a heartbeat is sent to 2: wait', 'when inflight(0, 2, "Heartbeat") > 0: wait'],
  ['expect x = 1 on any node', 'expect value x = 1 on leader'],
  ['expect x is not on any node', 'expect value x = nothing on all'],
  ['expect x = 1 on all followers', 'expect value x = 1 on follower; expect value x = 1 on follower(2)'],
])('"%s" means only "%s"', (steps, meant) => {
  const { lines, otherLines, isExample } = adviceFor(steps, 3);
  expect({ lines, otherLines, isExample }).toEqual({ lines: meant.split('; '), otherLines: undefined, isExample: false });
});

test.each([
  ['pause old for 2s', 'pause old; after 2s: resume old'],
  [
    'crash two followers for 1s',
    'let chosen = follower(2); let chosen2 = follower; crash chosen; crash chosen2; after 1s: restart chosen; restart chosen2',
  ],
  ['let chosen = f; crash leader for 1s', 'let chosen2 = leader; crash chosen2; after 1s: restart chosen2'],
  ['isolate old for 2s', 'isolate old; after 2s: heal'],
  ['partition 1 2 | rest for 2s', 'partition 1 2 | rest; after 2s: heal'],
  ['cut 1 -> 2 for 1s', 'cut 1 -> 2; after 1s: heal 1 -> 2'],
  ['drop heartbeats from old to f for 1s', 'filter old -> f drop Heartbeat; after 1s: heal'],
])('"%s" says where the steps during the fault go', (steps, meant) => {
  const { lines, text } = adviceFor(steps);
  expect(lines).toEqual(meant.split('; '));
  expect(text.en).toContain('Steps that should happen during the fault go before the line with “after”');
});

test.each([
  ['set latency 50ms', 'A step cannot change a setting.'],
  ['seed = 3', 'A step cannot change a setting.'],
  ['expect term unchanged', 'also holds for every higher number'],
  ['if leader: crash leader', '“when” waits until its condition holds'],
  ['expect x = 1 on 1 and 2 for 1s', 'do not check the conditions at the same time'],
  ['expect x = 1 on all other nodes', 'even an isolated one'],
  ['drop the vote from 2 to 1', 'The vote itself is a “RequestVote reply”.'],
  ['loss 30%', 'To change every link'],
  ['link all loss 300', 'To change every link'],
  ['get x at 1; expect read returns 2', 'expect answered 2 within 1s'],
  ['wipe the disk of 2', 'can never restart'],
])('the advice for "%s" says "%s"', (steps, caveat) => {
  expect(adviceFor(steps).text.en).toContain(caveat);
});

describe('once its advice is followed', () => {
  test('a delayed link stays slow for every write', () => {
    const write = (value) => `put x = ${value} at old; expect value x = nothing on f for 1ms; expect value x = ${value} on f within 80ms`;
    const results = resultsAfterAdvice('', 'delay leader -> f by 100ms', `${write(1)}; wait 1s; delete x at old; wait 1s; ${write(2)}`);
    expect(results).toEqual([true, false, true, false]);
  });

  test('an exact term on all nodes fails in a later term', () => {
    expect(resultsAfterAdvice('', 'expect term = 1 on all', '')).toEqual([true]);
    expect(resultsAfterAdvice('campaign f; wait 1s', 'expect term = 1 on all', '')).toEqual([false]);
  });

  test('"all" leaves out a crashed node', () => {
    expect(resultsAfterAdvice('crash old; when established: wait; wait 100ms', 'expect term > 1 on all', '')).toEqual([true]);
  });
});

test('a comparison on all nodes that is too long for one expression gets a step for each node', () => {
  expect(adviceFor('expect term = 1 on all', 12).lines).toHaveLength(12);
});
