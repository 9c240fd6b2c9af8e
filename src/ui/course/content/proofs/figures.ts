/**
 * The five parts of the safety proof: a schematic for each line, and the answers to the questions.
 * The schematics do not come from runs, because no run can show an assumption that turns out to be impossible.
 */
import type { CatalogueRule } from '#scenario';
import type { ProofId } from '../pictures/pictures.ts';

/** The positions of the first and the last node of a group, counted from 0. */
type Group = readonly [first: number, last: number];

/** Stands for a part of a log about which the proof knows nothing yet. */
export const UNKNOWN = '?';

export interface Schematic {
  /** The symbols of five nodes. A node that the proof does not name has an empty one. */
  readonly nodes?: readonly string[];
  readonly groups?: readonly [Group, Group];
  /** The cells of each named node's log. `…` stands for any number of entries. */
  readonly logs?: Readonly<Record<string, readonly string[]>>;
  /** The number of leading cells in which the logs are known to be identical. */
  readonly sharedCells?: number;
  readonly deletedEntry?: string;
}

export interface ProofQuestion {
  /** The rule that the question takes away. It is also the question's key in stored progress. */
  readonly rule: CatalogueRule['id'];
  /** The pair that has replaced that of `rule`, if one has. */
  readonly story?: CatalogueRule['id'];
  /** The number of the first line that fails without the rule. */
  readonly failingLine: number;
}

export interface ProofText {
  readonly title: string;
  readonly claim: string;
  /** The paragraph before the first line. */
  readonly method: string;
  readonly groups?: readonly [string, string];
  /** A line's `note` stands under its schematic. */
  readonly lines: readonly { readonly text: string; readonly brief: string; readonly note: string }[];
  readonly questions: readonly { readonly text: string; readonly explanation: string }[];
}

export type ProofTexts = Readonly<Record<ProofId, ProofText>>;

/** Both lists are in the order of the proof's text. */
interface ProofFigure {
  readonly schematics: readonly Schematic[];
  readonly questions: readonly ProofQuestion[];
}

const LEFT_THREE: Group = [0, 2];
const OVERLAPPING = [LEFT_THREE, [2, 4]] as const;
const SEPARATE = [LEFT_THREE, [3, 4]] as const;
const UNNAMED = ['', '', '', '', ''];
const RIVALS = ['L', '', '', '', 'M'];
const RIVALS_AND_VOTER = ['L', '', 'V', '', 'M'];
const SHARED_VOTER: Schematic = { nodes: ['', '', 'V', '', 'L'], groups: OVERLAPPING };
const UNKNOWN_LOG = [UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN];
const UP_TO_E = ['…', 'P', 'E'];
const WITH_E = ['…', 'E', '…'];
const WITH_E_AND_Z = [...WITH_E, 'Z'];
const APPLIED = { A: ['…', 'E'], B: ['…', 'E′'] };

export const PROOF_FIGURES: Readonly<Record<ProofId, ProofFigure>> = {
  'proof-overlap': {
    schematics: [
      { nodes: UNNAMED, groups: SEPARATE },
      { nodes: UNNAMED, groups: OVERLAPPING },
      { nodes: UNNAMED, groups: OVERLAPPING },
      { nodes: ['', '', 'V', '', ''], groups: OVERLAPPING },
    ],
    questions: [{ rule: 'majority', failingLine: 2 }],
  },
  'proof-election-safety': {
    schematics: [
      { nodes: RIVALS },
      { nodes: RIVALS, groups: OVERLAPPING },
      { nodes: RIVALS_AND_VOTER, groups: OVERLAPPING },
      { nodes: RIVALS_AND_VOTER, groups: SEPARATE },
      { nodes: RIVALS_AND_VOTER, groups: SEPARATE },
    ],
    questions: [{ rule: 'saved-vote', failingLine: 4 }],
  },
  'proof-log-matching': {
    schematics: [
      { logs: { L: [UNKNOWN, UNKNOWN, 'E'], F: [UNKNOWN, UNKNOWN, 'E'] } },
      { logs: { L: [], F: [] } },
      { logs: { L: ['…', '…', 'E'], F: [UNKNOWN, UNKNOWN, UNKNOWN] } },
      { logs: { L: ['…', '…', 'E'], F: [UNKNOWN, UNKNOWN, 'X'] }, deletedEntry: 'X' },
      { logs: { L: UP_TO_E, F: [UNKNOWN, 'P', 'E'] } },
      { logs: { L: UP_TO_E, F: UP_TO_E }, sharedCells: 2 },
      { logs: { L: UP_TO_E, F: UP_TO_E }, sharedCells: 3 },
    ],
    questions: [
      { rule: 'consistency-check', failingLine: 5 },
      { rule: 'one-vote', failingLine: 1 },
    ],
  },
  'proof-leader-completeness': {
    schematics: [
      { nodes: ['', '', '', '', 'L'], logs: { L: UNKNOWN_LOG } },
      { ...SHARED_VOTER, logs: { L: UNKNOWN_LOG, V: ['…', 'E'] } },
      { ...SHARED_VOTER, logs: { L: UNKNOWN_LOG, V: ['…', 'E'] } },
      { ...SHARED_VOTER, logs: { L: UNKNOWN_LOG, V: WITH_E } },
      { ...SHARED_VOTER, logs: { L: [UNKNOWN, UNKNOWN, UNKNOWN, 'Z'], V: WITH_E } },
      { ...SHARED_VOTER, logs: { L: WITH_E_AND_Z, V: WITH_E }, sharedCells: 3 },
      { ...SHARED_VOTER, logs: { L: WITH_E_AND_Z, M: WITH_E_AND_Z }, sharedCells: 4 },
      { ...SHARED_VOTER, logs: { L: WITH_E_AND_Z, V: WITH_E } },
    ],
    questions: [
      { rule: 'election-restriction', failingLine: 5 },
      { rule: 'conflicts-only', failingLine: 4 },
      { rule: 'own-term-commit', failingLine: 3 },
    ],
  },
  'proof-state-machine-safety': {
    schematics: [
      { logs: APPLIED },
      { logs: APPLIED },
      { logs: { ...APPLIED, L: ['…', 'E′'] } },
      { logs: { ...APPLIED, L: ['…', 'E, E′'] } },
      { logs: { A: ['…', 'E'], B: ['…', 'E'], L: ['…', 'E'] }, sharedCells: 2 },
    ],
    questions: [{ rule: 'follower-commit', story: 'commit-limit', failingLine: 2 }],
  },
};
