/** The live region says what the narration shows, throughout playback. The clock is the test's. */
import { sampleOf } from '#testkit/sample';
import { EN } from '#view/text';
import { ClusterPage } from '../support/cluster-page.ts';
import { transport } from '../support/controls.ts';
import { expect, type Page, test } from '../support/test.ts';

/** A write with a dropped copy, a partition with a write on its minority side, and the heal. The link opens at the end. */
const SHARED_RUN =
  '#v1/nY7NCoMwEITfZc8rNKbSklcRD0EXK40mzY9UJO_eVSxCj70NM9_OzgoTKGi1GQsy1MbBToAQQAmB0IJaM4IGVddS4gpxccS4p1eiEBmcbMeGRLCO2W_u0pY9aWH9ZjVrkzZfQM4N1uJs6jwfIowUgu7ZKOUGVOVJOO3jcMzqvU0u7GvwuheVWDXNT-e_6-7Hutvl7HqQNoU2BjK_-QA?step=297';

const FRAME_MILLIS = 100;
/** Playback keeps a headline this long only if it also waits for the sentence under it, or for a distant event. */
const WAITING_MILLIS = 6_500;

/** Returns the narration as it is drawn, and the text of its live region. */
function look(page: Page) {
  return page.evaluate((label) => {
    const section = document.querySelector(`section[aria-label="${label}"]`);
    const headline = section.querySelector('h2, [style*="--ems"]');
    const sentence = [...headline.parentElement.querySelectorAll(':scope > p')].find(
      (each) => headline.compareDocumentPosition(each) & Node.DOCUMENT_POSITION_FOLLOWING,
    );
    const drawn = section.cloneNode(true);
    drawn.querySelector('[role="status"]').remove();
    return {
      headline: headline.textContent,
      sentence: (sentence?.querySelector(':scope > span:only-of-type:not([data-mention])') ?? sentence)?.textContent ?? '',
      drawn: drawn.textContent,
      spoken: section.querySelector('[role="status"]').textContent,
      isPaused: document.querySelector('[data-settled="true"]') !== null,
    };
  }, EN.screen.narration.label);
}

const linesOf = (spoken: string) => spoken.trim().split('\n').filter(Boolean);
/** The live region adds a full stop to a headline that has none. */
const withoutStop = (line: string) => line.replace(/\.$/, '');

/** Plays until `isOver`, checks that every spoken line is drawn, and returns each drawn text with its duration and all that was spoken. */
async function listen(page: Page, isOver: (seen) => boolean) {
  const [texts, lines] = [[], []];
  let lastSpoken = (await look(page)).spoken;
  for (let frame = 0; frame < 2_000; frame += 1) {
    await page.clock.fastForward(FRAME_MILLIS);
    const seen = await look(page);
    const last = texts.at(-1);
    if (last?.headline !== seen.headline || last.sentence !== seen.sentence) texts.push({ ...seen, millis: 0 });
    texts.at(-1).millis += FRAME_MILLIS;
    if (seen.spoken !== lastSpoken) {
      // The narration can change in the animation frame in which its predecessor is announced.
      const drawn = `${seen.drawn} ${last?.drawn}`;
      for (const line of linesOf(seen.spoken)) expect(drawn).toContain(withoutStop(line));
      lines.push(...linesOf(seen.spoken));
    }
    lastSpoken = seen.spoken;
    if (isOver(seen) && texts.at(-1).millis > 1_500) return { texts, speech: lines.join(' ') };
  }
  throw new Error('Playback has not ended.');
}

async function stopClock(page: Page): Promise<void> {
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 1_000));
}

const SCREENS = [
  ['the laboratory', { width: 1366, height: 641 }, ''],
  ['a phone', { width: 390, height: 664 }, ''],
  ['Present', { width: 1024, height: 768 }, '&screen=present'],
];

for (const [name, viewport, screen] of sampleOf(SCREENS, 3)) {
  test(`${name}: a replay speaks its headlines and the sentences for which it waits, and nothing that is not shown`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await page.clock.install();
    await page.goto(`./?layout=learn${screen === '' ? SHARED_RUN : SHARED_RUN.replace('step=297', 'step=58')}${screen}`);
    await expect(transport(page).narration.getByRole('status')).not.toBeEmpty();
    await new ClusterPage(page).settled();
    await stopClock(page);
    if (screen !== '') await page.keyboard.press('Space');
    else await page.getByRole('button', { name: EN.scenes.replay }).press('Enter');
    const { texts, speech } = await listen(page, ({ isPaused, headline }) => isPaused && headline.includes('discarded'));

    for (const { headline } of texts.filter(({ millis }) => millis > 1_100)) expect(speech).toContain(withoutStop(headline));
    const awaited = texts.filter(({ millis, sentence }) => millis > WAITING_MILLIS && sentence !== '');
    expect(awaited.length).toBeGreaterThanOrEqual(6);
    for (const { sentence } of [...awaited, texts.at(-1)]) expect(speech).toContain(sentence);
    // This general rule stands under several headlines, but playback never waits for it.
    expect(texts.map(({ sentence }) => sentence).join()).toContain('The leader commits its new entry once');
    expect(speech).not.toContain('The leader commits its new entry once');
  });
}

test('a first visit speaks its introduction, and neither Pause nor Play repeats anything', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.clock.install();
  await page.goto('./');
  await new ClusterPage(page).settled();
  await page.emulateMedia({ reducedMotion: null });
  await stopClock(page);
  await page.keyboard.press('Space');
  const { timer, majority, purpose, heartbeats } = EN.story.introduction;
  const first = await listen(page, ({ sentence }) => sentence === purpose);

  const { spoken } = await look(page);
  for (const button of [transport(page).play, transport(page).pause]) {
    await page.keyboard.press('Space');
    await page.clock.runFor(400);
    await expect(button).toBeVisible();
    expect((await look(page)).spoken).toBe(spoken);
  }

  const rest = await listen(page, ({ sentence }) => sentence.includes(heartbeats));
  const speech = `${first.speech} ${rest.speech}`;
  for (const sentence of [timer, majority, purpose, EN.story.rule.noOp, heartbeats])
    expect(speech.split(sentence), sentence).toHaveLength(2);
});
