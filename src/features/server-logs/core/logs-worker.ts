/** The entry of the worker that reads logs. It keeps the files, not their text: what is quoted is read again. */
import { InputError, type InputFile, type InputProgress, openInput, type Source } from '#input';
import { deflate, inflate } from '#scenario';
import {
  isLaterReport,
  lineForm,
  logsFrom,
  neutral,
  type ObservedRun,
  observedFrames,
  observedRun,
  quotesOf,
  reducedText,
} from './index.ts';
import { readInput, type Skipped, saysSomething } from './log-input.ts';
import type { LogsReply, LogsRequest } from './protocol.ts';
import type { ReadLogs } from './reader.ts';
import { type Report, reportOf } from './report.ts';

/** Microseconds. */
const HALF_HOUR = 1_800_000_000;
/** Characters: the run needs some of the link, too. */
const LONGEST_LINK = 300_000;
/** Bytes. */
const LONGEST_REDUCED = 16_777_216;
/** Milliseconds between two reports of how far it is. */
const PACE = 100;

/** Milliseconds in which the requests for the lines of one finding arrive. */
const GATHER = 10;

let opened: readonly InputFile[] = [];

const say = (reply: LogsReply) => postMessage(reply);

addEventListener('message', async ({ data }: MessageEvent<LogsRequest>) => {
  try {
    await answer(data);
  } catch (error) {
    // The page hears of errors, but not of promises that break: it would wait for ever.
    reportError(error);
  }
});

async function answer(data: LogsRequest): Promise<void> {
  switch (data.type) {
    case 'read':
      return read(data.sources, data.format);
    case 'open':
      return open(data.link);
    case 'share':
      return share(data.isNeutral);
    case 'frames':
      if (run !== undefined) say({ type: 'frames', observed: observedFrames(run, data.around) });
      return;
    case 'quote':
      return quote(data);
  }
}

/** What a link holds of the logs that are open. */
let reduced: string | undefined;
let run: ObservedRun | undefined;

function report(logs: ReadLogs, skipped: readonly Skipped[] = []): void {
  run = observedRun(logs);
  const made = reportOf(logs, run, { skipped });
  reduced = reducedText(logs) ?? aroundCause(logs, made);
  say({ type: 'report', report: made });
}

function aroundCause(logs: ReadLogs, { findings: [main] }: Report): string | undefined {
  return main === undefined ? undefined : reducedText(logs, main.from - HALF_HOUR, main.from + HALF_HOUR);
}

function open(link: string): void {
  const text = inflate(link, LONGEST_REDUCED);
  const logs = text.ok ? logsFrom(text.value) : undefined;
  if (logs === undefined) say({ type: 'problem', problem: text.ok && isLaterReport(text.value) ? 'later-version' : 'bad-link' });
  else report(logs);
}

async function share(isNeutral: boolean): Promise<void> {
  const logs = reduced === undefined ? undefined : logsFrom(reduced);
  const shown = logs && isNeutral ? neutral(logs) : logs;
  const text = shown && reducedText(shown);
  const link = text === undefined ? undefined : await deflate(text);
  const fits = link !== undefined && link.length <= LONGEST_LINK;
  say({ type: 'link', link: fits ? link : undefined, replay: fits && shown ? reportOf(shown).replay : undefined });
}

async function read(sources: readonly Source[], format: string): Promise<void> {
  const form = lineForm(format);
  let isReading = false;
  let told = 0;
  const onProgress = ({ done, total }: InputProgress) => {
    if (!isReading || performance.now() - told < PACE) return;
    told = performance.now();
    say({ type: 'progress', part: done / Math.max(1, total) });
  };
  try {
    const input = await openInput(sources, { onProgress });
    isReading = true;
    const { logs, files, skipped } = await readInput(input, Date.now() * 1_000, form);
    isReading = false;
    opened = files;
    const isKnown = saysSomething(logs) || logs.counts.some(({ program }) => program !== undefined);
    if (form === undefined || isKnown) report(logs, skipped);
    else say({ type: 'problem', problem: 'no-fit' });
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    say({ type: 'unreadable', problem: error.problem });
  }
}

type QuoteRequest = Extract<LogsRequest, { readonly type: 'quote' }>;

const waiting: QuoteRequest[] = [];
let isQuoting = false;

/** Requests that arrive while the files are being read are answered together, in one more pass. */
async function quote(request: QuoteRequest): Promise<void> {
  waiting.push(request);
  if (isQuoting) return;
  isQuoting = true;
  try {
    await new Promise((resolve) => setTimeout(resolve, GATHER));
    while (waiting.length > 0) {
      const requests = waiting.splice(0);
      const around = Math.max(...requests.map((each) => each.around));
      // A file that has changed since it was chosen cannot be read again.
      const quotes = await quotesOf(
        opened,
        requests.map(({ place }) => place),
        around,
      ).catch((error) => {
        if (error instanceof InputError) return [];
        throw error;
      });
      for (const [i, { id, place }] of requests.entries())
        say({ type: 'quote', id, quote: quotes[i] ?? { first: place.line, lines: [], record: '' } });
    }
  } finally {
    isQuoting = false;
  }
}
