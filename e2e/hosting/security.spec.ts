/** What a page that opens strangers' links must withstand. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { BOOKMARK_LENGTH, encodeLink, plainOf } from '#scenario';
import { DEFAULT_SETUP } from '#sim';
import { sampleOf } from '#testkit/sample';
import { ClusterPage } from '../support/cluster-page.ts';
import { expect, test } from '../support/test.ts';

test('the policy admits only the page’s own files, and the browser refuses markup, other scripts, evaluation and connections', async ({
  page,
  request,
  complaints,
}) => {
  const html = (await (await request.get('./')).text()).replaceAll('&#39;', "'");
  const policy = /<meta http-equiv="Content-Security-Policy" content="([^"]*)"/.exec(html)?.[1]?.split('; ');
  const inlineScripts = Array.from(html.matchAll(/<script>(.*?)<\/script>/gs), ([, source]) => source);
  expect(inlineScripts).toHaveLength(1);
  expect(policy).toEqual(
    expect.arrayContaining([
      "default-src 'none'",
      `script-src 'self' 'sha256-${createHash('sha256').update(inlineScripts[0]).digest('base64')}'`,
      "worker-src 'self'",
      "style-src 'self'",
      "connect-src 'none'",
      "base-uri 'none'",
      "form-action 'none'",
      "require-trusted-types-for 'script'",
    ]),
  );
  expect(policy?.join()).not.toContain('unsafe');
  // The policy holds for what comes after it.
  expect(html.indexOf('Content-Security-Policy')).toBeLessThan(html.indexOf('<script'));

  const cluster = new ClusterPage(page);
  await cluster.open();
  const outcomes = await page.evaluate(async () => {
    const refused = async (act: () => unknown) => {
      try {
        return { done: await act() };
      } catch {
        return 'refused';
      }
    };
    const element = document.createElement('div');
    const runs = () => {
      const script = document.createElement('script');
      script.text = 'window.hostile = true';
      document.head.append(script);
    };
    return {
      markup: await refused(() => Reflect.set(element, 'innerHTML', '<img>')),
      inline: await refused(runs),
      worker: await refused(() => new Worker('data:text/javascript,1')),
      module: await refused(() => import('data:text/javascript,1' as string)),
      evaluation: await refused(() => new Function('return 1')()),
      connection: await refused(() => fetch('./favicon.svg')),
      policy: await refused(() => Reflect.get(globalThis, 'trustedTypes').createPolicy('another', {})),
      ran: Reflect.has(globalThis, 'hostile'),
    };
  });
  expect(outcomes).toEqual({
    markup: 'refused',
    inline: 'refused',
    worker: 'refused',
    module: 'refused',
    evaluation: 'refused',
    connection: 'refused',
    policy: 'refused',
    ran: false,
  });
  // The browser has told of each of them, and so would any journey that met one.
  await expect.poll(() => complaints.length).toBeGreaterThanOrEqual(8);
  // Nothing is told by a page that is gone.
  await page.close();
  complaints.length = 0;
});

/** What a stranger may put into a link wherever the format has room for words. */
const ALL: readonly string[] = JSON.parse(readFileSync(new URL('hostile-labels.json', import.meta.url), 'utf8'));
/** What hides a part of itself is refused before it reaches the page. */
const REFUSED = ALL.filter((label) => plainOf(label) !== label);
const LABELS = ALL.filter((label) => plainOf(label) === label);
/** What text that is taken for markup would leave behind. */
const MARKUP =
  'script, iframe, object, embed, img, base, form, link, style, meta, [onerror], [onload], [onclick], [srcdoc], [href^="java"]';

/** A run called like the first of them, in which a client puts all of them as keys and values, with bookmarks of those names. */
async function linkOf(labels: readonly string[]): Promise<string> {
  const cluster = { ...DEFAULT_SETUP, voters: 3, firstTimeouts: [150, 290, 295] };
  const acts = labels.map((label, i) => {
    const command = { type: 'request', node: 1, op: { type: 'put', key: label, value: label } } as const;
    return { after: PUT_AFTER + i, command };
  });
  const bookmarks = labels.map((label, i) => ({ frame: PUT_AFTER + i + 1, name: label.slice(0, BOOKMARK_LENGTH) }));
  const step = PUT_AFTER + labels.length;
  return encodeLink({ scenario: { version: 1, name: labels[0] ?? '', seed: 1, cluster, acts }, step, bookmarks }, () => undefined);
}

/** So many fit into the list of events without scrolling. */
const AT_ONCE = 10;
/** By then node 1 leads. */
const PUT_AFTER = 40;

test('a link with text that hides a part of itself is refused with a sentence', async ({ page }) => {
  expect(REFUSED.length).toBeGreaterThan(0);
  const cluster = new ClusterPage(page);
  await cluster.open();
  for (const label of REFUSED) {
    await cluster.follow(await linkOf([label]));
    await expect(page.getByText(/^This link does not contain a valid scenario/)).toBeVisible();
    await cluster.button('Dismiss').click();
  }
});

test('hostile labels stand on the page as text, as names, keys, values and bookmarks: nothing runs, nothing is asked for', async ({
  page,
}) => {
  expect(LABELS.length).toBeGreaterThanOrEqual(150);
  const noticed: string[] = [];
  page.on('dialog', (dialog) => {
    noticed.push(`dialog: ${dialog.message()}`);
    void dialog.dismiss();
  });
  page.on('popup', (popup) => noticed.push(`a window at ${popup.url()}`));
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.show('events');
  const markup = () => page.evaluate((kinds) => document.querySelectorAll(`#root :is(${kinds})`).length, MARKUP);
  const unseen = (labels: readonly string[]) =>
    page.evaluate((texts) => texts.filter((text) => !document.body.textContent.includes(text)), labels);
  let usual: number | undefined;
  const starts = [...LABELS.keys()].filter((at) => at % AT_ONCE === 0);
  for (const at of sampleOf(starts, 4)) {
    const labels = LABELS.slice(at, at + AT_ONCE);
    await cluster.follow(await linkOf(labels));
    await expect.poll(() => unseen(labels)).toEqual([]);
    await cluster.show('time');
    await expect(page.getByRole('heading', { name: 'Bookmarks' })).toBeVisible();
    // What stands behind a bar is the bookmark's note.
    const marks = labels.flatMap((label) => label.slice(0, BOOKMARK_LENGTH).split('|', 2));
    await expect.poll(() => unseen(marks.map((mark) => mark.trim()))).toEqual([]);
    usual ??= await markup();
    expect(await markup()).toBe(usual);
    await cluster.show('events');
  }
  expect(noticed).toEqual([]);
  expect(await page.evaluate(() => Reflect.has(globalThis, 'hostile'))).toBe(false);
});
