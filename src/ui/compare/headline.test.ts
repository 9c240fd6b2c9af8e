import { expect, test } from 'vitest';
import { RULE_CATALOGUE, ruleById, scenesOfRule } from '#scenario';
import { COURSE_WORDS, EN } from '#view/text';
import { isRuleStated, ruleHeadline } from './headline.ts';

const RULE = ruleById('one-vote');
const [SITUATION, QUESTION, DECISION] = scenesOfRule(RULE);
const WHAT_IF = 'What if a node could vote twice in a term?';

test('a story that has not stated its rule asks for the decision, and then for the harm', () => {
  expect(ruleHeadline(RULE, { told: QUESTION }, false, EN)).toEqual({ text: 'Should node 2 vote for node 3?', detail: QUESTION.en.detail });
  expect(ruleHeadline(RULE, { told: DECISION }, false, EN)).toEqual({ text: RULE.en.title, detail: WHAT_IF });
});

test('once the rule is known, the question names the change', () => {
  expect(ruleHeadline(RULE, { told: QUESTION }, true, EN)).toMatchObject({ text: WHAT_IF });
});

test('once the rule is known, the first scene names it', () => {
  expect(ruleHeadline(RULE, { told: SITUATION }, true, EN)).toMatchObject({
    text: SITUATION.en.headline,
    label: `The rule: ${RULE.en.title}`,
  });
  expect(ruleHeadline(RULE, { told: SITUATION }, false, EN).label).toBeUndefined();
});

test('once the rule is known, no scene asks for the decision', () => {
  const headlines = RULE_CATALOGUE.flatMap((rule) => scenesOfRule(rule).map((told) => ruleHeadline(rule, { told }, true, EN)));
  const questions = headlines.flatMap(({ text, detail }) => [text, detail]).filter((sentence) => sentence.endsWith('?'));
  expect(questions).toEqual(RULE_CATALOGUE.map(() => expect.stringMatching(/^What if /)));
});

test('on the way to the question, the detail asks the reader to watch', () => {
  const headline = ruleHeadline(RULE, { told: SITUATION, destination: QUESTION }, false, EN);
  expect(headline).toEqual({ text: SITUATION.en.headline, detail: 'Watch what happens…' });
});

test.each([true, false])('on the way to a scene, the words of the previous one stay (rule stated: %s)', (isStated) => {
  for (const rule of RULE_CATALOGUE) {
    const scenes = scenesOfRule(rule);
    for (const [position, destination] of scenes.slice(1).entries()) {
      const { text, detail } = ruleHeadline(rule, { told: scenes[position], destination }, isStated, EN);
      const left = ruleHeadline(rule, { told: scenes[position] }, isStated, EN);
      expect(text).toBe(left.text);
      expect([left.detail, COURSE_WORDS.en.course.watch]).toContain(detail);
    }
  }
});

test.each([
  ['in a chapter', { screen: 'learn', parameters: {} }, true],
  ['over a chapter', { screen: 'lab', covered: { screen: 'learn', parameters: {} } }, true],
  ['over a built-in lecture', { screen: 'present', covered: { screen: 'present', parameters: { unit: 'safety' } } }, true],
  ['over a user’s lecture', { screen: 'present', covered: { screen: 'present', parameters: { id: 'mine' } } }, false],
  ['by itself', { screen: 'lab', parameters: {} }, false],
])('whether the rule of a story %s has been stated', (_, route, isStated) => {
  expect(isRuleStated(route)).toBe(isStated);
});
