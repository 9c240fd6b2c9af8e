/** Compares the narration and the marks with stored transcripts. After an intended change, run this file with `-u` and read the diff. */
import { expect, test } from 'vitest';
import { CHAPTERS, PRESETS } from '#scenario';
import { majorityOf } from '../frame/majority.ts';
import { headline, keyStepText, subjectOf } from '../story/index.ts';
import { EN } from '../text/en.ts';
import { presetRun } from './presets.testkit.ts';

const SCENARIOS = [
  ...['calm-election', 'split-vote', 'disruptive-returner-prevote', 'leadership-transfer', 'log-replication', 'minority-partition'],
  ...['paper-figure-7', 'paper-figure-8', 'paper-figure-13', 'deaf-leader', 'joint-consensus', 'figure-11', 'learner'],
  ...['follower-far-behind', 'read-index', 'lease-drift', 'exactly-once', 'lucky-crash', 'etcd-put', 'region-split', 'twenty-five'],
  'double-vote',
];

/** A large cluster repeats itself, so its transcript ends early. */
const MAX_LINES = 300;

function transcriptOf(id) {
  const { run, scenes, last, setup } = presetRun(id);
  const lines = [];
  for (let step = scenes[0].frame; step !== undefined && step <= last && lines.length < MAX_LINES; step = run.keyEvents().stopAfter(step)) {
    const { headline, reason } = keyStepText(run, step, EN);
    const { node, index } = subjectOf(run, step);
    const tallies = run.frame(step).nodes.flatMap((each) => {
      const majority = majorityOf(run.frame(step), run.frame(step - 1), each, setup.brokenRules);
      return majority ? `${majority.of} at node ${each.id}: ${majority.halves.map(({ have }) => have).join(' + ')}` : [];
    });
    const marks = [node && `node ${node}`, index && `entry ${index}`, ...tallies].filter(Boolean);
    lines.push(`${step} ${headline}`, ...(reason ? [`    ${reason}`] : []), ...marks.map((mark) => `    * ${mark}`));
  }
  const moments = run.moments().filter(({ frame }) => frame <= last);
  const playback = moments.map((moment) => `${moment.frame} ${headline(EN, moment, run.frame, moment.frame)}`);
  return `${[...lines, '', 'Playback', ...playback].join('\n')}\n`;
}

test.each(SCENARIOS)('%s has its stored transcript', async (id) => {
  await expect(transcriptOf(id)).toMatchFileSnapshot(`transcripts/${id}.txt`);
});

test('the transcripts cover every chapter', () => {
  expect(new Set(PRESETS.filter(({ id }) => SCENARIOS.includes(id)).map(({ chapter }) => chapter))).toEqual(new Set(CHAPTERS));
});
