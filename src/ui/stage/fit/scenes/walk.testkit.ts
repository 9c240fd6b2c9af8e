/**
 * Walks the built-in scenes. No text or control may be covered or clipped, and what a scene names must be visible, as must every message
 * in flight. "Checking the scenes" in docs/testing.md describes the variables.
 * Each usual screen has its own test file, so that workers and shards can share the walk.
 */
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { page, server } from 'vitest/browser';
import { IS_WHOLE } from '#testkit/sample';
import { currentCatalogue, setLanguage } from '../../../state/language/language.ts';
import { BUILT_IN_FILES } from '../built-in-scenes.testkit.ts';
import { mountStage } from '../mount.testkit.ts';
import {
  EMBED,
  LAPTOP,
  LARGE_PROJECTOR,
  NARROW_PROJECTOR,
  PHONE,
  PROJECTOR,
  type Screen,
  SMALL_LAPTOP,
  TALL_PHONE,
  USUAL_SCREENS,
} from '../screens.testkit.ts';

const { FLOTILLA_SCENES: selection, FLOTILLA_SCENES_SHOTS: shots, FLOTILLA_SCENES_LANG: language = 'en' } = import.meta.env;

type FilesByScreen = ReadonlyMap<Screen, readonly string[]>;

const SAMPLE: FilesByScreen = new Map([
  [LAPTOP, ['12b-inside-a-write', 'figure-7', '06-partition']],
  [PHONE, ['log-replication', '07-majority-is-not-enough', 'region-split']],
  [PROJECTOR, ['etcd-put', 'paper-figure-2', 'paper-figure-8']],
  [NARROW_PROJECTOR, ['04-log', 'unasked-read']],
]);

/** The whole walk also takes these files to less usual screens. */
const FURTHER_SCREENS: FilesByScreen = new Map([
  [SMALL_LAPTOP, ['figure-7', 'machine-gone']],
  [
    TALL_PHONE,
    [
      'log-replication',
      'paper-figure-4',
      'paper-figure-7',
      'exactly-once',
      '07-majority-is-not-enough',
      'fifty',
      '12f-inside-a-restart',
      'region-split',
      'full-disk',
    ],
  ],
  [LARGE_PROJECTOR, ['04-log']],
  [EMBED, ['leader-crash']],
]);

const screensIn = (table: FilesByScreen, id: string): Screen[] => [...table.keys()].filter((screen) => table.get(screen).includes(id));
const allScreensOf = (id: string): Screen[] => [...USUAL_SCREENS, ...screensIn(FURTHER_SCREENS, id)];

const ALL_IDS = BUILT_IN_FILES.map(({ id }) => id);
const SELECTED_IDS = !selection || selection === 'all' ? ALL_IDS : selection.split(',');

/** Declares a test for each file that is walked on one of `screens`. */
export function walkScenes(...screens: readonly Screen[]): void {
  beforeAll(chooseLanguage);
  afterAll(() => setLanguage('system'));

  test('the selection and the samples name only built-in files', () => {
    const named = [SELECTED_IDS, ...SAMPLE.values(), ...FURTHER_SCREENS.values()].flat();
    expect(named.filter((id) => !ALL_IDS.includes(id))).toEqual([]);
    expect(ALL_IDS).toEqual([...new Set(ALL_IDS)]);
  });

  for (const file of BUILT_IN_FILES.filter(({ id }) => SELECTED_IDS.includes(id))) {
    const wanted = IS_WHOLE || selection ? allScreensOf(file.id) : screensIn(SAMPLE, file.id);
    for (const screen of screens.filter((each) => wanted.includes(each))) {
      test(`${screen.name} ${file.id}: every scene shows its subject, and nothing is covered or clipped`, async () => {
        expect(await faultsOf(file, screen)).toEqual([]);
      });
    }
  }
}

async function chooseLanguage(): Promise<void> {
  if (language === 'en') return;
  if (language !== 'zh') throw new Error('FLOTILLA_SCENES_LANG must be en or zh.');
  setLanguage(language);
  await vi.waitUntil(() => currentCatalogue().language === language, 30_000);
}

async function faultsOf({ id, play }: (typeof BUILT_IN_FILES)[number], screen: Screen): Promise<string[]> {
  const { scenario, scenes } = play(screen);
  const stage = await mountStage(screen, scenario, scenes[0]);
  const faults: string[] = [];
  for (const scene of scenes) {
    if (scene !== scenes[0]) await stage.show(scene);
    faults.push(
      ...stage.faults(scene.subjects).map((fault) => `${screen.name} ${id}, scene ${scene.number}: ${fault.replace(/\s+/g, ' ')}`),
    );
    const path = `${server.config.root}/test-results/scenes/${screen.name}/${id}-${scene.number}.png`;
    if (shots) await page.screenshot({ element: stage.element, path });
  }
  return faults.sort();
}
