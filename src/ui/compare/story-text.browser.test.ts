/** The Text view and the legend describe the picture of a story's scene. */
import '#testkit/page-features';
import { createElement as h } from 'react';
import { createRoot } from 'react-dom/client';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { page } from 'vitest/browser';
import { fetchProgram } from '#programs';
import { ADDRESSABLE_RULES, ruleAddress, scenesOfRule } from '#scenario';
import { openEmbeddedSession } from '#session';
import { IS_WHOLE } from '#testkit/sample';
import { marksOf, markTexts } from '#view/step';
import { Shell } from '../app/shell.tsx';
import { LegendPanel } from '../panels/legend-panel.tsx';
import { TextPanel } from '../panels/text-view/text-panel.tsx';
import { SessionContext, useSession } from '../session-context.tsx';
import { emulateMotion, untilAtRest } from '../stage/fit/mount.testkit.ts';
import { useComparison } from '../state/comparison/comparison.ts';
import { CHINESE, currentCatalogue, setLanguage } from '../state/language/language.ts';
import { useMarks } from '../state/steps/step.ts';
import { ComparedStage } from './compared-stage.tsx';
import { comparisonFor } from './controller.ts';
import { ComparisonLoader } from './loader.tsx';

const SAMPLE = ['own-term-commit', 'majority-suffices', 'no-op', 'joint-consensus', 'serial-numbers', 'read-index'];
const RULES = ADDRESSABLE_RULES.filter(({ id }) => IS_WHOLE || SAMPLE.includes(id));

/** The marks that each session's stage was given last. */
const givenMarks = new WeakMap();

function MarkProbe() {
  givenMarks.set(useSession(), useMarks());
  return null;
}

function Story() {
  const open = useComparison();
  if (open === undefined) return null;
  const probes = open.comparison.sessions.map((value, key) => h(SessionContext, { value, key }, h(MarkProbe)));
  const stage = h('div', { style: { display: 'flex', height: 600 } }, h(ComparedStage, { open, hasWords: true }));
  return h('main', null, stage, h(TextPanel), h('aside', null, h(LegendPanel)), probes);
}

async function mountStory(rule) {
  const address = { read: () => ruleAddress(rule), write: () => {}, push: () => {}, onChange: () => () => {} };
  const session = openEmbeddedSession(fetchProgram, address);
  const element = document.body.appendChild(document.createElement('div'));
  const root = createRoot(element);
  onTestFinished(() => {
    root.unmount();
    element.remove();
    session.dispose();
  });
  await session.idle();
  const comparison = await comparisonFor(session, currentCatalogue());
  await comparison.showStart();
  root.render(h(Shell, { session }, h(ComparisonLoader), h(Story)));
  await vi.waitUntil(() => element.querySelector('[data-mark="node"]'), { timeout: 20_000 });
  return { element, session, comparison };
}

/** Looks for the element that the stage draws for a mark. */
function isDrawn(mark, side, text) {
  const row = side.querySelector(`[role="row"][data-of="${mark.node}"]`);
  const has = (parent, selector) => Boolean(parent?.querySelector(selector));
  const hasTitle = () => [...(row?.querySelectorAll('[title]') ?? [])].some((each) => isTitleOfMark(each, mark, text));
  const words = [...side.querySelectorAll('svg text')].map(({ textContent }) => textContent).join(' ');
  switch (mark.shape) {
    case 'halo':
      return has(side, `[data-node="${mark.node}"] [data-mark="halo"]`);
    case 'cause':
      return has(side, `[data-cause-arrow="${mark.flight.message.from}-${mark.node}"]`);
    case 'request':
      return has(side, `[data-mark="client"][data-state="${mark.state}"]`);
    case 'tally':
      return has(side, mark.majority.of === 'copies' ? `[data-copies-of="${mark.majority.index}"]` : '[data-tally]');
    case 'note':
      return withoutSpaces(words).includes(withoutSpaces(mark.words(text)));
    case 'trigger':
      return mark.wordings(text).some((wording) => words.includes(wording));
    case 'countdown':
      return mark.lines(text).some((line) => words.includes(line));
    case 'cell':
      return has(row, '[data-subject="true"]');
    case 'lost':
      return has(row, '[data-lost]');
    case 'comparison':
      return [...side.querySelectorAll('[data-tip]')].some(({ dataset }) => dataset.tip === mark.describe(text));
    default:
      return hasTitle();
  }
}

const withoutSpaces = (words) => words.replace(/\s/g, '');

/** The end of a row has the descriptions of all its marks, also of those that it does not draw. */
function isTitleOfMark(element, mark, text) {
  return element.title.includes(mark.describe(text)) && !element.title.startsWith(text.views.logs.commitIndex(mark.node, 0).slice(0, -1));
}

/** Returns the shapes that the picture has, although no mark stands for them. */
function unlistedShapes(marks, side) {
  const selectors = {
    halo: '[data-mark="halo"]',
    cause: '[data-cause-arrow]',
    request: '[data-mark="client"]',
    tally: '[data-tally]',
    cell: '[data-subject="true"]',
    lost: '[data-lost]',
    check: '[data-check]',
    progress: '[data-match]',
    tag: '[data-column]',
  };
  return Object.keys(selectors).filter((shape) => side.querySelector(selectors[shape]) && marksOf(marks, shape).length === 0);
}

function listedMarks(article, text) {
  const list = [...article.querySelectorAll('li')].find((item) => item.firstChild.textContent === text.marks.title);
  return [...(list?.querySelectorAll('li') ?? [])].map(({ textContent }) => textContent);
}

function sectionOf(article, title) {
  return [...article.querySelectorAll('section')].find((section) => section.firstChild.textContent === title);
}

describe.each(['en', 'zh'])('in the language %s', (language) => {
  beforeAll(async () => {
    await Promise.all([page.viewport(1366, 768), emulateMotion('reduce'), CHINESE.fetch()]);
    setLanguage(language);
  });
  afterAll(() => setLanguage('system'));

  test.each(RULES)('the Text view lists the marks that each scene of $id draws', async (rule) => {
    const { element, session, comparison } = await mountStory(rule);
    const text = currentCatalogue();
    const { sections } = text.textView;
    for (const scene of scenesOfRule(rule)) {
      await untilAtRest(element, session);
      const sides = [...element.querySelectorAll('section > div[data-side]')];
      const articles = [...element.querySelectorAll('article')];
      expect([sides.length, articles.length]).toEqual(scene.isShared ? [1, 1] : [2, 2]);
      for (const [position, side] of sides.entries()) {
        const [article, marks] = [articles[position], givenMarks.get(comparison.sessions[position])];
        const place = `${scene.kind}, run ${position + 1}`;
        const missing = marks.filter((mark) => !isDrawn(mark, side, text)).map((mark) => `${mark.shape}: ${mark.describe(text)}`);
        const messages = sectionOf(article, sections.messages).querySelectorAll('li li');
        expect.soft(listedMarks(article, text), place).toEqual(markTexts(marks, text));
        expect.soft([...missing, ...unlistedShapes(marks, side)], place).toEqual([]);
        expect.soft(messages.length, place).toBe(side.querySelectorAll('[data-message]').length);
        expect.soft(article.querySelector('li').textContent, place).toBe(scene[language].headline);
        const isBeforeDecision = scene.kind === 'situation' || scene.kind === 'question';
        expect.soft(sectionOf(article, sections.next) === undefined, place).toBe(isBeforeDecision);
      }
      const legend = element.querySelector('aside');
      for (const selector of ['[data-cause-arrow]', '[data-tally]'])
        expect.soft(!legend.querySelector(selector) || sides[0].querySelector(selector), `${scene.kind}: ${selector}`).toBeTruthy();
      await comparison.turnScene(1, false);
    }
  });
});
