/** Turns the frames of an observed run into a recording that the stage can play, with a caption for each frame. */
import { type ClusterSetup, DEFAULT_SETUP, type Frame } from '#sim';
import type { Micros, ObservedFrame, ObservedFrames, Report, StepDescription } from '../core/index.ts';
import type { IncidentText } from '../text/index.ts';
import { capitalized, fineClockOf, memberName } from './sentences.ts';

/** Returns the sentences that describe a frame's event and its consequences. */
export function frameText(
  text: IncidentText,
  { says, then = [] }: Pick<ObservedFrame, 'says'> & Partial<Pick<ObservedFrame, 'then'>>,
): string {
  return text.serverLogs.sentences([says, ...then].map((each) => capitalized(text, sentenceOf(text, each))));
}

function sentenceOf(text: IncidentText, description: StepDescription): string {
  const { line, trace, event, entries } = text.serverLogs;
  const { what, term, first = 0, last = 0 } = description;
  const [who, other] = [memberName(text, description.who), memberName(text, description.other)];
  if (what === 'started') return event.started(who);
  if (what in event.ended) return event.ended[what as keyof typeof event.ended](who);
  if (what in trace) return trace[what as keyof typeof trace](who, other, entries(first, last), last);
  return line[what as keyof typeof line](who, other, term);
}

/** Formats the time of a frame, with milliseconds only if its line gives them. */
export function frameTimeText(report: Report, begin: Micros, { time, isTimeRounded }: ObservedFrame): string {
  const exact = fineClockOf(report)(begin + time);
  return isTimeRounded ? exact.replace(/\.\d+/, '') : exact;
}

interface Cut {
  readonly links: Frame['links'];
  readonly frames: ReadonlySet<ObservedFrame>;
}

/** Returns the links and the frames of each partition. Its times are estimates, so it ends at the first message that crosses it. */
function cutsOf({ members, partitions }: Report, begin: Micros, frames: readonly ObservedFrame[]): readonly Cut[] {
  // The picture says what each side can do, which only the logs of all members show.
  if (members.some(({ isMissing }) => isMissing)) return [];
  const labels = members.map(({ label }) => label);
  return partitions.map(({ members: side, peer, from, to }) => {
    const farSide = peer === undefined ? labels.filter((label) => !side.includes(label)) : [peer];
    const areApart = (a: string, b: string): boolean =>
      (side.includes(a) && farSide.includes(b)) || (side.includes(b) && farSide.includes(a));
    const links = labels.flatMap((a, i) => labels.flatMap((b, k) => (areApart(a, b) ? { ...CUT, from: i + 1, to: k + 1 } : [])));
    const during = frames.filter(({ time }) => begin + time >= from && begin + time < to);
    const crossing = during.findIndex(({ says }) => says.what !== 'unheard' && areApart(says.who, says.other));
    return { links, frames: new Set(crossing < 0 ? during : during.slice(0, crossing)) };
  });
}

/** Returns the recording. A frame's time counts from `begin`. */
export function recordingOf(
  text: IncidentText,
  report: Report,
  { begin, isTrace, frames }: ObservedFrames,
): { readonly name: string; readonly setup: ClusterSetup; readonly frames: readonly Frame[] } {
  const { stage } = text.serverLogs;
  const clock = fineClockOf(report);
  const members = report.members.map(({ label, isMissing }) => (isMissing ? stage.noLog(label) : memberName(text, label)));
  const cuts = cutsOf(report, begin, frames);
  return {
    name: stage.name,
    setup: {
      ...DEFAULT_SETUP,
      voters: members.length,
      latency: FLIGHT,
      jitter: 0,
      // Match the initial view of a node, so that no node appears to have a changed disk latency.
      flushLatency: 0,
      logs: {
        members,
        hasIndexes: isTrace,
        clock: (time) => clock(begin + time),
        // A tick omits the hours and minutes, which are shown nearby.
        tick: (time) => clock(begin + time).slice(report.isLab ? 0 : 6),
      },
    },
    frames: frames.map((frame) => ({
      ...frame,
      links: cuts.flatMap((cut) => (cut.frames.has(frame) ? cut.links : [])),
      told: `${frameTimeText(report, begin, frame)} ${frameText(text, frame)}`,
    })),
  };
}

/** A typical latency within a data centre. It only sets the pace of playback. */
const FLIGHT: Micros = 1_000;
const CUT = { cut: true, hold: false, latency: FLIGHT, jitter: 0, loss: 0, duplicate: 0, reorder: false, drops: [], holds: [] };
