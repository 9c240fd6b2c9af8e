/** Situations in which the page once said what was not so: each is played again, and asked again. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readScenarioFile, runScenarioFile } from '#scenario';
import type { Frame } from '#sim';
import { narrate } from '#testkit/view/step/clauses';
import { loneStep } from '#testkit/view/step/stories';
import { fileProblemText, fileTroubleText } from '#view/export';
import { EN } from '#view/text';
import { textView } from '#view/text-view';
import { type Question, questionsFor, questionText, whyNot } from '#view/why';

const FOLDER = import.meta.dirname;

function read(name: string) {
  return readScenarioFile(readFileSync(join(FOLDER, `${name}.raft`), 'utf8'));
}

function played(name: string) {
  const found = read(name);
  if (!found.ok) throw new Error(found.problems.map((problem) => fileProblemText(EN, problem)).join(' '));
  const run = runScenarioFile(found.file);
  expect(run.trouble).toBeUndefined();
  expect(run.expectations.filter(({ ok }) => !ok)).toEqual([]);
  return run;
}

/** What the story's second line says of that step. */
function told(name: string, step: number): string {
  const { frames } = played(name);
  const { what, because, so } = narrate(frames[step] as Frame, frames[step - 1], EN);
  return [what, because, so].join(' ');
}

/** The answer to a question that the page offers at that step, with the conditions that fail. */
function answered(name: string, step: number, question: string): string {
  const { frames, scenario } = played(name);
  const frame = frames[step] as Frame;
  const offered: readonly Question[] = [
    ...questionsFor(frame, null),
    ...frame.calls.map(({ call }): Question => ({ type: 'not-served', call })),
    { type: 'not-voting', node: 2, candidate: 1 },
  ];
  const asked = offered.find((each) => questionText(EN, frame, each) === question);
  if (asked === undefined) throw new Error(`There is no such question: ${question}`);
  const frameAt = (number: number) => frames[number] as Frame;
  const { answer, checkGroups } = whyNot(asked, { frame, frameAt, setup: scenario.cluster, text: EN });
  return [answer, ...checkGroups.flatMap(({ checks }) => checks.filter(({ holds }) => !holds).map(({ detail }) => detail))].join(' ');
}

describe('what is said of an event', () => {
  test.each([
    ['cut-off-leader', 61, 'The heartbeats do not reach nodes 2 and 3.', /CheckQuorum|majority/],
    ['three-to-four', 29, 'A majority has entry 2 (nodes 1 and 3)', /broken/],
    ['one-to-two', 8, 'A majority has entry 2 (node 1)', /broken/],
    ['leader-removes-itself', 18, 'Node 1 is no longer a member, so it steps down as leader.', /learns/],
    ['which-snapshot', 133, 'Node 4 has persisted its snapshot up to entry 7.', /entry 6/],
    ['leader-leaves-with-asynchronous-writes', 32, 'Node 1 is no longer a member, so it steps down as leader.', /learns/],
    ['member-learns-that-it-is-one', 15, 'Node 2 is now a voter.', /learns/],
    ['the-chosen-one-is-demoted', 28, 'The leadership transfer to node 3 is aborted, because node 3 is no longer a voter.', /learns/],
    ['applies-before-it-can', 37, 'It learns that a=1 is committed, and will apply it.', /and applies/],
    ['one-machine', 0, '1 node, not started yet.', /1 nodes/],
    ['one-machine', 3, 'Its own vote is a majority.', /1 votes/],
    ['which-change', 22, 'Node 1 is asked to promote node 4 to voter and remove node 2.', /membership\./],
    ['refused-vote-and-the-timer', 31, 'Its election timer is reset.', /grants/],
  ])('%s, step %i', (name, step, right, wrong) => {
    const said = told(name, step);
    expect(said).toContain(right);
    expect(said).not.toMatch(wrong);
  });
});

describe('why something does not happen', () => {
  const write = (what: string) => `Why is there no response to ${what}?`;
  test.each([
    [
      'answers-do-not-arrive',
      61,
      write('put a = 2'),
      'Nodes 2 and 3 have persisted the entry, but their acknowledgements have not reached the leader.',
    ],
    ['read-while-leadership-moves', 136, write('get a'), 'the client has to retry'],
    [
      'joint-and-the-new-are-cut-off',
      80,
      write('put a = 1'),
      'no node of the new configuration (0 of 2 needed) and nodes 1, 2 and 3 of the old one',
    ],
    [
      'votes-slower-than-elections',
      60,
      'Why is node 1 not the leader?',
      'Node 1 has granted its vote, which counts only once it is persisted',
    ],
    [
      'committed-and-never-answered',
      83,
      write('put a = 1'),
      'the client has to retry the same request. It is committed on nodes 1, 2 and 3.',
    ],
    ['vote-of-a-reset-disk', 30, 'Why does node 2 not vote for node 1?', 'Node 2 did vote for node 1 in term 1.'],
    ['leaders-disk-hangs', 50, write('put x = 2'), 'It will never be committed'],
    ['member-without-a-machine', 15, write('put a = 1'), 'Node 2 is in the configuration, but has not been started.'],
  ])('%s, step %i: %s', (name, step, question, right) => {
    expect(answered(name, step, question)).toContain(right);
  });

  test('a read that got no response can be asked again; only a write may have taken effect', () => {
    const { frames } = played('read-without-an-answer');
    const call = frames.at(-1)?.calls[0];
    expect(call?.status).toBe('unknown');
    expect(EN.screen.client.unknown(true)).toMatch(/retried/);
  });

  test('one cut way is no partition, and no whole network', () => {
    const { frames, scenario } = played('one-way-cut');
    const frame = frames[47] as Frame;
    const view = textView({
      frame,
      step: loneStep(frame, frames[46], scenario.cluster),
      upcoming: undefined,
      now: frame.time,
      setup: scenario.cluster,
      text: EN,
    });
    expect(view.find(({ name }) => name === 'network')?.lines.map(({ text }) => text)).toEqual(['From node 3 to node 1: cut']);
  });
});

describe('a file with a slip of the pen does not pass', () => {
  test.each([
    ['no-such-role', 'neither a role nor a message type'],
    ['heartbeat-slower-than-election', 'electionTick must be larger than heartbeatTick (here 100 ≤ 200).'],
    ['other-words', 'Did you mean “voters”? Unknown command “kill”. Did you mean “crash”?'],
    ['within-five-seconds', 'A time with a unit is expected here, such as 200ms'],
  ])('%s', (name, right) => {
    const found = read(name);
    expect(found.ok ? '' : found.problems.map((problem) => fileProblemText(EN, problem)).join(' ')).toContain(right);
  });

  test('a leader is somebody, beside another condition', () => expect(read('leader-and-term').ok).toBe(true));

  test('a machine that does not exist', () => {
    const found = read('no-such-machine');
    const { trouble } = found.ok ? runScenarioFile(found.file) : expect.unreachable();
    expect(trouble?.line).toBe(6);
    expect(trouble && fileTroubleText(EN, trouble)).toBe(
      'Node 7 does not exist at this moment. The nodes are numbered from 1 to 3. For more, raise “voters” or write “add-machine” first.',
    );
  });

  test('time goes by where nothing happens', () => {
    expect(
      played('power-failure')
        .frames.at(-1)
        ?.nodes.every(({ health }) => health === 'up'),
    ).toBe(true);
  });
});
