/** Compares the narration and the marks with stored transcripts. After an intended change, run this file with `-u` and read the diff. */

import { expect, test } from 'vitest';
import { CHAPTERS, PRESETS } from '#scenario';
import { EN } from '../text/en.ts';
import { linesOf, momentHeadline, stepAt } from './index.ts';
import { markLine } from './mark-line.testkit.ts';
import { presetRun } from './presets.testkit.ts';

const SCENARIOS = [
  ...['calm-election', 'split-vote', 'disruptive-returner-prevote', 'leadership-transfer', 'log-replication', 'minority-partition'],
  ...['paper-figure-7', 'paper-figure-8', 'paper-figure-13', 'deaf-leader', 'joint-consensus', 'figure-11', 'learner'],
  ...['follower-far-behind', 'read-index', 'lease-drift', 'exactly-once', 'lucky-crash', 'etcd-put', 'region-split', 'twenty-five'],
  'double-vote',
  'flow-control',
  'inside-election',
  'raftexample',
  'inside-raftexample',
];

const isLasting = ({ isTransient }) => !isTransient;

/** Lists each stop with the marks that appear (+) and the lasting ones that go (-). */
function transcriptOf(id) {
  const { run, runAt, stops, last } = presetRun(id);
  let was = [];
  const lines = stops.flatMap((number) => {
    const { sentences, marks } = stepAt(runAt(number), number);
    const [headline, ...others] = linesOf(sentences(EN));
    const is = marks.map(markLine);
    const changes = [
      ...is.filter((mark) => !was.includes(mark)).map((mark) => `+ ${mark}`),
      ...was.filter((mark) => !is.includes(mark)).map((mark) => `- ${mark.replace(/(?<= {2}<\w+) .*/, '>')}`),
    ];
    was = marks.filter(isLasting).map(markLine);
    return [`${number} ${headline}`, ...[...others, ...changes].map((line) => `    ${line}`)];
  });
  const moments = run.moments().filter(({ frame }) => frame <= last);
  const playback = moments.map((moment) => `${moment.frame} ${momentHeadline(run, moment, EN)}`);
  return `${[...lines, '', 'Playback', ...playback].join('\n')}\n`;
}

test.each(SCENARIOS)('%s has its stored transcript', async (id) => {
  await expect(transcriptOf(id)).toMatchFileSnapshot(`transcripts/${id}.txt`);
});

test('the transcripts cover every chapter', () => {
  expect(new Set(PRESETS.filter(({ id }) => SCENARIOS.includes(id)).map(({ chapter }) => chapter))).toEqual(new Set(CHAPTERS));
});
