import { expect, test } from 'vitest';
import { PRESETS, readScenarioFile, runScenarioFile } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { extendDeadlines } from './lease-deadlines.ts';

const { text } = PRESETS.find(({ id }) => id === 'etcd-lease');

/** Returns the seconds from the setting of each deadline to the deadline itself. */
function lifetimes(source: string): readonly number[] {
  const { frames } = runScenarioFile(readScenarioFile(source).file, WITH_PROGRAMS);
  const { deadlines } = extendDeadlines(undefined, (number) => frames[number], frames.length - 1);
  return deadlines.map(({ frame, time }) => (time - frames[frame].time) / 1e6);
}

test('a grant sets a deadline, and a new leader’s extension does not', () => {
  expect(lifetimes(text)).toEqual([expect.closeTo(4, 1)]);
});

test('a renewal sets another', () => {
  const renewed = text.replace('--lease=$LEASE', '$&; etcdctl lease keep-alive --once $LEASE');
  expect(lifetimes(renewed)).toEqual([expect.closeTo(4, 1), expect.closeTo(4, 1)]);
});
