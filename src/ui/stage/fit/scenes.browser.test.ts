/**
 * Walks the built-in scenes. No text or control may be covered or clipped, and what a scene names must be visible, as must every message
 * in flight. "Checking the scenes" in docs/testing.md describes the variables and the list of known faults.
 */
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { commands, page, server } from 'vitest/browser';
import { IS_WHOLE } from '#testkit/sample';
import { currentCatalogue, setLanguage } from '../../state/language/language.ts';
import { BUILT_IN_FILES } from './built-in-scenes.testkit.ts';
import { mountStage } from './mount.testkit.ts';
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
} from './screens.testkit.ts';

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

const KNOWN_FAULTS_FILE = 'src/ui/stage/fit/known-faults.txt';
const IS_UPDATING = server.config.snapshotOptions.updateSnapshot === 'all';
const walkOf = (fault: string): string => fault.slice(0, fault.indexOf(','));
const readKnownFaults = async (): Promise<string[]> => (await commands.readFile(KNOWN_FAULTS_FILE)).split('\n').filter(Boolean);
let knownFaults = await readKnownFaults();

beforeAll(async () => {
  if (language === 'en') return;
  if (language !== 'zh') throw new Error('FLOTILLA_SCENES_LANG must be en or zh.');
  if (IS_UPDATING) throw new Error('The known faults are those of the English walk, so only that walk can update them.');
  setLanguage(language);
  await vi.waitUntil(() => currentCatalogue().language === language, 30_000);
});

afterAll(() => setLanguage('system'));

test('the selection, the samples and the known faults name only built-in files', () => {
  const named = [SELECTED_IDS, ...SAMPLE.values(), ...FURTHER_SCREENS.values()].flat();
  expect(named.filter((id) => !ALL_IDS.includes(id))).toEqual([]);
  const walks = ALL_IDS.flatMap((id) => allScreensOf(id).map(({ name }) => `${name} ${id}`));
  expect(knownFaults.filter((fault) => !walks.includes(walkOf(fault)))).toEqual([]);
  expect(ALL_IDS).toEqual([...new Set(ALL_IDS)]);
});

for (const { id, play } of BUILT_IN_FILES.filter((file) => SELECTED_IDS.includes(file.id))) {
  for (const screen of IS_WHOLE || selection ? allScreensOf(id) : screensIn(SAMPLE, id)) {
    const walk = `${screen.name} ${id}`;
    test(`${walk}: every scene shows its subject, and nothing is covered or clipped`, async () => {
      const { scenario, scenes } = play(screen);
      const stage = await mountStage(screen, scenario, scenes[0]);
      const faults: string[] = [];
      for (const scene of scenes) {
        if (scene !== scenes[0]) await stage.show(scene);
        faults.push(...stage.faults(scene.subjects).map((fault) => `${walk}, scene ${scene.number}: ${fault.replace(/\s+/g, ' ')}`));
        if (shots)
          await page.screenshot({
            element: stage.element,
            path: `${server.config.root}/test-results/scenes/${screen.name}/${id}-${scene.number}.png`,
          });
      }
      faults.sort();
      const expected = (): string[] => knownFaults.filter((fault) => language === 'en' && walkOf(fault) === walk);
      if (IS_UPDATING && `${faults}` !== `${expected()}`) {
        const others = (await readKnownFaults()).filter((fault) => walkOf(fault) !== walk);
        knownFaults = [...others, ...faults].sort();
        await commands.writeFile(KNOWN_FAULTS_FILE, knownFaults.map((fault) => `${fault}\n`).join(''));
      }
      expect(faults).toEqual(expected());
    });
  }
}
