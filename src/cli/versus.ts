/** The two outcomes of a scenario file with `versus`. */
import { type PlayedRun, readVersus } from '#scenario';
import { mapPair, type Pair } from '#sim';
import { type ComparedOutcome, compareOutcomes, secondRunNotes } from '#view/compare';
import { fileProblemText } from '#view/export';
import { EN } from '#view/text';
import { playComparison } from './compared-runs.ts';

interface SideResult {
  readonly headline: string;
  readonly hasViolation: boolean;
  readonly lines: readonly { readonly label: string; readonly text: string; readonly differs: boolean }[];
}

/** `notes` name the commands that the second run adapted or could not repeat. `remark` is set if no important difference can be stated. */
export type VersusResult = { readonly change: string } & (
  | { readonly outcomes: Pair<SideResult>; readonly differs: boolean; readonly notes: readonly string[]; readonly remark?: string }
  | { readonly error: string }
);

export async function compareWith(first: PlayedRun, change: string): Promise<VersusResult> {
  const read = readVersus(change, first.scenario);
  if (!read.ok) return { change, error: fileProblemText(EN, read.problem) };
  const played = await playComparison(first, read.versus);
  const { second } = played;
  const outcome = compareOutcomes(played, played.frames, EN);
  const notes = second.transfer === undefined ? [] : secondRunNotes(EN, second.transfer);
  return { change, outcomes: sidesOf(outcome), differs: outcome.differs, notes, ...(outcome.remark && { remark: outcome.remark.text }) };
}

function sidesOf({ headlines, hasViolation, lines }: ComparedOutcome): Pair<SideResult> {
  return mapPair(headlines, (headline, side) => ({
    headline: headline.text,
    hasViolation: hasViolation[side],
    lines: lines.flatMap(({ label, cells, differs }) => (cells[side] ? [{ label, text: cells[side].text.text, differs }] : [])),
  }));
}

/** A line that differs between the runs is marked with ≠. */
export function versusLines(result: VersusResult): readonly string[] {
  // A branch is written as a whole link.
  const change = `versus ${result.change.replace(/^(run\s+"?v1\/.{8}).+$/i, '$1…"')}`;
  // The file's checks report the error, with its line.
  if ('error' in result) return [];
  const sides = result.outcomes.flatMap(({ headline, lines }, side) => [
    `${side === 0 ? 'as written' : change}: ${headline}`,
    ...lines.map(({ label, text, differs }) => `${differs ? '≠' : ' '} ${label}: ${text}`),
  ]);
  return [...sides, ...result.notes, ...(result.remark === undefined ? [] : [result.remark])];
}
