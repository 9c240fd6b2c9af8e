/** A node's badge, note and client keep their places from step to step. */
import { expect, test } from 'vitest';
import { runScenario } from '#scenario';
import { sampleSize } from '#testkit/sample';
import { randomScenario } from '#testkit/scenario/sample/random';
import { mountStage } from './mount.testkit.ts';
import { LAPTOP, PHONE } from './screens.testkit.ts';

/** Returns the nodes' places, and the edge by which each of their labels is anchored. */
function readLabels(stage) {
  const nodes = stage.visible('[data-form="ring"] [data-mark="node"]');
  const anchors = nodes.flatMap((node) => {
    const id = node.dataset.node;
    const centre = node.firstElementChild.getBoundingClientRect();
    const badge = node.querySelector('[data-badge] rect')?.getBoundingClientRect();
    const [first, second] = node.querySelectorAll('[data-part="note"] > :first-child > text');
    const client = stage.visible(`[data-asked="${id}"] [data-mark="client"] > rect`)[0]?.getBoundingClientRect();
    const side = (box) => Math.sign(Math.round((box.x + box.width / 2 - centre.x - centre.width / 2) / centre.width));
    return [
      [`badge ${id}`, badge && [badge.x + badge.width / 2, badge.y]],
      // Words on two lines are centred between them.
      [`note ${id}`, first && !second && [first.y.baseVal[0].value]],
      [`client ${id}`, client && [side(client), client.bottom]],
    ];
  });
  const layout = nodes.map((node) => node.getAttribute('transform')).join();
  return { layout, anchors: anchors.filter(([, place]) => place).map(([name, place]) => [name, place.map(Math.round).join()]) };
}

const SEEDS = Array.from({ length: sampleSize(6, 1) }, (_, i) => i + 1);

/** A random run has no scenes, so the page reserves no room for their notes. Six or seven nodes need that height for a ring. */
const PHONE_WITHOUT_NOTES = { ...PHONE, stageHeight: { ...PHONE.stageHeight, run: 448 } };

for (const screen of [LAPTOP, PHONE_WITHOUT_NOTES]) {
  test.each(SEEDS)(`${screen.name}: in random run %i, no label moves unless the layout changes`, async (seed) => {
    const scenario = randomScenario(seed);
    const steps = runScenario(scenario, 240).frames.filter(({ number }) => number % 9 === 6);
    const stage = await mountStage(screen, scenario, { frame: steps[0].number });
    const places = new Map();
    for (const { number } of steps) {
      await stage.show({ frame: number });
      const { layout, anchors } = readLabels(stage);
      for (const [name, place] of anchors) {
        expect(place, `${name} at step ${number}`).toBe(places.get(`${name} in ${layout}`) ?? place);
        places.set(`${name} in ${layout}`, place);
      }
    }
    expect([...places.keys()].filter((key) => key.startsWith('note')).length).toBeGreaterThan(1);
  });
}

test('a click on the name of the cause selects its message', async () => {
  const stage = await mountStage(LAPTOP, 'log-replication', { frame: 64 });
  stage.visible('[data-names="cause"]')[0].dispatchEvent(new MouseEvent('click', { bubbles: true }));
  expect(stage.session.store.getState().selection).toEqual({ type: 'message', message: stage.session.frame(64).event.flight.id });
});
