/** Each view fits at the steps where it is most crowded. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { page } from 'vitest/browser';
import { presetScenario, readScenarioFile, runScenarioFile } from '#scenario';
import type { Frame } from '#sim';
import { sampleOf, sampleSize } from '#testkit/sample';
import { firstStepWhere, oneCrashed, twoLeadersApart, votesFly } from '#testkit/scenario/moments';
import { toggleMoreDetail } from '../../state/layout.ts';
import { diagramFaults } from './diagram-faults.testkit.ts';
import { MESSAGE } from './messages.testkit.ts';
import { emulateMotion, mountStage } from './mount.testkit.ts';
import { ringFaults } from './ring-faults.testkit.ts';
import { EMBED, LAPTOP, LARGE_PROJECTOR, NARROW_PROJECTOR, PROJECTOR, SMALL_LAPTOP, TALL_PHONE } from './screens.testkit.ts';

type Moment = readonly [preset: string, frame: number];

const momentOf = (id: string, holds: (frame: Frame) => boolean): Moment => [id, firstStepWhere(presetScenario(id, undefined), holds)];
const boxOf = (element: Element): DOMRect => element.getBoundingClientRect();
const overlap = (a: DOMRect, b: DOMRect): boolean => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

const TWO_LEADERS = momentOf('minority-partition', twoLeadersApart);

describe('the ring', () => {
  const moments: readonly Moment[] = [
    ['leader-crash', 60],
    ['figure-7', 400],
    ['etcd-put', 200],
    ['twenty-five', 90],
    ['fifty', 120],
    momentOf('split-vote', votesFly),
    TWO_LEADERS,
    momentOf('joint-consensus', ({ nodes, links }) => nodes[0].conf.votersOutgoing.length > 0 && links.length > 0),
  ];
  // On a narrow screen, the space-time diagram has no inset.
  const screens = [
    [LAPTOP, 'space-time'],
    [TALL_PHONE, 'disk'],
    [EMBED, 'disk'],
  ] as const;

  for (const [turn, [screen, viewWithInset]] of screens.entries()) {
    // A sample takes each moment on one of the screens.
    const sample = moments.filter((_, position) => (position + turn) % sampleSize(1, screens.length) === 0);
    test.each(sample)(`%s, ${screen.name}: nothing covers a text, in the main view or in the inset`, async (id, frame) => {
      const stage = await mountStage(screen, id, { frame, view: { name: 'cluster' } });
      expect(stage.element.querySelector('[data-node="2"] > text').textContent).toBe('2');
      for (const name of ['cluster', viewWithInset] as const) {
        for (const motion of ['reduce', 'no-preference'] as const) {
          await emulateMotion(motion);
          await stage.show({ frame, view: { name } });
          expect(stage.visible(`section[data-inset="${name !== 'cluster'}"] [data-node="1"]`)).toHaveLength(1);
          expect(ringFaults(), `${name}, ${motion}`).toEqual([]);
        }
      }
    });
  }
});

describe('a slide', () => {
  const moments: readonly Moment[] = [
    momentOf('calm-election', votesFly),
    TWO_LEADERS,
    momentOf('leader-crash', oneCrashed),
    ['figure-8', 140],
  ];
  const projectors = [
    [NARROW_PROJECTOR, 'no-preference'],
    [LARGE_PROJECTOR, 'no-preference'],
    [PROJECTOR, 'reduce'],
  ] as const;

  for (const [screen, motion] of sampleOf(projectors, 2)) {
    test.each(moments)(`%s, ${screen.name}: the picture uses the width, and no word of a node is covered or cut`, async (id, frame) => {
      toggleMoreDetail();
      onTestFinished(toggleMoreDetail);
      const { show, visible } = await mountStage(screen, id, { frame });
      await emulateMotion(motion);
      await show({ frame, view: { name: 'cluster' } });

      const words = visible('[data-node] text:not([data-mark="timer"])');
      expect(words.length).toBeGreaterThan(10);
      const ring = boxOf(words[0].closest('svg'));
      expect([...words, ...visible('text[data-mark="timer"]')].filter((word) => boxOf(word).right > ring.right + 1)).toEqual([]);
      const covers = visible(`${MESSAGE.body}, [data-tip] rect`).map(boxOf);
      expect(words.filter((word) => covers.some((cover) => overlap(boxOf(word), cover)))).toEqual([]);

      const parts = visible('[data-node], [role="grid"] [role="gridcell"], [role="columnheader"]').map(boxOf);
      const usedWidth = Math.max(...parts.map(({ right }) => right)) - Math.min(...parts.map(({ left }) => left));
      expect(usedWidth / screen.viewport.width).toBeGreaterThan(0.8);
    });
  }

  test.each([
    ['calm-election', 30],
    ['log-replication', 75],
    ['split-vote', 35],
    ['paper-figure-8', 98],
  ])('%s: the space-time diagram fits without scrolling', async (id, frame) => {
    const { visible } = await mountStage(PROJECTOR, id, { frame, view: { name: 'space-time' } });
    const diagram = page.getByRole('region', { name: 'Space-time diagram' });
    await expect.element(diagram.getByRole('button', { name: /^Step \d+, node \d: candidate/ }).first()).toBeInViewport();
    expect(visible('[data-fits]').map(({ dataset }) => dataset.fits)).toEqual(['true']);
    expect(diagramFaults(diagram.element())).toEqual([]);
  });
});

test.each([SMALL_LAPTOP, PROJECTOR])('$name: seven logs of 24 entries fit without scrolling', async (screen) => {
  const puts = Array.from({ length: 23 }, (_, i) => `  when agreed: put x = ${i} at leader\n`).join('');
  const { file } = readScenarioFile(`scenario: Long\nview: logs\ncluster:\n  voters: 7\nsteps:\n${puts}  when agreed: beat "All"\n`);
  const run = runScenarioFile(file);
  const { visible } = await mountStage(screen, run.scenario, { frame: run.steps[0].frame, scene: { view: file.view } });
  expect(visible('[data-part="logs"] [data-state][data-index]')).toHaveLength(7 * 24);
  const { scrollWidth, clientWidth, scrollHeight, clientHeight } =
    visible('[data-part="logs"] [role="grid"]')[0].parentElement.parentElement;
  expect([scrollWidth - clientWidth, scrollHeight - clientHeight]).toEqual([0, 0]);
});

test.each([PROJECTOR, TALL_PHONE])(
  '$name: all twelve regions fit, with those that lost a replica and those being repaired',
  async (screen) => {
    await mountStage(screen, 'machine-gone', { frame: 1199 });
    const overview = page.getByRole('region', { name: 'All regions by node' });
    const keyRange = overview.getByRole('list', { name: 'Key range' });
    const segments = (name: RegExp): Element[] =>
      keyRange
        .getByRole('button', { name })
        .elements()
        .filter((each) => each.hasAttribute('aria-current'));
    expect(segments(/2 of 3 voters available/)).toHaveLength(7);
    expect(overview.element().querySelectorAll('[data-move="2 4"], [data-move="2 1"]')).toHaveLength(2);
    const replicas = overview.getByRole('button', { name: /^Region \d+ on node/ }).elements();
    expect(replicas).toHaveLength(38);
    await Promise.all([...segments(/./), ...replicas].map((each) => expect(each).toBeInViewport({ ratio: 0.99 })));
  },
);

test('a covered text and a clipped text are faults', async () => {
  const stage = await mountStage(LAPTOP, 'calm-election', { frame: 60 });
  expect(stage.faults()).toEqual([]);
  const cover = stage.element.appendChild(document.createElement('div'));
  cover.ariaLabel = 'sheet';
  cover.style.cssText = 'position: fixed; inset: 0; background: white';
  expect(stage.faults()).toContain('“leader” is covered by “sheet”');
  cover.remove();
  stage.element.style.cssText = 'height: 200px; overflow: hidden';
  expect(stage.faults()).toContain('“follower” is clipped');
});
