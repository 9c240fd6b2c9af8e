/** What the page needs for 200 MB of logs that are Raft's lines only, the worst there is: `npm run bench -- --logs`. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from 'playwright';
import { type Context, type Figure, figure } from './benchmark.ts';
import { inBrowser } from './in-browser.ts';

const IDS = ['118dbe2082688029', '3ce5c882ec976a40', '6d3800ef87bc25b1'];
/** Milliseconds between two campaigns. */
const APART = 1_500;
const LOOK_EVERY = 50;

/** `storm`: a member asks and those that hear a leader refuse. `elections`: each campaign is won. */
export type Kind = 'storm' | 'elections';

/** What the members write of a campaign, each its own lines. */
function campaign(kind: Kind, round: number): readonly (readonly string[])[] {
  const term = kind === 'storm' ? 2 : 2 + round;
  const asks = kind === 'storm' ? 0 : round % IDS.length;
  const [own = '', ...others] = [...IDS.slice(asks), ...IDS.slice(0, asks)];
  const entry = `[logterm: ${term - 1}, index: ${1_000 + round}`;
  const vote = kind === 'storm' ? 'PreVote' : 'Vote';
  const before = IDS[(asks + IDS.length - 1) % IDS.length];
  const asking = [
    `${own} is starting a new election at term ${term - 1}`,
    `${own} became ${kind === 'storm' ? 'pre-' : ''}candidate at term ${term}`,
    `${own} received Msg${vote}Resp from ${own} at term ${term}`,
    ...others.map((other) => `${own} ${entry}] sent Msg${vote} request to ${other} at term ${term}`),
  ];
  const told = others.map((other) => {
    if (kind === 'storm')
      return [
        `${other} ${entry}, vote: ${other}] ignored MsgPreVote from ${own} ${entry}] at term ${term}: lease is not expired (remaining ticks: 9)`,
      ];
    return [
      `${other} [term: ${term - 1}] received a MsgVote message with higher term from ${own} [term: ${term}]`,
      `${other} became follower at term ${term}`,
      `${other} ${entry}, vote: 0] cast MsgVote for ${own} ${entry}] at term ${term}`,
      `raft.node: ${other} lost leader ${before} at term ${term}`,
      `raft.node: ${other} elected leader ${own} at term ${term}`,
    ];
  });
  const won = [
    `${own} received MsgVoteResp from ${others[0]} at term ${term}`,
    `${own} has received 2 MsgVoteResp votes and 0 vote rejections`,
    `${own} became leader at term ${term}`,
    `raft.node: ${own} elected leader ${own} at term ${term}`,
  ];
  const all = [[...asking, ...(kind === 'storm' ? [] : won)], ...told];
  return IDS.map((_, i) => all[(i - asks + IDS.length) % IDS.length] ?? []);
}

/** The files' texts, of together so many million characters. */
export function raftLogs(kind: Kind, millions: number): readonly string[] {
  const texts = IDS.map(() => [] as string[]);
  for (let [round, length] = [0, 0]; length < millions * 1_000_000; round++) {
    const at = Date.UTC(2026, 0) + APART * round;
    campaign(kind, round).forEach((lines, i) => {
      lines.forEach((line, n) => {
        const ts = new Date(at + 2 * n).toISOString().replace('Z', `${100 + (round % 899)}Z`);
        const text = `{"level":"info","ts":"${ts}","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"${line}"}\n`;
        length += text.length;
        texts[i]?.push(text);
      });
    });
  }
  return texts.map((lines) => lines.join(''));
}

export interface PageCost {
  /** From the choice of the files to the report. */
  readonly seconds: number;
  /** Of processor, by the page's process with its workers. */
  readonly work: number;
  /** The most memory of its own that process had, in MB, and what it had before. The browser's program, which all its processes share, is not in it. */
  readonly peak: number;
  readonly before: number;
  /** The longest time between two pictures meanwhile, in milliseconds. */
  readonly picture: number;
}

export async function measureLogsInPage(root: string, dist: string, kind: Kind, millions: number): Promise<PageCost> {
  const folder = mkdtempSync(join(tmpdir(), 'flotilla-logs-'));
  try {
    const paths = raftLogs(kind, millions).map((text, i) => {
      const path = join(folder, `m${i + 1}.log`);
      writeFileSync(path, text);
      return path;
    });
    return await inBrowser(root, dist, (browser, address) => openIn(browser, address, paths));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

async function openIn(browser: Browser, address: string, paths: readonly string[]): Promise<PageCost> {
  const page = await browser.newPage({ reducedMotion: 'reduce' });
  await page.goto(`${address}?layout=lab`);
  await page.locator('[data-settled="true"]').waitFor();
  await page.keyboard.press('a');
  await page.getByRole('dialog').getByRole('button', { name: 'Log analysis' }).click();
  const input = page.locator('input[type="file"][multiple]').last();
  const pid = await processOf(browser);
  const [before, worked] = [memoryOf(pid), workOf(pid)];
  let peak = before;
  const watch = setInterval(() => {
    peak = Math.max(peak, memoryOf(pid));
  }, LOOK_EVERY);
  await page.evaluate(() => {
    const seen = { last: performance.now(), longest: 0 };
    Object.assign(window, { seen });
    const draw = (now: number) => {
      seen.longest = Math.max(seen.longest, now - seen.last);
      seen.last = now;
      requestAnimationFrame(draw);
    };
    requestAnimationFrame(draw);
  });
  const began = performance.now();
  await input.setInputFiles([...paths]);
  await page.getByRole('button', { name: 'Show step by step' }).waitFor({ timeout: 300_000 });
  clearInterval(watch);
  const seconds = (performance.now() - began) / 1_000;
  const picture = await page.evaluate(() => (window as unknown as { seen: { longest: number } }).seen.longest);
  return { seconds, work: workOf(pid) - worked, peak, before, picture };
}

/** Of the only page there is; the one that has worked most is not the browser's spare one. */
export async function processOf(browser: Browser): Promise<number> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  const pages = processInfo.filter(({ type }) => type === 'renderer').sort((a, b) => b.cpuTime - a.cpuTime);
  return pages[0]?.id ?? 0;
}

/** MB, as Linux counts them and Chromium's task manager shows them. */
export function memoryOf(pid: number): number {
  const [own, shared] = [/RssAnon:\s+(\d+) kB/, /RssShmem:\s+(\d+) kB/].map((field) => Number(field.exec(status(pid))?.[1]));
  return ((own ?? 0) + (shared ?? 0)) / 1_000;
}

const status = (pid: number) => readFileSync(`/proc/${pid}/status`, 'utf8');

/** Seconds of processor so far, a hundredth being the kernel's unit. */
export function workOf(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
  return (Number(fields[11]) + Number(fields[12])) / 100;
}

export async function benchmark({ root, dist, isSmoke }: Context): Promise<readonly Figure[]> {
  const figures: Figure[] = [];
  for (const kind of isSmoke ? (['storm'] as const) : (['storm', 'elections'] as const)) {
    const { seconds, work, before, peak, picture } = await measureLogsInPage(root, dist, kind, isSmoke ? 0.1 : 200);
    figures.push(
      figure(`${kind}: time to the report`, seconds, 's'),
      figure(`${kind}: CPU time`, work, 's'),
      figure(`${kind}: memory before`, before, 'MB'),
      figure(`${kind}: peak memory`, peak, 'MB'),
      figure(`${kind}: longest animation frame`, picture, 'ms'),
    );
  }
  return figures;
}
