/** Says where the time went, for the request and the outage that a step is about. */
import { type FrameNumber, lastAtMost, type VirtualTime } from '#sim';
import { opText } from '../log/request-text.ts';
import { countUpTo, type RequestFate } from '../summary/facts.ts';
import { type PathPart, pathOf } from '../summary/request-path.ts';
import { fateAt } from '../summary/request-record.ts';
import type { Share } from '../summary/shares.ts';
import { hasOutcomes, outagesBetween, type SummarizedRun, steadyWritesOf, summarize } from '../summary/summary.ts';
import type { Catalogue } from '../text/catalogue.ts';
import { milliseconds } from '../text/duration.ts';
import type { WhyText } from '../text/later/why.ts';
import { apportioned } from '../text/rounded-parts.ts';

export interface TimeSpent {
  readonly title: string;
  /** In the order of time. Both their lengths and their rounded times add up to the whole. */
  readonly parts: readonly SpentPart[];
}

interface SpentPart extends Pick<Share, 'kind' | 'length'> {
  readonly start: VirtualTime;
  readonly time: string;
  readonly text: string;
}

export interface ExplainedSteps {
  /** The step tells what has happened since this time. */
  readonly since: VirtualTime;
  readonly step: FrameNumber;
  /** The furthest step that the user has seen. "Why?" can lead back from it to a commit or a win, which comes before the result. */
  readonly reached: FrameNumber;
}

type Text = Catalogue & { readonly why: WhyText };

/** It reads no step after `reached`, so an outage can be shown only in part. */
export function timeSpentAt(run: SummarizedRun, { since, step, reached }: ExplainedSteps, text: Text): readonly TimeSpent[] {
  if (!hasOutcomes(run.setup()) || step === 0) return [];
  const from = Math.max(
    0,
    lastAtMost(step, (number) => run.frame(number).time, since),
  );
  const isTold = ({ committed, answered }: RequestFate): boolean =>
    (answered?.latency ?? 0) > 0 && [committed, answered].some((fact) => fact !== undefined && fact.frame > from && fact.frame <= step);
  const outage = outagesBetween(run, from, reached).findLast(({ start }) => start.frame < step);
  const { all } = steadyWritesOf(run, reached);
  const count = countUpTo(all, step);
  const steady = outage === undefined ? all.slice(Math.max(0, count - 2), count).map((record) => fateAt(record, run.frame(reached))) : [];
  const request = summarize(run, from, reached).requests.findLast(isTold) ?? steady.findLast(isTold);
  const words = text.why.time;
  return [
    request !== undefined &&
      'op' in request.kind && {
        title: words.request(opText(text, request.kind.op), milliseconds(request.answered?.latency ?? 0)),
        parts: partsOf(pathOf(run, request), text),
      },
    outage !== undefined && {
      title: words.outage(milliseconds(outage.length), outage.end !== undefined),
      parts: partsOf(outage.parts, text),
    },
  ].filter((spent) => spent !== false);
}

type Part = Pick<SpentPart, 'kind' | 'start' | 'length'> & Partial<Pick<PathPart, 'node' | 'to'>>;

function partsOf(parts: readonly Part[], { why: { time: words } }: Text): readonly SpentPart[] {
  const rounded = apportioned(parts);
  return parts.map(({ kind, start, length, node = 0, to }, position) => ({
    kind,
    start,
    length,
    time: milliseconds(rounded[position]?.length ?? 0),
    text: kind === 'network' ? words.message(node, to ?? 0) : words.parts[kind]([[to ?? node]]),
  }));
}
