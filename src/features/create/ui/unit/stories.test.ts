/** The stories that the built-in lectures and chapters offer, and those that a clicker tells. */
import { expect, test } from 'vitest';
import { ALL_CHAPTERS } from '#ui/course/content/chapters/chapters.ts';
import { courseSection } from '#ui/course/content/chapters/sections.ts';
import { PROOF_IDS, RUN_PICTURES, takePictures } from '#ui/course/content/pictures/pictures.ts';
import { FURTHER_RULES_BY_SECTION, RULES_BY_DEMONSTRATION, rulesOfPart, rulesOfSection } from '#ui/course/content/stated-rules.ts';
import { remainingStories, withheldPictures } from '#ui/course/slides/story-progress.ts';
import { sourceOf } from '../lecture/lecture.ts';
import { UNIT_LECTURES, unitLecture } from './unit.ts';

const LECTURES = [...UNIT_LECTURES, 'lecture-1', 'lecture-2', 'lab'];
const SECTIONS = ALL_CHAPTERS.flatMap(({ parts }) => parts.flatMap(({ kind, id }) => (kind === 'explanation' ? id : [])));
const idsOf = (rules) => rules.map(({ id }) => id);

function placesOf(name, language = 'en') {
  const lecture = unitLecture(name, language);
  const parts = [lecture, ...lecture.parts].map((part) => (part.id ? { ...part, type: 'lesson', source: sourceOf(part) } : part));
  return parts.map((part, position) => ({ part, deck: { parts }, position, startsAtEnd: false }));
}

function describeStories(place) {
  const told = idsOf(remainingStories(place));
  const offered = idsOf(rulesOfPart(place.part)).filter((id) => !told.includes(id));
  const lists = Object.entries({ tells: told, offers: offered, withholds: withheldPictures(place) });
  return lists.flatMap(([verb, names]) => (names.length === 0 ? [] : `${verb} ${names.join(', ')}`)).join('; ') || 'no rule';
}

test('each part and each section has the stories of the reviewed list', async () => {
  const parts = LECTURES.flatMap((name) =>
    placesOf(name).map((place) => `${name} ${place.position} (${place.part.title ?? place.part.id}): ${describeStories(place)}`),
  );
  const sections = SECTIONS.map((id) => `section ${id}: ${idsOf(rulesOfSection(id)).join(', ') || 'no rule'}`);
  await expect([...parts, ...sections, ''].join('\n')).toMatchFileSnapshot('golden/stories.txt');
});

test.each(LECTURES)('%s has the same stories in Chinese', (name) => {
  expect(placesOf(name, 'zh').map(describeStories)).toEqual(placesOf(name).map(describeStories));
});

test.each([[UNIT_LECTURES], [['lecture-1', 'lecture-2']]])('a clicker tells no story twice in %j', (names) => {
  const told = names.flatMap((name) => placesOf(name)).flatMap((place) => idsOf(remainingStories(place)));
  expect(told).toEqual([...new Set(told)]);
});

test('a picture waits only for its own story, and not on a slide that is reached backwards', () => {
  const place = placesOf('safety')[11];
  const [savedTerm, savedVote] = remainingStories(place);
  expect(withheldPictures(place, [savedTerm])).toEqual(['with-saved-vote']);
  expect(withheldPictures(place, [savedVote])).toEqual([]);
  expect(withheldPictures({ ...place, startsAtEnd: true })).toEqual([]);
});

test.each(SECTIONS)('the section %s offers the rule of each of its pictures', (id) => {
  const { pictures } = takePictures(Object.values(courseSection(id, 'en')).join('\n'));
  const pictured = pictures.flatMap(({ name }) => RUN_PICTURES[name]?.answers ?? []);
  expect(idsOf(rulesOfSection(id))).toEqual(expect.arrayContaining(pictured));
});

test('the tables of rules name only sections and demonstrations that exist', () => {
  const demonstrations = LECTURES.flatMap((name) => placesOf(name)).map(({ part }) => part.id ?? part.experiment);
  expect([...demonstrations, ...PROOF_IDS]).toEqual(expect.arrayContaining(Object.keys(RULES_BY_DEMONSTRATION)));
  expect(SECTIONS).toEqual(expect.arrayContaining(Object.keys(FURTHER_RULES_BY_SECTION)));
});
