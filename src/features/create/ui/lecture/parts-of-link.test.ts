import '#testkit/page-features';
import { expect, test, vi } from 'vitest';
import { COURSE, RULE_CATALOGUE, ruleAddress } from '#scenario';
import { EN } from '#view/text';
import { CREATE_EN } from '../../text/en.ts';
import { packLecture } from './lecture.ts';
import { partsOfLink } from './parts-of-link.ts';

await vi.hoisted(async () => (await import('#testkit/ui/state/without-browser')).withoutBrowser());

const PAGE = 'https://example.org/flotilla/';
const partsOf = async (link) => (await partsOfLink(PAGE + link, { ...EN, create: CREATE_EN })).parts;

test('a rule is one slide with its situation, followed by its story', async () => {
  const [rule] = RULE_CATALOGUE;
  const [part] = await partsOf(ruleAddress(rule));
  expect(part).toMatchObject({ type: 'slide', title: rule.en.title, story: rule.id });
  expect(part.text).toContain(rule.en.situation);
  expect(part.text).toContain(`(${ruleAddress(rule)} "optional")`);
});

test('a run and a built-in lesson each give their kind of part', async () => {
  const { id } = COURSE.find(({ kind }) => kind === 'lessons');
  expect(await partsOf('#leader-crash?step=60&screen=present')).toMatchObject([{ type: 'own' }]);
  expect(await partsOf(`?lesson=lessons/${id}`)).toEqual([{ type: 'course', id }]);
});

test('the link of a lecture gives the part that it opens, or else all parts', async () => {
  const parts = ['One', 'Two'].map((title) => ({ type: 'slide', title, text: '' }));
  const link = `#lecture?lecture=${await packLecture({ version: 2, title: 'Theirs', parts })}`;
  expect(await partsOf(link)).toEqual(parts);
  expect(await partsOf(`${link}&item=2`)).toEqual([parts[1]]);
  expect(await partsOf(link.slice(0, -9))).toBeUndefined();
});
