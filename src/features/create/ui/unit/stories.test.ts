/** The stories that the built-in lectures offer, and those that a clicker tells. */
import { expect, test } from 'vitest';
import { PROOF_IDS, RUN_PICTURES, takePictures } from '#ui/course/content/pictures/pictures.ts';
import { RULES_BY_DEMONSTRATION, rulesOfPart } from '#ui/course/content/stated-rules.ts';
import { closingStory } from '#ui/course/slides/deck.ts';
import { nextStory, remainingStories, withheldPictures } from '#ui/course/slides/story-progress.ts';
import { sourceOf } from '../lecture/lecture.ts';
import { UNIT_LECTURES, unitLecture } from './unit.ts';

const OLDER_LECTURES = ['lecture-1', 'lecture-2'];
const LECTURES = [...UNIT_LECTURES, ...OLDER_LECTURES, 'lab'];
const idsOf = (rules) => rules.map(({ id }) => id);
const placesIn = (parts) => parts.map((part, position) => ({ part, deck: { parts }, position, startsAtEnd: false }));

function placesOf(name, language = 'en') {
  const lecture = unitLecture(name, language);
  return placesIn([lecture, ...lecture.parts].map((part) => (part.id ? { ...part, type: 'lesson', source: sourceOf(part) } : part)));
}

function toldAt(place, passed = []) {
  const rule = nextStory(place, passed);
  return rule === undefined ? idsOf(passed) : toldAt(place, [...passed, rule]);
}

function describeStories(place) {
  const told = toldAt(place);
  const offered = idsOf(rulesOfPart(place.part)).filter((id) => !told.includes(id));
  const lists = Object.entries({ tells: told, offers: offered });
  return lists.flatMap(([verb, names]) => (names.length === 0 ? [] : `${verb} ${names.join(', ')}`)).join('; ') || 'no rule';
}

test('each part has the stories of the reviewed list', async () => {
  const parts = LECTURES.flatMap((name) =>
    placesOf(name).map((place) => `${name} ${place.position} (${place.part.title ?? place.part.id}): ${describeStories(place)}`),
  );
  await expect([...parts, ''].join('\n')).toMatchFileSnapshot('golden/stories.txt');
});

test.each(LECTURES)('%s has the same stories in Chinese', (name) => {
  expect(placesOf(name, 'zh').map(describeStories)).toEqual(placesOf(name).map(describeStories));
});

test.each([
  [UNIT_LECTURES, ['Four', 'Four', 'Three']],
  [OLDER_LECTURES, ['Four', 'Four']],
])('each of %j tells as many stories as its notes say, and none is told twice', (names, counts) => {
  const told = names.map((name) => placesOf(name).flatMap((place) => toldAt(place)));
  expect(told.map(({ length }) => ({ 3: 'Three', 4: 'Four' })[length])).toEqual(counts);
  expect(names.map((name) => /(\w+) parts end with/.exec(unitLecture(name, 'en').notes)[1])).toEqual(counts);
  expect(told.flat()).toEqual([...new Set(told.flat())]);
});

test.each(LECTURES)('no story of %s returns to its slide, and no picture waits', (name) => {
  expect(placesOf(name).flatMap((place) => [...remainingStories(place), ...withheldPictures(place)])).toEqual([]);
});

test.each(UNIT_LECTURES)('%s shows a run without a rule only in a story, after a slide has stated the rule', (name) => {
  const parts = placesOf(name).map(({ part }) => part);
  const pictures = parts.flatMap(({ text = '' }) => takePictures(text).pictures);
  expect(pictures.filter((picture) => RUN_PICTURES[picture.name]?.harm)).toEqual([]);
  const slidesUpTo = (position) => parts.slice(1, position + 1).filter(({ type }) => type === 'slide');
  const isEarly = (part, position) => part.story && !slidesUpTo(position).flatMap(rulesOfPart).includes(closingStory(part));
  expect(parts.filter(isEarly)).toEqual([]);
});

const OWN_SLIDE = {
  type: 'slide',
  text: '[term](#rule-saved-term) [vote](#rule-saved-vote) [log](#rule-fsync "optional")\n![Kept](picture:with-saved-vote)',
};

test('on a user’s slide, a picture waits only for its own story, and not if the slide is reached backwards', () => {
  const [place] = placesIn([OWN_SLIDE]);
  const [savedTerm, savedVote] = remainingStories(place);
  expect(withheldPictures(place, [savedTerm])).toEqual(['with-saved-vote']);
  expect(withheldPictures(place, [savedVote])).toEqual([]);
  expect(withheldPictures({ ...place, startsAtEnd: true })).toEqual([]);
});

test('a closing story follows the linked ones, and an unknown one is ignored', () => {
  const told = ['no-op', 'no-such-rule'].map((story) => toldAt(placesIn([{ ...OWN_SLIDE, story }])[0]));
  expect(told).toEqual([
    ['saved-term', 'saved-vote', 'no-op'],
    ['saved-term', 'saved-vote'],
  ]);
});

test('a user’s older copy of a built-in run gains no story', () => {
  const { story: _story, ...copy } = placesOf('elections')[7].part;
  expect(toldAt(placesIn([copy])[0])).toEqual([]);
});

test('the table of rules names only demonstrations that exist', () => {
  const demonstrations = LECTURES.flatMap((name) => placesOf(name)).map(({ part }) => part.id ?? part.experiment);
  expect([...demonstrations, ...PROOF_IDS]).toEqual(expect.arrayContaining(Object.keys(RULES_BY_DEMONSTRATION)));
});
