/** The course: lessons are taken, challenges solved, and nothing gives an answer away. */

import { sampleOf } from '#testkit/sample';
import { expectNoViolation } from './support/axe.ts';
import { expectCommands } from './support/challenge.ts';
import { ClusterPage } from './support/cluster-page.ts';
import { dialogs, header, learn, presenter, transport } from './support/controls.ts';
import { expect, type Page, test } from './support/test.ts';

const lessonOf = (page: Page) => learn(page).lesson;

/** On the picture: a question may have buttons of the same name. */
const nodeOf = (page: Page, id: number) => page.locator(`[data-mark="node"][data-node="${id}"]`);

const courseButton = (page: Page) => header(page).learn;

/** Answers are then shown at once, so a journey takes as long as its clicks. */
const calm = (page: Page) => page.emulateMedia({ reducedMotion: 'reduce' });

test('an unlisted lesson is taken by keyboard alone, from its link to the next lesson', async ({ page }) => {
  await calm(page);
  await page.goto('./?lesson=lessons/02-election');
  const lesson = lessonOf(page);
  await expect(lesson).toContainText('Which node will time out first?');
  await page.keyboard.press('3');
  await expect(lesson).toContainText('Correct. Node 3 has not heard from a leader');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Enter');
  await expect(lesson).toContainText('Correct. Three of five votes are a majority');
  await page.keyboard.press('ArrowRight');
  await expect(lesson).toContainText('Crash the leader.');
  await page.keyboard.press('Enter');
  await expect(lesson).toContainText('Which node will be the next leader?');
  await page.keyboard.press('4');
  await expect(lesson).toContainText(/the next leader\?\s*Not quite\. You chose node 4\. The node with the least.*The answer is node 5\./);
  await expect(lesson).not.toContainText('The old leader restarts.');
  await page.keyboard.press('Enter');
  await expect(lesson).toContainText('The old leader restarts.');
  await page.keyboard.press('5');
  await expect(lesson).toContainText('Correct. Node 3 learns of term 2');
  await page.keyboard.press('Enter');
  await expect(lesson).toContainText('Lesson complete. Correct answers: 3 of 4.');
  await page.keyboard.press('Enter');
  await expect(lesson).toContainText('Which node wins term 1?');
});

const figure1 = (page) => page.getByRole('figure', { name: /^Watch: Figure 1/ });

test('Continue leads by keyboard through a chapter’s text, a run and a challenge', async ({ page }) => {
  await calm(page);
  await page.goto('./#learn');
  await expect(page.getByRole('main').getByRole('button').first()).toHaveText('Start: Why replicate?');
  await page.getByRole('main').getByRole('button').first().press('Enter');
  await expect(page.getByRole('article')).toContainText('any two majorities of the same nodes have a node in common.');
  await figure1(page).getByRole('link').press('Enter');
  const lesson = lessonOf(page);
  await lesson.getByRole('button', { name: 'Step 4 of 4' }).press('Enter');
  await expect(lesson).toContainText('Node 1 has crashed');
  await learn(lesson).next.press('Enter');
  await lesson.getByRole('button', { name: 'Continue: Why replicate?' }).press('Enter');
  await expect(figure1(page)).toBeFocused();
  await expect(figure1(page).getByRole('img', { name: 'done' })).toBeVisible();
  await expectNoViolation(page, ['light', 'dark'], 'a chapter');

  await page.goto('./#learn?chapter=restriction');
  await page.getByRole('link', { name: /Elect a short log/ }).press('Enter');
  await expectCommands(lesson, 0);
  for (const key of ['4', 't', 'Shift+E']) {
    await new ClusterPage(page).settled();
    await page.keyboard.press(key);
  }
  await lesson.getByRole('button', { name: 'Continue: Who may lead' }).press('Enter');
  await learn(page).allChapters.press('Enter');
  await expect(page.getByRole('link', { name: /Who may lead.*1 of/ })).toBeVisible();
});

test('the last of the steps that are chosen while the run opens is shown', async ({ page }) => {
  await calm(page);
  await page.goto('./#learn?chapter=consensus');
  await figure1(page).getByRole('link').waitFor();
  // Step 3 is chosen as soon as it is offered, and step 4 when the run has arrived there but the lesson does not show it yet.
  await page.evaluate(() => {
    const dot = (step) => document.querySelector(`[aria-label="Step ${step} of 4"]`);
    const frames = [];
    new MutationObserver((_changes, observer) => {
      if (dot(3) === null) return;
      if (frames.push(document.querySelector('[data-settled]').dataset.frame) === 1) dot(3).click();
      if (frames.filter((frame) => frame !== frames[0]).length < 2) return;
      observer.disconnect();
      dot(4).click();
    }).observe(document.body, { attributes: true, childList: true, subtree: true });
  });
  await figure1(page).getByRole('link').click();
  await expect(lessonOf(page)).toContainText('Node 1 has crashed');
});

test('a step that is focused while the run opens keeps the focus', async ({ page }) => {
  await page.goto('./#learn?chapter=consensus');
  await page.evaluate(() => {
    new MutationObserver((_changes, observer) => {
      document.querySelector('[aria-label="Step 4 of 4"]')?.focus();
      if (document.activeElement.ariaLabel === 'Step 4 of 4') observer.disconnect();
    }).observe(document.body, { childList: true, subtree: true });
  });
  await figure1(page).getByRole('link').click();
  await expect(learn(lessonOf(page)).start).toBeVisible();
  await expect(lessonOf(page).getByRole('button', { name: 'Step 4 of 4' })).toBeFocused();
});

test('after an answer by keyboard has been played, Enter continues', async ({ page }) => {
  await page.goto('./?lesson=lessons/02-election');
  const lesson = lessonOf(page);
  await lesson.getByRole('button', { name: /^Node 3, / }).press('Enter');
  await expect(lesson).toContainText('Watch what happens');
  await expect(lesson.getByRole('button', { name: 'Yes, all five' })).toBeFocused();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('lesson 4 is taken by touch, nodes are answers, and every choice is in sight', async ({ page }) => {
    await calm(page);
    await page.goto('./?lesson=lessons/04-log');
    const lesson = lessonOf(page);
    const stage = page.locator('[data-part="stage"]');
    await expect(stage).toHaveAttribute('data-view', 'logs');
    const place = await stage.boundingBox();
    await learn(lesson).start.tap();
    await expect(lesson.getByRole('button', { name: 'Show me' })).toBeInViewport({ ratio: 1 });
    const last = lesson.getByRole('button', { name: 'Once all five store it' });
    await expect(last).toBeInViewport({ ratio: 1 });
    await last.tap();
    await expect(lesson).toContainText(/You chose “Once all five store it”\..*The answer is “Once three nodes store it”\./);
    await learn(lesson).next.tap();
    await nodeOf(page, 3).tap();
    await expect(lesson).toContainText('Correct. The leader has advanced its commit index');
    expect(await stage.boundingBox(), 'the picture has not moved').toEqual(place);
  });
});

test('who reloads or leaves comes back to the same step; commands count on the picture; practice, and what is forgotten', async ({
  page,
}) => {
  await calm(page);
  const cluster = new ClusterPage(page);
  await page.goto('./?lesson=lessons/02-election');
  const lesson = lessonOf(page);
  await lesson.getByRole('button', { name: /^Node 3, / }).click();
  await lesson.getByRole('button', { name: 'Why?' }).click();
  await expect(page.getByRole('tabpanel', { name: /^Why/ })).toBeVisible();
  await lesson.getByRole('button', { name: 'No, three are enough' }).click();
  await learn(lesson).next.click();
  await expect(lesson).toContainText('Crash the leader.');
  await page.reload();
  await expect(lesson).toContainText('Crash the leader.');
  await learn(lesson).leave.click();
  await learn(page).backToLesson.click();
  await expect(lesson).toContainText('Crash the leader.');
  await cluster.settled();
  await nodeOf(page, 3).click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Crash/ }).click();
  await expect(lesson).toContainText('Which node will be the next leader?');
  // Anything else is a run of one's own, with a way back.
  await nodeOf(page, 1).click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Crash/ }).click();
  await expect(lesson).toBeHidden();
  await presenter(page).backToSlide.click();
  await expect(lesson).toContainText('Which node will be the next leader?');

  // Practice: one question after another; what has been done is kept, until it is forgotten.
  await courseButton(page).click();
  await expect(page.getByRole('link', { name: /Leader election.*0 of/ })).toBeVisible();
  await page.goto('./#?lesson=practice/1');
  for (const again of ['Another question', 'Another question']) {
    await expect(lesson.getByRole('heading').first()).toHaveText('Practice');
    await lesson.getByRole('button', { name: 'Show me' }).click();
    await expect(lesson).toContainText(/The answer is node \d\./);
    await lesson.getByRole('button', { name: again }).click();
  }
  await courseButton(page).click();
  await learn(page).resetProgress.click();
  await expect(page.getByRole('link', { name: /0 of/ })).toHaveCount(0);
  expect(await page.evaluate(() => localStorage.getItem('flotilla/course'))).toBeNull();
  await cluster.button('Undo').click();
  await expect(page.getByRole('link', { name: /Leader election.*0 of/ })).toBeVisible();
});

test('a lesson left halfway in 1.1.0 resumes from its chapter', async ({ page }) => {
  await page.goto('./#learn?chapter=restriction');
  await page.evaluate(() => localStorage.setItem('flotilla/course', '{"05-crash":2}'));
  await page.reload();
  await page.locator('[data-activity]', { hasText: 'in progress' }).click();
  await expect(page.locator('[data-stop^="2 "]')).toBeVisible();
});

test('a challenge announces what a command caused', async ({ page }) => {
  await page.goto('./#?lesson=challenges/21-split-vote-by-hand');
  await expect(learn(page).hint).toBeVisible();
  for (const key of ['1', 't']) await page.keyboard.press(key);
  await expect(page.getByRole('status').filter({ hasText: /candidate/ })).toHaveCount(1);
  for (const key of ['j', 'e']) await page.keyboard.press(key);
  await expect(page.getByRole('status').filter({ hasText: /votes for node 1/ })).toHaveCount(1);
});

test('the run plays the answer; a wrong guess has its reply, can be looked at again, and the lesson goes on by itself', {
  tag: '@long',
}, async ({ page }) => {
  await page.goto('./?lesson=lessons/02-election');
  const lesson = lessonOf(page);
  await lesson.getByRole('button', { name: /^Node 1, / }).click();
  await expect(lesson).toContainText('Watch what happens');
  await expect(lesson).toContainText('Compare the rings: the shortest one runs out first.');
  await learn(lesson).replay.click();
  await expect(lesson).toContainText('Watch what happens');
  await learn(lesson).next.click();
  await lesson.getByRole('button', { name: 'No, three are enough' }).click();
  // Where nothing is asked it goes on when the text has been read.
  await expect(lesson.getByRole('button', { name: 'Stay here' })).toBeVisible();
  await learn(lesson).next.evaluate((button) => {
    for (const reading of button.getAnimations({ subtree: true })) reading.finish();
  });
  await expect(lesson).toContainText('Crash the leader.');
  await expectNoViolation(page, ['light', 'dark'], 'a question of a lesson');
});

test.describe('with a screen reader on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 } });

  test('lesson 6 is followed by what is spoken and by the text view alone, and neither gives an answer away', async ({ page }) => {
    await calm(page);
    await page.goto('./?lesson=lessons/06-partition&tab=text');
    const spoken = lessonOf(page).getByRole('status');
    const nodes = page.getByRole('article', { name: 'State as text' }).getByRole('region', { name: 'Nodes' });
    await expect(spoken).toContainText('Node 2 is the leader, and every node has x = 1.');
    // From here on nobody looks: the picture is gone.
    await page.locator('[data-part="stage"]').evaluate((stage: HTMLElement) => {
      stage.style.visibility = 'hidden';
    });
    const press = async (...keys: readonly string[]) => {
      for (const key of keys) await page.keyboard.press(key);
    };
    const asked = (question: string) => expect(page.getByRole('group', { name: question }).locator(':focus')).toBeVisible();
    await press('Enter');
    await expect(spoken).toContainText('Nodes 2 and 3 can still reach each other');
    await asked('How many leaders will there be in a moment?');
    await expect(nodes).toContainText('Node 2 is the leader of term 1');
    expect(await wordsOf(page)).not.toMatch(/two leaders|2 leaders|can elect|cannot commit|timer fires/i);
    await page.getByRole('tab', { name: 'Events', exact: true }).evaluate((tab: HTMLElement) => tab.click());
    await expect(page.getByRole('tabpanel')).toContainText('hidden until you answer');
    // The diagram ends at the question, before the second term begins.
    await page.locator('[data-view-name="space-time"]').evaluate((button: HTMLElement) => button.click());
    await expect(page.locator('[data-part="main-view"]')).toContainText('t1');
    await expect(page.locator('[data-part="main-view"]')).not.toContainText(/t2|term 2/);
    await page.getByRole('tab', { name: 'Inspector' }).evaluate((tab: HTMLElement) => tab.click());
    await lessonOf(page).getByRole('button', { name: 'Two' }).focus();
    await press('Enter');
    await expect(spoken).toContainText('Correct. Node 2 is still the leader for term 1, and node 5 has been elected for term 2.');
    await expect(nodes).toContainText(/Node 5 is the leader of term 2/);
    await press('Enter');
    await asked('Which write will succeed?');
    await press('Tab', 'Enter');
    await expect(spoken).toContainText('Correct. Blue is stored on three of five nodes, so it is committed.');
    await expect(spoken).toContainText('Heal the partition.');
    await press('Enter');
    await asked('What will x be once the partition has healed?');
    await press('Tab', 'Enter');
    await expect(spoken).toContainText('Correct. Node 2 sees term 2');
    await press('Enter');
    await expect(spoken).toContainText('Lesson complete.');
  });
});

/** All words of the page, for eyes and for screen readers, without the choices themselves. */
const wordsOf = (page: Page) =>
  page.evaluate(() => {
    const choices = [...document.querySelectorAll('fieldset button, [aria-label="Presentation"] li')];
    const names = [...document.querySelectorAll('[aria-label], [title]')].filter(
      (element) => element.checkVisibility() && !choices.includes(element),
    );
    const labels = names.flatMap((element) => [element.getAttribute('aria-label'), element.getAttribute('title')]);
    // The live region reads the choices out, so each stands twice on the page.
    const texts = [...choices, ...choices].reduce(
      (text, choice) => text.replace(choice.lastChild?.textContent ?? '', ''),
      document.body.innerText,
    );
    return [texts, ...labels].join('\n');
  });

test('nothing on the page or in Present gives away the answer to a lesson’s first question', async ({ page, firstVisit }) => {
  const lessons = [
    ['02-election', 0, /node 3.{0,40}(about|candidate|first)|timer (is about|fires)/i],
    ['06-partition', 1, /two leaders|2 leaders|can elect|cannot commit/i],
    ['07-majority-is-not-enough', 2, /(cannot|can’t) commit|not committed/i],
    ['08-returner', 0, /repeated elections|keeps? increasing/i],
  ] as const;
  for (const [id, goOn, answer] of sampleOf(lessons, 4)) {
    await firstVisit(id, async () => {
      await calm(page);
      await page.goto(`./?lesson=lessons/${id}&tab=text`);
      const cluster = new ClusterPage(page);
      const lesson = lessonOf(page);
      await expect(lesson).toBeVisible();
      await expect(page.getByRole('article', { name: 'State as text' })).toBeVisible();
      for (let i = 0; i < goOn; i += 1) await lesson.getByRole('button', { name: i === 0 ? 'Start' : 'Next' }).click();
      const question = await lesson
        .getByRole('group')
        .locator('legend')
        .evaluate((legend) => legend.firstChild?.textContent ?? '');
      await cluster.settled();
      expect(await wordsOf(page)).not.toMatch(answer);
      await page.keyboard.press('p');
      const wall = presenter(page).slide;
      await expect(wall).toBeVisible();
      // Where the lesson has not begun, how to vote comes first.
      for (let i = goOn === 0 ? 0 : 1; i < 2; i += 1) await page.keyboard.press('ArrowRight');
      await expect(wall).toContainText(question);
      await cluster.settled();
      expect(await wordsOf(page)).not.toMatch(answer);
    });
  }
});

test('an audience is asked, sees the answer played, and goes on to the next lesson; the speaker has the replies', {
  tag: '@windows',
}, async ({ page, context }) => {
  await calm(page);
  await page.goto('./?lesson=lessons/03-split-vote');
  await expect(lessonOf(page)).toContainText('Which node wins term 1?');
  await page.keyboard.press('p');
  await expect(presenter(page).slide).toContainText('Learn why Raft randomizes');
  const wall = transport(page).narration;
  const opened = context.waitForEvent('page');
  await page.keyboard.press('n');
  const speaker = await opened;
  const next = () => presenter(speaker).nextScene.click();
  await next();
  await expect(wall).toContainText('Two candidates');
  await expect(speaker.getByText('This cluster has four nodes.')).toBeVisible();
  await next();
  await expect(wall).toContainText(/Which node wins term 1\?\s*A\s*Node 1\s*B\s*Node 2\s*C\s*Neither/);
  await expect(page.getByRole('region', { name: 'Voting card' })).toContainText('Vote by show of hands.');
  await expect(speaker.locator('[data-part="next-slide"] [data-mark="node"]')).toHaveCount(4);
  await expect(speaker.getByRole('listitem').filter({ hasText: 'A Node 1' })).toContainText('reaches only one of the two followers');
  await next();
  await expect(wall).toContainText(/A split vote\s*Scene 2\/4\s*Answer:\s*C\s*Neither/);
  for (let i = 0; i < 4; i += 1) await next();
  await expect(wall).toContainText('Next: Log replication');
  await next();
  await expect(wall).toContainText('The log');

  // Who listens holds up a phone: one colour and one letter, all over.
  await speaker.goto('./?card');
  await speaker.getByRole('button', { name: 'B' }).click();
  const card = await speaker.getByRole('button', { name: /^B/ }).boundingBox();
  const { width = 0, height = 0 } = speaker.viewportSize() ?? {};
  expect((card?.width ?? 0) * (card?.height ?? 0)).toBeGreaterThan(0.8 * width * height);
});

test('challenge 1 is solved by hand, and its link opens the solution for somebody else', async ({ page, browser }) => {
  await calm(page);
  const cluster = new ClusterPage(page);
  await page.goto('./?lesson=challenges/01-two-leaders');
  const challenge = lessonOf(page);
  await expectCommands(challenge, 0);
  await cluster.settled();
  await nodeOf(page, 3).click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Isolate/ }).click();
  await expectCommands(challenge, 1);
  for (const key of '++') await page.keyboard.press(key);
  await expect(challenge).toContainText(/Solved\.\s*Two nodes can act as the leader only in different terms/, { timeout: 60_000 });
  await cluster.pause();
  await learn(challenge).shareSolution.click();
  const link = dialogs(page).link;
  await expect(link).toHaveValue(/#/);
  const context = await browser.newContext();
  const other = await context.newPage();
  await other.goto(await link.inputValue());
  await new ClusterPage(other).settled();
  await expect(other.getByRole('button', { name: /^Node \d, leader, / })).toHaveCount(2);
  await expect(lessonOf(other)).toContainText(/Solved\.\s*Two nodes can act as the leader only in different terms/);
  expect(await other.evaluate(() => localStorage.getItem('flotilla/course'))).toBeNull();
  await context.close();
});

test('challenge 6 says which part of its goal is unmet, counts the time, and offers no forbidden command', async ({ page }) => {
  await calm(page);
  const cluster = new ClusterPage(page);
  await page.goto('./?lesson=challenges/06-standstill');
  const challenge = lessonOf(page);
  const parts = challenge.getByRole('list', { name: 'Goal progress' }).getByRole('listitem');
  await expect(parts).toHaveText(['Not met: No node is the leader', 'Not met: Held for 0.0 of 2 s (simulated)']);
  await cluster.settled();
  for (const [i, id] of [1, 2, 4].entries()) {
    await nodeOf(page, id).click({ button: 'right' });
    await page
      .getByRole('menuitem', { name: /^Crash/ })
      .first()
      .click();
    await expectCommands(challenge, i + 1);
  }
  await expect(challenge).toContainText('Crashing its followers stops commits, but does not make it step down.');
  await expect(page.getByRole('group', { name: 'Actions' }).getByRole('button')).toHaveText([/^Crash/, 'Faults']);
  await expect((await cluster.menu('faults')).getByRole('button')).toHaveText(['Crash a follower']);
  await page.keyboard.press('Escape');
  // Restarting is forbidden, so the menu and the palette lack it, and the key refuses it.
  await nodeOf(page, 1).click({ button: 'right' });
  await expect(page.getByRole('menuitem')).toHaveText(['Show details']);
  await page.keyboard.press('Escape');
  await page.keyboard.press('Control+k');
  await page.keyboard.type('node 1:');
  await expect(page.getByRole('option', { name: /^Node 1: Show details/ })).toBeVisible();
  await expect(page.getByRole('option', { name: /^Node 1: Restart/ })).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  for (const key of '1k') await page.keyboard.press(key);
  await expect(page.getByRole('alert')).toContainText('This command is not available here.');
  await expectCommands(challenge, 3);
  await page.locator('[data-act="crash"]').click();
  await expect(parts.first()).toHaveText('Met: No node is the leader');
  // At the automatic speed, every timeout of the last node is a headline to read.
  await (await cluster.menu('speed')).getByRole('button', { name: 'Play at constant speed' }).click();
  await cluster.faster(5);
  await expect(challenge).toContainText('Solved.', { timeout: 60_000 });
  await expect(challenge).toContainText('Your commands: 4 (best known: 3)');
  await expect(challenge.getByRole('heading', { name: /^Leave the cluster without a leader/ })).toBeInViewport();
});

test('a misconception has a short link, and leads to the chapter that explains it; Chinese speaks Chinese', async ({ browser }) => {
  const permissions = ['clipboard-read', 'clipboard-write'];
  const context = await browser.newContext({ locale: 'zh-CN', reducedMotion: 'reduce', permissions });
  const page = await context.newPage();
  await page.goto('./?lesson=misconceptions/03-only-one-leader');
  const lesson = page.getByRole('region', { name: '课程内容' });
  await lesson.getByRole('button', { name: '开始' }).click();
  await expect(lesson).toContainText('任期 2');
  await lesson.getByRole('button', { name: '继续' }).click();
  await expect(lesson.getByRole('button', { name: '继续：领导者选举' })).toBeVisible();
  expect(await lesson.innerText()).not.toMatch(/\b(?!etcd)[a-z]{4,}/);
  await expectNoViolation(page, ['light', 'dark'], 'the end of a misconception in Chinese');
  await lesson.getByRole('button', { name: '复制链接' }).click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/\/\?lesson=misconceptions\/03-only-one-leader$/);
  await context.close();
});

test('the goal of a challenge never stands over the previous run', async ({ page }) => {
  await new ClusterPage(page).open('#leader-crash');
  const scenarioAtGoal = page.evaluate(
    () =>
      new Promise((resolve) => {
        new MutationObserver(() => {
          if (document.querySelector('section[aria-label="Lesson"]'))
            resolve(document.querySelector('header [aria-label^="Scenario: "]').getAttribute('aria-label'));
        }).observe(document.body, { childList: true, subtree: true });
        location.assign('#?lesson=challenges/17-quorum-lost-for-good');
      }),
  );
  expect(await scenarioAtGoal).toMatch(/quorum/i);
});

test('with reduced motion, a lesson starts a worker and a database for each node', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#?lesson=lessons/04-log');
  await learn(page).start.click();
  await expect.poll(() => page.workers().length).toBeGreaterThanOrEqual(5);
  await expect.poll(() => page.evaluate(async () => (await indexedDB.databases()).length)).toBeGreaterThanOrEqual(5);
});
