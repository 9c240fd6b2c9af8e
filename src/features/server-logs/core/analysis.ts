/** The logs that the page has open. The files are kept, but not their text: quoted lines are read again. */
import { InputError, type InputFile, type InputProblem, type InputProgress, openInput, type Source } from '#input';
import { deflate, inflate } from '#scenario';
import type { Place } from './facts.ts';
import { type ObservedFrames, observedFrames } from './frames/frames.ts';
import { readInput, type Skipped, saysSomething } from './log-input.ts';
import { neutral } from './neutral.ts';
import { type Quote, quotesOf } from './quotes.ts';
import { lineForm } from './read/line-form.ts';
import type { ReadLogs } from './reader.ts';
import { isLaterReport, logsFrom, reducedText } from './reduced.ts';
import { type Report, reportOf } from './report.ts';
import { type ObservedRun, observedRun } from './run.ts';
import { MINUTE, type Micros } from './time.ts';

export type Problem =
  /** `no-fit`: no line has the user's format, or a known one. */
  | { readonly code: 'no-fit' | 'bad-link' | 'later-version' | 'stopped' | 'no-example' }
  | { readonly code: 'unreadable'; readonly cause: InputProblem }
  /** The files were read, but name no member. */
  | { readonly code: 'refused'; readonly report: Report };

/** If all facts are too many, a link holds those within this time of the main finding. */
const LINK_WINDOW = 30 * MINUTE;
/** The simulated run needs part of the link, too. */
const MAX_LINK_LENGTH = 300_000;
const MAX_INFLATED_BYTES = 16_777_216;

export class Analysis {
  #files: readonly InputFile[] = [];
  #run: ObservedRun | undefined;
  /** The facts that a link holds. */
  #reduced: string | undefined;

  /** `format` describes the lines of a lab; see `lineForm`. */
  async read(sources: readonly Source[], format: string, now: Micros, onPercent: (percent: number) => void): Promise<Report | Problem> {
    const form = lineForm(format);
    let [isReading, percent] = [false, 0];
    const onProgress = ({ done, total }: InputProgress): void => {
      const previous = percent;
      percent = Math.floor((100 * done) / Math.max(1, total));
      if (isReading && percent !== previous) onPercent(percent);
    };
    try {
      const input = await openInput(sources, { onProgress });
      isReading = true;
      const { logs, files, skipped } = await readInput(input, now, form);
      isReading = false;
      this.#files = files;
      const isKnown = saysSomething(logs) || logs.counts.some(({ program }) => program !== undefined);
      return form === undefined || isKnown ? this.#report(logs, skipped) : { code: 'no-fit' };
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      return { code: 'unreadable', cause: error.problem };
    }
  }

  open(link: string): Report | Problem {
    const text = inflate(link, MAX_INFLATED_BYTES);
    const logs = text.ok ? logsFrom(text.value) : undefined;
    return logs === undefined ? { code: text.ok && isLaterReport(text.value) ? 'later-version' : 'bad-link' } : this.#report(logs, []);
  }

  #report(logs: ReadLogs, skipped: readonly Skipped[]): Report | Problem {
    this.#run = observedRun(logs);
    const report = reportOf(logs, this.#run, { skipped });
    const [main] = report.findings;
    this.#reduced = reducedText(logs) ?? (main && reducedText(logs, main.from - LINK_WINDOW, main.from + LINK_WINDOW));
    return report.members.length === 0 ? { code: 'refused', report } : report;
  }

  /** Returns the facts for a link and their simulated run, or undefined if they do not fit. `isNeutral` replaces names and addresses. */
  async share(isNeutral: boolean): Promise<{ readonly link: string; readonly replay: Report['replay'] } | undefined> {
    const logs = logsFrom(this.#reduced ?? '');
    const shown = logs && isNeutral ? neutral(logs) : logs;
    const text = shown && reducedText(shown);
    const link = text && (await deflate(text));
    return shown && link && link.length <= MAX_LINK_LENGTH ? { link, replay: reportOf(shown).replay } : undefined;
  }

  frames(around: Micros): ObservedFrames | undefined {
    return this.#run && observedFrames(this.#run, around);
  }

  /** Returns no quotes if a file has changed since it was chosen, because it cannot be read again. */
  quotes(places: readonly Place[], around: number): Promise<readonly Quote[]> {
    return quotesOf(this.#files, places, around).catch((error) => {
      if (error instanceof InputError) return [];
      throw error;
    });
  }
}
