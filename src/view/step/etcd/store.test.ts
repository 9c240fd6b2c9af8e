import { expect, test } from 'vitest';
import { EN } from '#view/text';
import { presetRun } from '../presets.testkit.ts';
import { stepAt } from '../step.ts';

test.each([
  [
    'etcd-watch',
    [
      /creates revision 2\.$/,
      /^The watch replays revisions 4 to 6\.$/,
      /^The watch receives revision 7\.$/,
      /compacts the revisions before 6\.$/,
    ],
  ],
  ['etcd-lease', [/^The lease of worker expires/, /revokes a lease and deletes worker\.$/, /responds: worker · alive\.$/]],
  ['etcd-full-disk', [/raises the alarm NOSPACE\.$/, /disarms the alarm NOSPACE\.$/]],
])('the events of the store in %s are key events with their own headlines', (id, sentences) => {
  const { run } = presetRun(id);
  const headlines = run
    .keyEvents()
    .frames()
    .map((step) => stepAt({ ...run, scenes: [] }, step).sentences(EN).headline.text);
  expect(headlines).toEqual(expect.arrayContaining(sentences.map((sentence) => expect.stringMatching(sentence))));
});

test('the expiry of a lease is at most three presses after the scene before it', () => {
  const { run, stops } = presetRun('etcd-lease');
  expect(
    stops
      .filter((stop) => stop > 407)
      .slice(0, 3)
      .map((stop) => stepAt(run, stop).kind),
  ).toContain('expiry');
});
