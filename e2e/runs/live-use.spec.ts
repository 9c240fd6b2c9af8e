/**
 * A seeded user lets time pass, as a lecturer does who talks, and then pauses, goes back or gives a command. The clock is the test's.
 * Tests of paused steps cannot see what these controls do after playback.
 */
import { isDeepStrictEqual } from 'node:util';
import { Random } from '#raft';
import { sampleOf, sampleSize } from '#testkit/sample';
import { EN } from '#view/text';
import { ClusterPage } from '../support/cluster-page.ts';
import { transport } from '../support/controls.ts';
import { expect, type Page, test } from '../support/test.ts';

/** The longest animation frame that playback counts in full. */
const FRAME_MILLIS = 100;
const USUAL_FRAME_MILLIS = 16;
/** The shortest hold is 1.2 seconds, and the narration follows playback with a delay of up to two such frames. */
const READABLE_MILLIS = 1_000;
/** The pixels by which a message that has almost reached its place may still move. */
const SETTLING = 1;
/** Messages that rest for this many animation frames are held for the reader, and are not just waiting for a node. */
const FRAMES_OF_HOLD = 30;
const LONGEST_TALK = 60;

const PLACES = [
  { name: 'the laboratory', address: '?layout=learn#calm-election?step=60', isPresented: false },
  { name: 'Present', address: '?layout=learn#calm-election?step=60&screen=present', isPresented: true },
  { name: 'free play on a slide', address: '#?screen=present&from=lesson&lesson=lessons/04-log', isPresented: true, isLesson: true },
];

/** Returns what the user sees: the step, the words, and the place of each message. */
function look(page: Page) {
  return page.evaluate((label) => {
    const texts = [...document.querySelectorAll(`section[aria-label="${label}"] :is(h2, p):not(.hidden-text, [role])`)];
    const headline = texts.find((each) => each.tagName === 'H2' || each.matches('[style*="--ems"]'));
    const tokens = [...document.querySelectorAll('[data-message]:not([data-look="none"], [opacity="0"])')];
    return {
      step: Number(document.querySelector('[data-settled]').dataset.frame),
      headline: headline?.textContent,
      sentence: texts[texts.indexOf(headline) + 1]?.textContent,
      tokens: Object.fromEntries(
        tokens.map((each) => [
          each.dataset.message,
          each
            .getAttribute('transform')
            .match(/-?[\d.]+/g)
            .map(Number),
        ]),
      ),
    };
  }, EN.screen.narration.label);
}

/**
 * Returns true if each message travels at a constant speed or rests, in three pictures taken at equal intervals. When time begins to stand
 * still, as it does for a slow node, the messages instead glide apart and slow down. Pause lets that glide end.
 */
function movesEvenly(first, second, third) {
  return Object.entries(third.tokens).every(([id, [x, y]]) => {
    const [from, via] = [first.tokens[id], second.tokens[id]];
    if (from === undefined || via === undefined) return false;
    return Math.hypot(x - 2 * via[0] + from[0], y - 2 * via[1] + from[1]) < SETTLING / 2;
  });
}

class User {
  /** The user has paused or stepped since playback last started. */
  hasPaused = false;

  constructor(page: Page, seed: number, isPresented: boolean) {
    Object.assign(this, { page, isPresented, cluster: new ClusterPage(page), random: new Random(seed) });
    this.pauseButton = isPresented ? page.getByRole('button', { name: EN.present.pause }) : transport(page).pause;
  }

  async isPlaying() {
    return (await this.page.locator('[data-settled="true"]').count()) === 0 && (await this.pauseButton.count()) > 0;
  }

  /** Lets time pass, and returns the headlines that were shown, each with its duration. */
  async wait(millis: number) {
    const shown = [];
    for (let passed = 0; passed < millis; passed += FRAME_MILLIS) {
      await this.page.clock.fastForward(FRAME_MILLIS);
      const { headline } = await look(this.page);
      if (shown.at(-1)?.headline !== headline) shown.push({ headline, millis: 0 });
      shown.at(-1).millis += FRAME_MILLIS;
    }
    return shown;
  }

  async until(isDone: () => Promise<boolean>, message: string) {
    await expect.poll(() => this.wait(FRAME_MILLIS).then(isDone), { message, intervals: [0] }).toBe(true);
  }

  async rest() {
    await this.until(async () => (await this.page.locator('[data-settled="true"]').count()) === 1, 'the run is paused');
    await this.wait(1_000);
  }

  async play() {
    if (await this.isPlaying()) return;
    await this.page.keyboard.press('Space');
    await this.until(() => this.isPlaying(), 'the run plays');
    this.hasPaused = false;
  }

  async talk(seconds: number) {
    await this.play();
    // The first headline began before the talk, and the last one goes on after it.
    const headlines = (await this.wait(1_000 * seconds)).slice(1, -1);
    expect(headlines.filter(({ millis }) => millis < READABLE_MILLIS)).toEqual([]);
  }

  /** Pauses, and checks that nothing changes. */
  async pause(picture = this.steadyPicture()) {
    const before = await picture;
    await this.page.keyboard.press('Space');
    await this.rest();
    this.hasPaused = true;
    const { tokens, ...after } = await look(this.page);
    expect(after).toEqual({ step: before.step, headline: before.headline, sentence: before.sentence });
    for (const [id, [x, y]] of Object.entries(before.tokens)) {
      expect(Math.hypot(tokens[id]?.[0] - x, tokens[id]?.[1] - y), `the distance that message ${id} has moved`).toBeLessThan(SETTLING);
    }
  }

  /** Plays animation frames of the usual length, and returns what the user then sees. */
  async glance(frames: number) {
    await this.page.clock.runFor(frames * USUAL_FRAME_MILLIS);
    return look(this.page);
  }

  /** Plays until the words and the step have caught up with the playhead and stay for a moment, and no message is gliding. */
  async steadyPicture() {
    let before = await this.glance(15);
    for (;;) {
      const [first, second, third] = [await this.glance(9), await this.glance(3), await this.glance(3)];
      if (before.step === third.step && before.headline === third.headline && movesEvenly(first, second, third)) return third;
      before = third;
    }
  }

  /** Plays single animation frames until the messages have rested and move on, which is when they are fastest. */
  async pictureAfterHold() {
    let picture = await this.glance(1);
    for (let framesAtRest = 0; ;) {
      const before = picture;
      picture = await this.glance(1);
      const isAtRest = Object.keys(before.tokens).length > 0 && isDeepStrictEqual(before.tokens, picture.tokens);
      if (!isAtRest && framesAtRest >= FRAMES_OF_HOLD) return picture;
      framesAtRest = isAtRest ? framesAtRest + 1 : 0;
    }
  }

  /** Gives a command, and checks whether the run then plays. */
  async command(give: () => Promise<unknown>) {
    const wasPlaying = await this.isPlaying();
    const hash = await this.cluster.hash();
    await give();
    await this.until(async () => (await this.cluster.hash()) !== hash, 'the run changes');
    await this.wait(500);
    expect(await this.isPlaying(), 'the run plays after the command').toBe(wasPlaying || (!this.hasPaused && !this.isPresented));
  }

  /** Writes by the toolbar's button, or by the leader's own. */
  write() {
    const atLeader = async () => {
      await this.press('[data-mark="node"][data-role="leader"]');
      await this.choose(this.page.locator('[data-part="actions"]').getByRole('button', { name: EN.views.shortActs.write }));
    };
    return this.command(this.random.below(2) === 0 ? atLeader : () => this.press('[data-act="write"]'));
  }

  /** Waits for a button that is about to appear, and presses it. */
  async choose(button) {
    await this.until(() => button.isVisible(), 'the button appears');
    // Two presses in quick succession would be a double click.
    await this.wait(1_000);
    await button.dispatchEvent('click');
    await this.page.evaluate(() => document.activeElement.blur());
  }

  press(selector: string) {
    return this.page.locator(selector).first().dispatchEvent('click');
  }

  async dropMessage() {
    const flying = this.page.locator('[data-message][data-status="flying"]:not([data-look="none"], [opacity="0"])');
    const count = await flying.count();
    if (count === 0) return;
    const id = await flying.nth(this.random.below(count)).getAttribute('data-message');
    await this.press(`[data-message="${id}"]`);
    await this.command(() => this.page.keyboard.press('d'));
    await expect(this.page.locator(`[data-message="${id}"][data-status="flying"]`)).toHaveCount(0);
  }

  async back() {
    const step = await this.cluster.frame();
    await this.page.keyboard.press('ArrowLeft');
    await this.until(async () => (await this.cluster.frame()) < step, 'the run goes back');
    await this.rest();
    this.hasPaused = true;
  }

  /** Talks through the result of a command, and then for longer. Two presses of Back must undo the longer talk, however long it was. */
  async talkAndGoBack(resultSeconds: number) {
    await this.talk(resultSeconds);
    const stepOfResult = await this.cluster.frame();
    await this.talk(LONGEST_TALK - resultSeconds - this.random.below(15));
    await this.back();
    await this.back();
    expect(await this.cluster.frame()).toBeLessThanOrEqual(stepOfResult);
  }
}

async function begin(page: Page, { address, isPresented, isLesson }, seed: number) {
  // Without the overlay's canvas, the messages are elements during playback too, and their places can be read.
  await page.addInitScript(() => Reflect.deleteProperty(HTMLCanvasElement.prototype, 'transferControlToOffscreen'));
  await page.clock.install();
  await page.goto(`./${address}`);
  const user = new User(page, seed, isPresented);
  await user.cluster.settled();
  if (isLesson) await page.keyboard.press('PageDown');
  await expect(user.cluster.leader()).toBeVisible();
  await user.cluster.settled();
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 5_000));
  return user;
}

test('Pause moves no message at the end of a hold, also if a command has started playback', async ({ page }) => {
  const user = await begin(page, PLACES[0], 1);
  await user.write();
  await user.pause(user.pictureAfterHold());
});

for (const [position, place] of sampleOf([...PLACES.entries()], 3)) {
  for (let round = 0; round < sampleSize(3, 1); round += 1) {
    const seed = Number(process.env.FLOTILLA_SEED ?? 1) + position + round * PLACES.length;
    test(`${place.name}: Pause, Back and commands after time has passed (seed ${seed})`, async ({ page }) => {
      const user = await begin(page, place, seed);
      for (let write = 0; write < 3; write += 1) {
        await user.write();
        await user.talk(0.5 + user.random.below(70) / 10);
        await user.pause();
        if (user.random.below(2) === 0) await user.dropMessage();
      }
      await user.play();
      await user.write();
      await user.talkAndGoBack(25);

      await user.command(async () => {
        await user.press('[data-menu="partition"]');
        await user.choose(page.getByRole('button', { name: EN.network.shapes.name['leader-in-majority'] }));
      });
      await user.talkAndGoBack(25);
      await user.talk(1 + user.random.below(8));
      await user.pause();
    });
  }
}
