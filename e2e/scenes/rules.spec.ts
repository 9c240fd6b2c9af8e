/** Walks the scenes of the rules. Their headlines and captions take room from the picture, so this walk needs the real page. */
import { type CatalogueRule, RULE_CATALOGUE, type RuleScene, ruleAddress, scenesOfRule } from '#scenario';
import { IS_WHOLE } from '#testkit/sample';
import { layoutFaults } from '#testkit/ui/stage/fit/layout-faults';
import { LAPTOP, NARROW_PROJECTOR, PHONE, PROJECTOR, type Screen } from '#testkit/ui/stage/fit/screens';
import { hiddenSubjects, type Subject } from '#testkit/ui/stage/fit/subjects';
import { ClusterPage } from '../support/cluster-page.ts';
import { expect, type Page, test } from '../support/test.ts';

const { FLOTILLA_SCENES: selection, FLOTILLA_SCENES_SHOTS: shots } = process.env;

type Device = Omit<Screen, 'stageHeight'>;

const SIDEWAYS_PHONE: Device = { name: 'page-844x390', host: 'page', viewport: { width: 844, height: 390 } };

const SAMPLE = new Map<Device, string>([
  [LAPTOP, 'one-vote'],
  [PHONE, 'serial-numbers'],
  [SIDEWAYS_PHONE, 'own-term-commit'],
  [PROJECTOR, 'commit-majority'],
  [NARROW_PROJECTOR, 'joint-consensus'],
]);

function isWalked({ id }: CatalogueRule, screen: Device): boolean {
  if (selection) return selection === 'all' || selection.split(',').includes(`rule-${id}`);
  return IS_WHOLE || SAMPLE.get(screen) === id;
}

/** Runs in the page. Returns every node, and every entry whose accessible name has one of the commands. */
function drawnSubjects(commands: readonly string[]): Subject[] {
  return [...document.querySelectorAll<HTMLElement>('section > div[data-side]')].flatMap((side) => {
    const nodes = [...side.querySelectorAll<HTMLElement>('[data-mark="node"]')].map(({ dataset: { node } }) => ({
      name: `node ${node}`,
      selector: `div[data-side="${side.dataset.side}"] [data-mark="node"][data-node="${node}"]`,
    }));
    const entries = [...side.querySelectorAll<HTMLElement>('[role="gridcell"][data-index]')].flatMap(({ id, title }) => {
      const text = commands.find((command) => title.replace(/[\s"“”]/g, '').includes(command));
      return text === undefined ? [] : { name: title, selector: `[id="${id}"]`, text };
    });
    return [...nodes, ...entries];
  });
}

const LOST_WRITE: Subject = { name: 'the lost acknowledgement', selector: '[data-mark="client"][data-state="lost"]', text: 'ok, ' };

async function faultsOf(page: Page, { en: { headline, detail, captions = [] } }: RuleScene): Promise<string[]> {
  const commands = [headline, detail, ...captions].join(' ').match(/\w=\d/g) ?? [];
  const subjects = await page.evaluate(drawnSubjects, commands);
  if (subjects.length === 0) return ['no run is drawn'];
  if (/acknowledged write .* is lost/.test(headline)) subjects.push(LOST_WRITE);
  const labels = await page.locator('div[data-side] svg text').allTextContents();
  const cut = labels.filter((label) => /(?<!writing)…$/.test(label)).map((label) => `“${label}” is cut`);
  return [...cut, ...(await page.evaluate(hiddenSubjects, subjects)), ...(await page.evaluate(layoutFaults))];
}

const LOST = { marks: '[data-lost]', count: 1 };
const LEADERS = { marks: '[data-mark="node"][data-role="leader"][data-violating="true"]', count: 2 };
const STALE = { marks: '[data-mark="client"][data-state="stale"]', count: 1 };

/** The harm's own marks, by the words of the consequence. Delay and waste show at the subject's node. */
function marksOf({ en: { consequence }, pair: { subject } }) {
  if (/is lost|overwrit|deletes/.test(consequence)) return LOST;
  if (/two leaders/.test(consequence)) return LEADERS;
  return /a read/.test(consequence) ? STALE : { marks: `[data-mark="node"][data-node="${subject.node || 1}"]`, count: 1 };
}

async function expectHarmInSight(page: Page, rule: CatalogueRule): Promise<void> {
  await expect(page).toHaveURL(new RegExp(`#rule-${rule.id}\\?.*step=${rule.pair.harm[0]}\\b`));
  const { marks, count } = marksOf(rule);
  const parts = [
    page.getByRole('heading', { name: rule.en.consequence }),
    page.getByRole('heading', { name: rule.en.results[1] }),
    ...Array.from({ length: count }, (_, position) => page.locator('div[data-side="1"]').locator(marks).nth(position)),
  ];
  for (const part of parts) await expect(part).toBeInViewport({ ratio: 0.95 });
}

for (const screen of SAMPLE.keys()) {
  test.describe(screen.name, () => {
    test.use({ viewport: screen.viewport, reducedMotion: 'reduce', hasTouch: screen === PHONE || screen === SIDEWAYS_PHONE });
    for (const rule of RULE_CATALOGUE.filter((each) => isWalked(each, screen))) {
      test(`${rule.id}: every scene shows what it names, and nothing is covered or clipped`, async ({ page }) => {
        const cluster = new ClusterPage(page);
        await cluster.open(ruleAddress(rule), 'learn');
        if (screen !== SIDEWAYS_PHONE) await expectHarmInSight(page, rule);
        if (screen.host === 'present') {
          await page.keyboard.press('p');
          await expect(page.locator('[data-ink] [data-part="stage"]')).toBeVisible();
        }
        const sides = page.locator('section > div[data-side]');
        const places = [];
        for (const [position, scene] of [...scenesOfRule(rule).entries()].reverse()) {
          await expect(page.locator('[data-part="compared-words"] h2')).toHaveText(scene.en.headline);
          await expect
            .configure({ soft: true })
            .poll(() => faultsOf(page, scene), { message: scene.kind })
            .toEqual([]);
          if (scene.kind === 'situation' || scene.kind === 'question')
            await expect(page.getByText(rule.en.sides[1], { exact: true })).toHaveCount(0);
          if (scene.en.captions)
            await expect(page.getByRole('heading', { name: scene.en.captions[scene.kind === 'harm' ? 1 : 0] })).toBeVisible();
          const arrows = await page.locator('div[data-side] [data-cause-arrow]').count();
          if (scene.kind !== 'harm') expect(scene.kind === 'decision' ? [0, await sides.count()] : [0], 'amber arrows').toContain(arrows);
          if (!scene.isShared) places.push(await sides.first().boundingBox());
          if (shots) await page.screenshot({ path: `test-results/scenes/${screen.name}/rule-${rule.id}-${position + 1}.png` });
          await page.keyboard.press('ArrowLeft');
        }
        const shifts = places.flatMap(({ y, height }) => [y - places[0].y, height - places[0].height].map(Math.abs));
        if (screen.host === 'present') expect(Math.max(...shifts), 'the picture stays in place').toBeLessThan(2);
      });
    }
  });
}

test('a story that loses most of its width draws nothing with a negative size', async ({ page, complaints }) => {
  await new ClusterPage(page).open('#rule-odd-size', 'learn');
  const side = page.locator('section > div[data-side="1"]');
  await expect(side.locator('[data-copies-of]').first()).toBeVisible();
  // While the window shrinks, a side is this narrow until the comparison has changed its arrangement.
  await side.evaluate(async (element) => {
    for (const width of [195, 130, 60]) {
      element.style.width = `${width}px`;
      for (let frame = 0; frame < 5; frame++) await new Promise(requestAnimationFrame);
    }
  });
  expect(complaints).toEqual([]);
});
