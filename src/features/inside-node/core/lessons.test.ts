/** What lessons show inside nodes is there. */
import { expect, test } from 'vitest';
import { COURSE, courseFile, runScenarioFile } from '#scenario';
import type { Frame } from '#sim';
import { extendInsides, machineOf, stepOf, substepsIn } from './index.ts';

const LESSONS = COURSE.filter(({ text }) => /^ {2}inside /m.test(text));

test('each scene that leads into a node names a substep of its event, and they stand in their order', () => {
  expect(LESSONS.length).toBeGreaterThan(5);
  for (const { id } of LESSONS) {
    const file = courseFile(id) ?? expect.unreachable();
    const { frames, steps } = runScenarioFile(file);
    const frameAt = (number: number) => frames[number] as Frame;
    const insides = extendInsides(undefined, file.cluster, frameAt, frames.length - 1);
    let last = [0, 0];
    for (const { frame, name, inside } of steps) {
      if (inside === undefined) continue;
      const small = substepsIn(insides, frameAt(frame - 1), frameAt(frame));
      const at = stepOf(small, inside);
      expect([id, name, small[at]?.kind, machineOf(frameAt(frame))]).toEqual([id, name, inside.kind, inside.node]);
      const [lastFrame = 0, lastAt = 0] = last;
      expect([id, name, frame > lastFrame || at > lastAt || lastFrame === 0]).toEqual([id, name, true]);
      last = [frame, at];
    }
  }
});
