/**
 * Walks the scenes of presets and lessons on the page, in Present and embedded. No text or control may be covered or clipped, and what a
 * scene points at must be visible, as must every message in flight.
 *
 * By default it walks a fixed sample. E2E_SCENES=all walks every file at every size, E2E_SCENES=figure-7,04-log only those files.
 * E2E_SCENES_SHOTS=DIR saves a screenshot of each scene, and E2E_SCENES_LANG=zh walks in Chinese.
 */
import { COURSE, PRESETS, placeAfter, placeAt, playCourse, readScenarioFile, restOf, runScenarioFile, stopsOf, wantedAct } from '#scenario';
import { type Flight, regionFrame } from '#sim';
import { sampleOf } from '#testkit/sample';
import { ClusterPage } from '../support/cluster-page.ts';
import { loadPrograms } from '../support/programs.ts';
import { expect, type Page, test } from '../support/test.ts';
import { layoutFaults } from './layout-faults.ts';
import { unpaintedMessages } from './painted-messages.ts';
import { hiddenSubjects, type Subject, subjectsOf } from './subjects.ts';

const SIZES = [
  { width: 1280, height: 720 },
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
  { width: 1920, height: 1080 },
];
const PLACES = ['page', 'present', 'embed'] as const;
const FILES = [...PRESETS.map((preset) => ({ ...preset, kind: 'preset' })), ...COURSE.filter(({ kind }) => kind !== 'challenges')];
const { E2E_SCENES: chosen, E2E_SCENES_SHOTS: shots, E2E_SCENES_LANG: language = 'en' } = process.env;

/** The file, place and width of each default walk. Every place occurs at every size, and CI's third has every place and size. */
const SAMPLE = [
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
  '07-majority-is-not-enough page 390',
  'fifty page 390',
  '02-stored-on-a-majority present 1280',
  '12f-inside-a-restart page 390',
  'region-split page 390',
  'full-disk page 390',
];

function walks() {
  const all = FILES.flatMap((file) => PLACES.flatMap((place) => SIZES.map((size) => ({ file, place, size }))));
  if (chosen !== undefined) return all.filter(({ file }) => chosen === 'all' || chosen.split(',').includes(file.id));
  return sampleOf(SAMPLE, 3).map((name) => all.find(({ file, place, size }) => name === `${file.id} ${place} ${size.width}`));
}

type Inspect = (name: string, frame: number, subjects: readonly Subject[], flights: readonly Flight[]) => Promise<void>;

const flightsAt = (run, scene, frame) => regionFrame(run.frames[frame], scene.region ?? 1).flights;

async function open(page: Page, place: string, parameters: Record<string, string>, fragment: string): Promise<ClusterPage> {
  const cluster = new ClusterPage(page);
  await page.goto(`./?${new URLSearchParams({ ...(place === 'embed' && { embed: '1' }), lang: language, ...parameters })}${fragment}`);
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
    await inspect(`${i + 1} ${scene.name}`, scene.frame, subjectsOf(run, scene, scene.frame, false), flightsAt(run, scene, scene.frame));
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
  const look = (at, isAsked) => {
    const step = steps[at.step];
    const frame = restOf(steps, at);
    // A question about a node is asked outside the node.
    const scene = isAsked && step.question?.choices.some(({ node }) => node !== 0) ? { ...step, inside: undefined } : step;
    return inspect(
      `${at.step + 1}${at.hasActed ? 'b' : ''} ${step.name}`,
      frame,
      subjectsOf(run, scene, frame, run.file.course.hide?.includes('logs')),
      flightsAt(run, scene, frame),
    );
  };
  await open(page, place, { lesson: `${kind}/${id}` }, '');
  if (place === 'present') {
    for (const stop of stopsOf(steps).slice(0, -1)) {
      await page.keyboard.press('PageDown');
      await expect(page.locator('[data-ink] [data-stop]')).toHaveAttribute('data-stop', `${stop.step} ${stop.hasActed}`);
      await look(stop, stop.hasActed);
    }
    return;
  }
  const caption = page.locator('[data-part="sentence"]');
  for (let at = placeAt(0); at.step < steps.length; at = placeAfter(steps, at)) {
    await expect(caption.locator('[data-stop]')).toHaveAttribute('data-stop', `${at.step} ${at.hasActed}`);
    await look(at, true);
    // After a wrong answer the correction comes alone, before the step's own question or command.
    const step = steps[at.step];
    if (!at.hasActed && steps[at.step - 1]?.question && (step.question || step.you)) {
      await caption.locator('button[data-kind="strong"]').press('Enter');
      await look(at, true);
    }
    const question = wantedAct(run, at) === undefined ? steps[at.step].question : undefined;
    // A wrong answer gets the longest feedback. The keyboard is used because after a click a lesson goes on by itself.
    const wrong = question?.choices.findIndex(({ isRight }) => !isRight);
    const button = question ? caption.locator('fieldset > button').nth(wrong) : caption.locator('button[data-kind="strong"]');
    await button.press('Enter');
  }
}

test.describe.configure({ mode: 'parallel' });

for (const size of SIZES) {
  test.describe(`${size.width}x${size.height}`, () => {
    const isPhone = size.width < 500;
    test.use({ viewport: size, reducedMotion: 'reduce', hasTouch: isPhone, isMobile: isPhone });
    for (const { file, place } of walks().filter((walk) => walk.size === size)) {
      test(`${file.id}, ${place}: every scene shows its subject, and nothing is covered or clipped`, async ({ page }) => {
        const faults = [];
        const inspect: Inspect = async (name, frame, subjects, flights) => {
          await expect(page.locator('[data-settled="true"]')).toHaveAttribute('data-frame', `${frame}`);
          let found = [];
          // A view may still be loading, or a transition running: only what stays wrong counts.
          for (const wait of [100, 300, 900]) {
            await page.waitForTimeout(wait);
            found = [...(await hiddenSubjects(page, subjects)), ...(await unpaintedMessages(page, flights)), ...(await layoutFaults(page))];
            if (found.length === 0) break;
          }
          faults.push(...found.map((fault) => `scene ${name}: ${fault}`));
          const number = name.split(' ')[0].replace(/^\d+/, (digits) => digits.padStart(2, '0'));
          if (shots !== undefined) await page.screenshot({ path: `${shots}/${place}-${size.width}/${file.id}-${number}.png` });
        };
        await (file.kind === 'preset' ? walkPreset : walkLesson)(page, file, place, inspect);
        expect(faults).toEqual([]);
      });
    }
  });
}
