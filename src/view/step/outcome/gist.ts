/** Chooses what the narration says under an outcome's headline. The other lines are left to the summary. */
import type { Catalogue } from '../../text/catalogue.ts';
import { type Sentence, sentenceOf } from '../../text/references.ts';
import { sentences } from '../context.ts';
import { RANKS, type TaggedLine } from './history-lines.ts';

export interface Gist {
  readonly text: Sentence;
  /** It reports a violation, a lost write or the failed request of the headline, so no invitation may replace it. */
  readonly isUrgent: boolean;
}

interface GistOptions {
  /** The run has settled in a state that needs an explanation. Under a failed request, that state must be its cause. */
  readonly isTroubled: boolean;
  readonly leaderCount: number;
}

/** Prefers violations and lost writes, then the reason why the cluster is stuck, and then the most important line of the history. */
export function gistLines(lines: readonly TaggedLine[], { isTroubled, leaderCount }: GistOptions): readonly TaggedLine[] {
  const now = lines.find(({ key }) => key === 'now');
  const urgent = lines.filter(isUrgent);
  // The headline names a single leader, and a node that has just caught up.
  const addsToHeadline = ({ key }: TaggedLine): boolean => key !== 'returns' && (key !== 'leaders' || leaderCount > 1);
  const [mostImportant] = lines.filter(addsToHeadline).sort((a, b) => RANKS.indexOf(a.rank) - RANKS.indexOf(b.rank));
  const ordinary = isTroubled && now !== undefined ? now : mostImportant;
  return urgent.length > 0 || ordinary === undefined ? urgent : [ordinary];
}

/** `changes` are the sentences about what neither the headline nor the chosen lines tell. */
export function gistOf(
  chosen: readonly TaggedLine[],
  changes: readonly string[],
  hasFailedRequest: boolean,
  text: Catalogue,
): Gist | undefined {
  const words = sentences({ text }, ...chosen.map((line) => standalone(line, text)), ...changes);
  return words ? { text: sentenceOf(words), isUrgent: chosen.some(isUrgent) || hasFailedRequest } : undefined;
}

/** The headline has reported the loss of its own subject. */
function isUrgent({ rank, isLoss }: TaggedLine): boolean {
  return rank === 'safety' || (isLoss === true && rank !== 'subject');
}

/** Adds the label to a line that has no subject of its own. */
function standalone({ key, label, text }: TaggedLine, { summary }: Catalogue): string {
  const needsLabel = key.startsWith('request') || ['leaders', 'write', 'read'].includes(key);
  return needsLabel ? summary.label.line(label, text) : text;
}
