import { expect, test } from 'vitest';
import { addCard, BOOKMARK_LENGTH, cardsOf, NOTE_LENGTH, outlineOf, runLesson, writeOutline } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { presetRun } from '#testkit/view/step/presets';
import { Demonstration } from '#testkit/view/step/stories';
import { stepAt } from '#view/step';
import { EN } from '#view/text';
import { CREATE_EN } from '../text/en.ts';
import { sceneTextAt } from './scene-text.ts';
import { lessonTemplate } from './templates.ts';

const { run, last } = presetRun('leader-crash');
const POSITION = { frame: 116, view: { name: 'cluster' }, region: 1 };

function read(source) {
  const played = runLesson(source, 'en', WITH_PROGRAMS).run;
  return outlineOf(source, played.file, played);
}

const EMPTY = read(lessonTemplate(CREATE_EN, 'etcd'));
const withScene = (text, position = POSITION) => read(writeOutline(addCard(EMPTY, position, text).outline));

test('a headline that is too long for a title is not cut', () => {
  const story = new Demonstration({}, 1);
  story.world.act({ type: 'tick-period', node: 1, perMille: 2_000 });
  const { name, note } = sceneTextAt(story.run, story.world.head.number, EN);
  const { headline } = stepAt(story.run, story.world.head.number).sentences(EN);
  expect([name, note.slice(0, headline.text.length)]).toEqual(['The situation', headline.text]);
});

test('the words of every step fit a scene, and are read back from its source', () => {
  for (let frame = 0; frame <= last; frame++) {
    const text = sceneTextAt(run, frame, EN);
    expect(text.name.length).toBeLessThanOrEqual(BOOKMARK_LENGTH);
    expect(text.note.length).toBeLessThanOrEqual(NOTE_LENGTH);
    expect(cardsOf(withScene(text, { ...POSITION, frame: 0 }))).toMatchObject([text]);
  }
});

test('a scene with the words of its step does not tell its event twice', () => {
  const scene = { frame: 116, ...sceneTextAt(run, 116, EN) };
  const { headline, event } = stepAt({ ...run, scenes: [scene] }, 116).sentences(EN);
  expect([headline.text, event]).toEqual(['Node 2 appends the no-op of term 2.', undefined]);
});

test('a question clears the text of its scene, whoever wrote it, and hands it back', () => {
  const text = { name: 'Look at node 2', note: 'It has won.' };
  const question = { text: 'Who leads?', condition: 'n == leader', choices: [] };
  const { outline, cleared } = addCard(withScene(text), POSITION, { name: '', note: '', question }, 116);
  expect([cardsOf(read(writeOutline(outline))), cleared]).toMatchObject([[{ name: '', note: '', question }], text]);
});

test('a new lesson runs the chosen algorithm', () => {
  expect(read(lessonTemplate(CREATE_EN, 'paper')).scenario.cluster.algorithm).toBe('paper');
  expect(EMPTY.scenario.cluster.algorithm).toBeUndefined();
});

test('a scene after a settled write does not promise that the leader stays', () => {
  const story = new Demonstration({}, 1);
  story.settle();
  story.write('1');
  for (let presses = 0; presses < 30; presses++) story.press();
  const forecasts = ({ number }) => stepAt(story.run, number).sentences(EN).reason?.text.includes('It stays leader unless you intervene.');
  const settled = story.world.frames.findLast(forecasts);
  expect(sceneTextAt(story.run, settled.number, EN).note).not.toContain('It stays leader unless you intervene.');
});
