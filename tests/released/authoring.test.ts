/** The texts that the editors of lessons and scenario files have stored. */

import { vi } from 'vitest';
import { ownText } from '#features/export/ui/own-text.ts';
import { LESSON_DRAFT } from '#page/work/lesson-copies.ts';
import { SAMPLE, sheetOf } from '#testkit/features/homework/core/homework';
import { FakeStorage } from '#testkit/page/storage';
import { placesAtLastScene } from '#testkit/ui/course/lesson/from-run/lesson-of-link';
import { withoutAnswers } from '#ui/course/lesson/without-answers.ts';
import { golden, testFormats } from './released.testkit.ts';

const KEPT_SLIDES = JSON.parse(golden('kept-slides-1.10.0.json'));

const sourceIn = (storage) => LESSON_DRAFT.codec.parse(Object.values(storage)[0]).source;
const hashesAtLastScene = async (source) => (await placesAtLastScene(source)).map(({ hash }) => hash);

testFormats([
  {
    format: 'slide of a Manual comparison whose scene is one step after the end, shows its harm',
    open: () => hashesAtLastScene(sourceIn(KEPT_SLIDES.harm)),
    means: [6_392_391_108_288_428, 1_449_089_668_789_889],
  },
  {
    format: 'slide of a timed comparison whose scene is one step after the end, shows its outcomes',
    open: () => hashesAtLastScene(sourceIn(KEPT_SLIDES['all-down'])),
    means: [7_682_159_960_611_901, 436_231_901_282_912],
  },
  {
    format: '`ask with text`, which keeps a scene’s text beside a question without its answer',
    async open() {
      const [task] = (await sheetOf({ ...SAMPLE, items: [{ type: 'lesson', source: golden('ask-with-text.raft') }] })).tasks;
      return withoutAnswers(task.steps).scenes[task.position].note;
    },
    means: 'No node has voted yet.',
  },
  {
    format: 'text of the scenario editor, with its comment and its error',
    open() {
      vi.stubGlobal('sessionStorage', new FakeStorage(JSON.parse(golden('scenario-text-2.0.0.json'))));
      return ownText.get();
    },
    means: '# Week 3: keep this comment\nscenario: 我的 "draft"\nsteps:\n  when leader: crash leader\n  put x =\n',
  },
]);
