/** Words a comparison. */

import { type FrameNumber, mapPair, type Pair, type Side, type VirtualTime } from '#sim';
import type { Catalogue } from '../../text/catalogue.ts';
import type { Sentence } from '../../text/references.ts';
import { saySame } from '../claims/meaning.ts';
import type { Role } from '../claims/roles.ts';
import type { Contrast } from '../find/contrasts.ts';
import { type ComparisonSetup, tellComparison } from '../tell-comparison.ts';
import { Words } from './words.ts';

export interface ComparedLine {
  readonly key: string;
  readonly label: string;
  /** Undefined where a run has nothing to say. */
  readonly cells: Pair<{ readonly text: Sentence; readonly step: FrameNumber } | undefined>;
  readonly differs: boolean;
}

export interface ComparisonText {
  readonly headlines: Pair<Sentence>;
  /** The first clauses of the headlines, as far as they say the same. */
  readonly sharedHeadline: Sentence | undefined;
  readonly hasViolation: Pair<boolean>;
  /** The steps that state the outcomes. No key event lies between them and the end of the summaries. */
  readonly steps: Pair<FrameNumber>;
  readonly haveSettled: boolean;
  /** In reading order. */
  readonly lines: readonly ComparedLine[];
  readonly differs: boolean;
  /** The most important difference: what each run has to say about it, and the run whose sentence is the headline. */
  readonly contrast: ContrastText | undefined;
}

interface ContrastText {
  readonly side: Side;
  readonly role: Role;
  /** If both runs state a time: the second run's sentence without its parts, and the time of the first. */
  readonly times: { readonly second: Sentence; readonly first: VirtualTime } | undefined;
  readonly sentences: Pair<Sentence>;
  /** The same text, sentence by sentence. */
  readonly parts: Pair<readonly string[]>;
  /** Whether a run's sentence says the same as its headline. */
  readonly isHeadline: Pair<boolean>;
}

export function comparisonText(setup: ComparisonSetup, frames: Pair<FrameNumber>, text: Catalogue): ComparisonText {
  const sides = mapPair(setup.runs, (run) => new Words(run, text));
  const { ranges, headlines, rows, differs, contrast, steps, haveSettled } = tellComparison(setup, frames);
  const shared = [headlines, mapPair(headlines, (claims) => claims.slice(0, 1))].find(saySame);
  return {
    headlines: mapPair(headlines, (claims, side) => sides[side].headline(claims)),
    sharedHeadline: shared && sides[0].headline(shared[0]),
    hasViolation: mapPair(ranges, ({ summary }) => summary.violations.length > 0),
    steps,
    haveSettled,
    lines: rows.map((row) => {
      const label = sides[0].label(row.subject);
      const key = [row.kind, row.key ?? [], row.kind === 'request' ? label : []].flat().join(' ');
      const cells = mapPair(row.cells, (cell, side) => cell && { text: sides[side].sentences(cell.claims), step: cell.step });
      return { key, label, cells, differs: row.differs };
    }),
    differs,
    contrast: contrast && {
      side: contrast.side,
      role: contrast.role,
      parts: mapPair(contrast.claims, (claims, side) =>
        contrast.isHeadline ? [sides[side].headline(claims).text] : claims.map((claim) => sides[side].sentences([claim]).text),
      ),
      times: timesOf(contrast, sides[1]),
      isHeadline: mapPair(contrast.claims, (claims, side) => saySame([claims, headlines[side]])),
      sentences: mapPair(contrast.claims, (claims, side) => sides[side][contrast.isHeadline ? 'headline' : 'sentences'](claims)),
    },
  };
}

function timesOf({ claims: [[first], [second]] }: Contrast, words: Words): ContrastText['times'] {
  if (first === undefined || second === undefined || !('shares' in first && 'shares' in second)) return undefined;
  // An outage that has not ended has no time to be compared with.
  if (first.time === 0 || second.time === 0 || (first.type === 'outages' && !first.isOver)) return undefined;
  return { second: words.sentences([{ ...second, shares: [] }]), first: first.time };
}
