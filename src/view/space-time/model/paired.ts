/** Builds the diagrams of two compared runs. Their common beginning is folded, and the event that parts them is marked. */
import { type Alignment, type Difference, type FrameNumber, mapPair, type Pair, SIDES } from '#sim';
import type { NarratedRun } from '../../step/run.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import { diagramOf } from './build.ts';
import { atStep, type Band, type Diagram, type DiagramEvent, type DiagramOptions, hasContent } from './diagram.ts';

interface PairedRuns {
  /** They must have no scenes. */
  readonly runs: Pair<NarratedRun>;
  readonly alignment: Alignment;
  readonly difference: Difference | undefined;
  /** The runs are so short that all of their commands belong to the story. */
  readonly isMinimal: boolean;
}

/** Fewer steps than this are not worth a fold. */
const MIN_FOLDED = 12;
/** The steps before the difference that stay in sight, if the first command is that early. */
const LEAD_IN = 25;

export function pairedDiagrams(paired: PairedRuns, to: Pair<FrameNumber>, text: Catalogue, options: DiagramOptions): Pair<Diagram> {
  const { runs, alignment } = paired;
  const difference = SIDES.every((side) => (paired.difference?.frames[side] ?? Number.POSITIVE_INFINITY) <= to[side])
    ? paired.difference
    : undefined;
  const isOpened = options.opened?.some(({ kind }) => kind === 'common') === true;
  const from = difference === undefined || isOpened ? undefined : foldEnd(paired, difference);
  const diagrams = mapPair(runs, (run, side): Diagram => {
    const diagram = diagramOf(run, from?.[side] ?? 0, to[side], text, options);
    if (from === undefined) return diagram;
    const wordings = [text.spaceTime.band.common, text.spaceTime.band.shortEarlier];
    const band: Band = { type: 'band', kind: 'common', after: -1, ...atStep(run.frame(from[side] - 1)), wordings };
    return { ...diagram, items: [band, ...diagram.items] };
  });
  const deciding = difference && decidingEvent(runs, diagrams, difference);
  const order = (steps: Pair<FrameNumber>): number => alignment.order(steps);
  return mapPair(diagrams, (diagram, side) => ({ ...diagram, pairing: { side, diagrams, order, deciding } }));
}

/** The fold ends before the last commands that lead to the difference, which are often its cause. */
function foldEnd({ runs: [run], alignment, isMinimal }: PairedRuns, { frames }: Difference): Pair<FrameNumber> | undefined {
  const commands = Array.from({ length: frames[0] }, (_, position) => run.frame(position + 1)).filter(
    ({ event }) => event.type === 'command' && event.by === undefined,
  );
  const last = isMinimal ? undefined : commands.findLast(({ number }) => number <= frames[0] - LEAD_IN);
  const first = commands.find(({ time }) => last === undefined || time === last.time);
  if (first === undefined || first.number < MIN_FOLDED) return undefined;
  return mapPair(alignment.pairAt(0, first.number - 1), (step) => step + 1);
}

/** If the node acts in both runs, the second run's event counts. A diagram draws a disk write at its decision. */
function decidingEvent(runs: Pair<NarratedRun>, diagrams: Pair<Diagram>, { frames, node }: Difference): DiagramEvent | undefined {
  const [first, second] = mapPair(diagrams, ({ items }, side) => {
    const steps = [frames[side], runs[side].keyEvents().at(frames[side])?.decision];
    return items.find(
      (item): item is DiagramEvent => item.type === 'event' && item.node === node && steps.includes(item.step) && hasContent(item),
    );
  });
  return second ?? first;
}
