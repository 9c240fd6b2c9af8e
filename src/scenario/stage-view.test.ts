import { expect, test } from 'vitest';
import { bookmarksOf } from './bookmark-text.ts';
import { printScenarioFile } from './file/print.ts';
import { readScenarioFile } from './file/read.ts';
import { runScenarioFile } from './file/run.ts';
import { encodeLink } from './link/codec.ts';
import { decodeLink } from './link/decode-link.ts';
import { presetScenario, presetStart } from './presets/library.ts';

function play(text) {
  const read = readScenarioFile(text);
  return runScenarioFile(read.ok ? read.file : expect.unreachable(JSON.stringify(read.problems)));
}

function problemsOf(text) {
  const read = readScenarioFile(text);
  return read.ok ? [] : read.problems.map(({ line, code }) => [line, code]);
}

const FILE = `scenario: Views
view: logs
steps:
  when leader: let old = leader
  beat "First"
  view inside old
  past 10ms: beat "Second": A note.
  past 10ms: beat "Third"
  view logs 1
  past 10ms: beat "Fourth"
`;

test('the head sets the view of the first scenes, and a view step the view of those that follow', () => {
  const { beats, frames } = play(FILE);
  const leader = frames.at(-1)?.nodes.find(({ state }) => state === 'StateLeader')?.id;
  expect(beats.map(({ view }) => view)).toEqual([
    { name: 'logs' },
    { name: 'inside', target: leader },
    { name: 'inside', target: leader },
    { name: 'logs', target: 1 },
  ]);
});

test('views do not change the run', () => {
  expect(play(FILE).frames.at(-1)?.hash).toBe(play(FILE.replace(/^ *view.*\n/gm, '')).frames.at(-1)?.hash);
});

test.each([
  ['an unknown view', 'view: ring', [[2, 'expected']]],
  ['a view that the cluster lacks', 'view: etcd', [[2, 'no-such-view']]],
  ['a view that the cluster lacks, in a step', 'steps:\n  view regions\n  beat "A"', [[3, 'no-such-view']]],
  ['a target that the view does not take', 'view: cluster 2', [[2, 'unexpected']]],
  ['a view after the last scene', 'steps:\n  beat "A"\n  view logs', [[4, 'unused-view']]],
  ['two views for one scene', 'steps:\n  view logs\n  view cluster\n  beat "A"', [[3, 'unused-view']]],
])('%s is an error', (_what, lines, problems) => {
  expect(problemsOf(`scenario: X\n${lines}\n`)).toEqual(problems);
});

test('looking into a node that does not exist stops the run', () => {
  expect(play('scenario: X\nsteps:\n  view inside 9\n  beat "A"\n').trouble).toMatchObject({ line: 3, code: 'no-machine' });
});

test('the views of scenes survive a link and a printed file', async () => {
  const { scenario, beats } = play(FILE);
  const content = { scenario, step: 3, view: { name: 'space-time' }, bookmarks: bookmarksOf(beats) };
  expect(decodeLink(await encodeLink(content, presetScenario), presetScenario)).toEqual({ ok: true, value: content });
  expect(play(printScenarioFile({ scenario, bookmarks: content.bookmarks })).beats).toEqual(beats);
});

test('a link with a chosen view and packed scenes opens as it was written', () => {
  expect(decodeLink('#leader-crash?step=30&view=inside:3&beats=i442NtBRclTSUVLSUcrJTy-2MlLSMYqNBQA', presetScenario)).toMatchObject({
    value: {
      step: 30,
      view: { name: 'inside', target: 3 },
      bookmarks: [{ frame: 30, name: 'A', view: { name: 'logs', target: 2 }, region: 2 }],
    },
  });
});

test.each(['ring', 'etcd', 'logs:0', 'cluster:2'])('a link with view=%s opens, and reports that the view was left out', (view) => {
  const link = decodeLink(`#leader-crash?view=${view}`, presetScenario);
  expect(link.ok && [link.value.view, link.value.leftOut]).toEqual([undefined, true]);
});

test('a preset opens at its first scene, unless commands were added to it', () => {
  const scenario = presetScenario('figure-7', undefined);
  expect(presetStart(scenario)).toBeGreaterThan(100);
  expect(presetStart({ ...scenario, acts: scenario.acts.slice(1) })).toBeUndefined();
});

test('a figure of the paper needs the paper’s algorithm', () => {
  const file = 'scenario: Roles\nview: figure-4\n';
  expect([file, `${file}cluster:\n  algorithm: paper\n`].map(problemsOf)).toEqual([[[2, 'no-such-view']], []]);
});
