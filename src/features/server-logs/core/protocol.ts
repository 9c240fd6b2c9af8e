/** What the worker that reads logs is asked, and what it answers: plain data, and files, which the browser hands over without copying. */
import type { InputProblem, Source } from '#input';
import type { Place } from './facts.ts';
import type { ObservedFrames } from './frames/frames.ts';
import type { Quote } from './quotes.ts';
import type { Replay } from './replay/replay.ts';
import type { Report } from './report.ts';
import type { Micros } from './time.ts';

export type LogsRequest =
  /** `format`: how lines of the person's own lab are built, for `lineForm`; '' where nobody has said it. */
  | { readonly type: 'read'; readonly sources: readonly Source[]; readonly format: string }
  /** Facts of a link; see `link`. */
  | { readonly type: 'open'; readonly link: string }
  /** `isNeutral`: with other names and addresses. */
  | { readonly type: 'share'; readonly isNeutral: boolean }
  /** The run, frame by frame; of a long one the part around that moment. */
  | { readonly type: 'frames'; readonly around: Micros }
  /** So many lines before and after the place, too. */
  | { readonly type: 'quote'; readonly id: number; readonly place: Place; readonly around: number };

export type LogsReply =
  /** 0 to 1. */
  | { readonly type: 'progress'; readonly part: number }
  | { readonly type: 'report'; readonly report: Report }
  | { readonly type: 'frames'; readonly observed: ObservedFrames }
  | { readonly type: 'quote'; readonly id: number; readonly quote: Quote }
  /** The facts for a link, and the run that it opens. Undefined: there are too many. */
  | { readonly type: 'link'; readonly link: string | undefined; readonly replay: Replay | undefined }
  /** `no-fit`: no line is built as the person says, and no other one is known. */
  | { readonly type: 'problem'; readonly problem: 'bad-link' | 'later-version' | 'no-fit' }
  /** The input as a whole cannot be read. */
  | { readonly type: 'unreadable'; readonly problem: InputProblem };
