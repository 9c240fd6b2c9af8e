/** A scene's text, its question and the longest feedback fit around the stage. The stage's own walk is in src/ui/stage/fit. */
import { COURSE, PRESETS, placeAfter, placeAt, playCourse, readScenarioFile, restOf, runScenarioFile, stopsOf, wantedAct } from '#scenario';
import { sampleSize } from '#testkit/sample';
import { layoutFaults } from '#testkit/ui/stage/fit/layout-faults';
import { ClusterPage } from '../support/cluster-page.ts';
import { loadPrograms } from '../support/programs.ts';
import { expect, type Page, test } from '../support/test.ts';

const SIZES = [
  { width: 1280, height: 720 },
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
  { width: 1920, height: 1080 },
];
const FILES = [...PRESETS.map((preset) => ({ ...preset, kind: 'preset' })), ...COURSE.filter(({ kind }) => kind !== 'challenges')];

/** The file, place and width of each walk. Every place occurs at every size. A sample takes only the first. */
const WALKS = [
  '07-majority-is-not-enough page 390',
  'machine-gone embed 1280',
  'figure-7 page 1280',
  'etcd-put present 1280',
  '12b-inside-a-write page 1366',
  'unasked-read present 1366',
  '06-partition embed 1366',
  'log-replication page 390',
  'exactly-once present 390',
  'paper-figure-7 embed 390',
  '04-log present 1920',
  '12-restored-backup page 1920',
  'cut-at-damage embed 1920',
  'paper-figure-2 present 1280',
  'paper-figure-4 page 390',
  'paper-figure-8 present 1280',
  'fifty page 390',
  '02-stored-on-a-majority present 1280',
  '12f-inside-a-restart page 390',
  'region-split page 390',
  'full-disk page 390',
];

function walks() {
  return WALKS.slice(0, sampleSize(WALKS.length, 1)).map((name) => {
    const [id, place, width] = name.split(' ');
    return { file: FILES.find((file) => file.id === id), place, size: SIZES.find((size) => size.width === Number(width)) };
  });
}

type Inspect = (name: string, frame: number) => Promise<void>;

async function open(page: Page, place: string, parameters: Record<string, string>, fragment: string): Promise<ClusterPage> {
  const cluster = new ClusterPage(page);
  await page.goto(`./?${new URLSearchParams({ ...(place === 'embed' && { embed: '1' }), ...parameters })}${fragment}`);
  await cluster.settled();
  if (place !== 'present') return cluster;
  await page.keyboard.press('p');
  await expect(page.locator('[data-ink] [data-part="stage"]')).toBeVisible();
  return cluster;
}

async function walkPreset(page: Page, { id, text }, place: string, inspect: Inspect): Promise<void> {
  const { file } = readScenarioFile(text);
  const run = runScenarioFile(file, { program: await loadPrograms() });
  const cluster = await open(page, place, {}, `#${id}`);
  // Scenes at one frame are shown as one.
  const scenes = run.steps.filter((scene, i) => run.steps[i + 1]?.frame !== scene.frame);
  for (const [i, scene] of scenes.entries()) {
    if (i > 0) await (place === 'present' ? page.keyboard.press('PageDown') : cluster.follow(`#${id}?step=${scene.frame}`));
    await inspect(`${i + 1} ${scene.name}`, scene.frame);
  }
}

async function playLesson(id: string) {
  const playing = playCourse(id, 'en', { program: await loadPrograms() });
  for (;;) {
    const { done, value } = playing.next();
    if (done) return value;
  }
}

async function walkLesson(page: Page, { id, kind }, place: string, inspect: Inspect): Promise<void> {
  const run = await playLesson(id);
  const { steps } = run;
  const look = (at) => inspect(`${at.step + 1}${at.hasActed ? 'b' : ''} ${steps[at.step].name}`, restOf(steps, at));
  await open(page, place, { lesson: `${kind}/${id}` }, '');
  if (place === 'present') {
    for (const stop of stopsOf(steps).slice(0, -1)) {
      await page.keyboard.press('PageDown');
      await expect(page.locator('[data-ink] [data-stop]')).toHaveAttribute('data-stop', `${stop.step} ${stop.hasActed}`);
      await look(stop);
    }
    return;
  }
  const caption = page.locator('[data-part="sentence"]');
  for (let at = placeAt(0); at.step < steps.length; at = placeAfter(steps, at)) {
    await expect(caption.locator('[data-stop]')).toHaveAttribute('data-stop', `${at.step} ${at.hasActed}`);
    await look(at);
    // After a wrong answer the correction comes alone, before the step's own question or command.
    const step = steps[at.step];
    if (!at.hasActed && steps[at.step - 1]?.question && (step.question || step.you)) {
      await caption.locator('button[data-kind="strong"]').press('Enter');
      await look(at);
    }
    const question = wantedAct(run, at) === undefined ? steps[at.step].question : undefined;
    // A wrong answer gets the longest feedback. The keyboard is used because after a click a lesson goes on by itself.
    const wrong = question?.choices.findIndex(({ isRight }) => !isRight);
    const mainButton = caption.locator('button[data-kind="strong"]:not([aria-disabled="true"])');
    const button = question ? caption.locator('fieldset > button').nth(wrong) : mainButton;
    await button.press('Enter');
  }
}

test.describe.configure({ mode: 'parallel' });

for (const size of SIZES) {
  test.describe(`${size.width}x${size.height}`, () => {
    const isPhone = size.width < 500;
    test.use({ viewport: size, reducedMotion: 'reduce', hasTouch: isPhone, isMobile: isPhone });
    for (const { file, place } of walks().filter((walk) => walk.size === size)) {
      test(`${file.id}, ${place}: every caption fits, and covers nothing`, async ({ page }) => {
        const inspect: Inspect = async (name, frame) => {
          await expect(page.locator('[data-settled="true"]')).toHaveAttribute('data-frame', `${frame}`);
          await expect(page.locator('[data-part="main-view"]:empty')).toHaveCount(0);
          await expect.poll(() => page.evaluate(layoutFaults), `scene ${name}`).toEqual([]);
        };
        await (file.kind === 'preset' ? walkPreset : walkLesson)(page, file, place, inspect);
      });
    }
  });
}
