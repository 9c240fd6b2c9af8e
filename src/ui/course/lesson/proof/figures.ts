/** The five figures of the safety proof. Each stop is a sentence or a question, drawn on a scene of a real run. */
import type { Index, NodeId, Term } from '#raft';
import type { ProofId } from '../unit/pictures.ts';
import type { PROOF_EN } from './text/en.ts';

type Words = typeof PROOF_EN;

export interface Majority {
  /** Consecutive ids, so that one outline holds them. */
  readonly nodes: readonly NodeId[];
  readonly label: keyof Words['majorities'];
}

/** Every copy of the entry is outlined. */
export interface NamedEntry {
  readonly symbol: string;
  readonly index: Index;
  readonly term: Term;
  /** The symbol of its term. */
  readonly termSymbol?: string;
  /** The symbol stands under the logs, because another entry at that index has the place above them. */
  readonly isBelow?: true;
}

export interface ProofScene {
  readonly run: string;
  readonly scene: string;
  /** The first is outlined with its logs, and the second with a dashed line. */
  readonly majorities?: readonly Majority[];
  readonly nodes?: Readonly<Record<string, NodeId>>;
  readonly entries?: readonly NamedEntry[];
  /** Logs that are identical up to an index. */
  readonly prefix?: { readonly nodes: readonly NodeId[]; readonly index: Index };
}

export type ProofStop = ProofScene &
  ({ readonly sentence: keyof Words['sentences'] } | { readonly question: keyof Words['questions']; readonly answer: number });

export interface ProofFigure {
  readonly step: number;
  readonly rows: number;
  /** `commands` leaves out terms and roles, which chapter 1 has not explained. */
  readonly shows: 'commands' | 'votes' | 'logs';
  /** The sentence after a question explains its answer. */
  readonly stops: readonly ProofStop[];
}

const upper = (label: Majority['label']): Majority => ({ nodes: [1, 2, 3], label });
const lower = (label: Majority['label']): Majority => ({ nodes: [3, 4, 5], label });

const OVERLAP: ProofScene = { run: 'majorities', scene: 'crashed', majorities: [upper('a'), lower('b')] };

const RIVAL: ProofScene = {
  run: 'proof-votes',
  scene: 'rival',
  majorities: [upper('elected'), lower('rivalNeeds')],
  nodes: { L: 1, V: 3, M: 5 },
};

const NEW_ENTRY: NamedEntry = { symbol: 'E', index: 3, term: 3, termSymbol: 'T' };
const CREATED: ProofScene = { run: 'proof-matching', scene: 'created', nodes: { L: 1 }, entries: [NEW_ENTRY] };
const COPIED: ProofScene = { ...CREATED, scene: 'copied', nodes: { L: 1, F: 2 }, entries: [{ symbol: 'P', index: 2, term: 2 }, NEW_ENTRY] };

const E: NamedEntry = { symbol: 'E', index: 2, term: 2, termSymbol: 'T' };
const STORED = upper('stored');
const COMMITTED: ProofScene = { run: 'proof-completeness', scene: 'committed', entries: [E] };
const CANDIDATE: ProofScene = { ...COMMITTED, scene: 'candidate', majorities: [STORED, lower('needs')], nodes: { L: 5 } };
const VOTER: ProofScene = { ...CANDIDATE, nodes: { V: 3, L: 5 } };
const SAME_TERM: ProofScene = {
  ...COMMITTED,
  scene: 'same term',
  majorities: [STORED, { nodes: [2, 3, 4], label: 'voted' }],
  nodes: { L: 2, V: 3 },
};
const LATER_TERM: ProofScene = { ...COMMITTED, scene: 'later term', majorities: [STORED, lower('voted')], nodes: { M: 2, V: 3, L: 4 } };
const FIGURE_8: ProofScene = {
  run: 'unit-figure-8',
  scene: '(c) On a majority',
  majorities: [upper('storedLate'), lower('votedEarly')],
  nodes: { V: 3, L: 5 },
  entries: [E],
};

/** In step 5, T is the term in which E was committed, which may be later than its own. */
const APPLIED_ENTRY: NamedEntry = { symbol: 'E', index: 2, term: 2 };
const APPLIED: ProofScene = { ...COMMITTED, entries: [APPLIED_ENTRY] };
const OTHER_ENTRY: ProofScene = {
  ...COMMITTED,
  scene: 'later term',
  nodes: { A: 1, B: 5 },
  entries: [APPLIED_ENTRY, { symbol: 'E′', index: 2, term: 1, isBelow: true }],
};

export const PROOF_FIGURES: Readonly<Record<ProofId, ProofFigure>> = {
  'proof-overlap': {
    step: 1,
    rows: 5,
    shows: 'commands',
    stops: [
      { ...OVERLAP, scene: 'stored', majorities: [upper('a')], sentence: 'firstMajority' },
      { ...OVERLAP, sentence: 'secondMajority' },
      { ...OVERLAP, question: 'overlap', answer: 1 },
      { ...OVERLAP, nodes: { V: 3 }, sentence: 'sharedNode' },
    ],
  },
  'proof-election-safety': {
    step: 2,
    rows: 5,
    shows: 'votes',
    stops: [
      { ...RIVAL, scene: 'elected', majorities: [upper('elected')], nodes: { L: 1 }, sentence: 'elected' },
      { ...RIVAL, sentence: 'rival' },
      { ...RIVAL, question: 'secondVote', answer: 2 },
      { ...RIVAL, scene: 'denied', sentence: 'oneVote' },
    ],
  },
  'proof-log-matching': {
    step: 3,
    rows: 3,
    shows: 'logs',
    stops: [
      { ...CREATED, sentence: 'created' },
      { ...CREATED, prefix: { nodes: [1], index: 3 }, sentence: 'claim' },
      { ...COPIED, sentence: 'checked' },
      { ...COPIED, question: 'induction', answer: 0 },
      { ...COPIED, prefix: { nodes: [1, 2], index: 3 }, sentence: 'extended' },
      { ...CREATED, scene: 'repaired', prefix: { nodes: [1, 2, 3], index: 3 }, sentence: 'matching' },
    ],
  },
  'proof-leader-completeness': {
    step: 4,
    rows: 5,
    shows: 'logs',
    stops: [
      { ...COMMITTED, majorities: [STORED], sentence: 'committed' },
      { ...CANDIDATE, sentence: 'suppose' },
      { ...CANDIDATE, question: 'voter', answer: 2 },
      { ...VOTER, sentence: 'storedFirst' },
      { ...VOTER, sentence: 'kept' },
      { ...VOTER, scene: 'denied', sentence: 'denied' },
      { ...SAME_TERM, sentence: 'sameTerm' },
      { ...LATER_TERM, sentence: 'laterTerm' },
      { ...LATER_TERM, question: 'earlierLeader', answer: 0 },
      { ...LATER_TERM, prefix: { nodes: [2, 4], index: 3 }, sentence: 'inherited' },
      { ...LATER_TERM, sentence: 'contradiction' },
      { ...FIGURE_8, sentence: 'figure8' },
      { ...FIGURE_8, question: 'failingSentence', answer: 1 },
      { ...FIGURE_8, scene: '(b) A different entry', majorities: [upper('storesLater'), lower('votedEarly')], sentence: 'votedFirst' },
      { ...FIGURE_8, scene: '(d) The entry is overwritten', majorities: [], nodes: { L: 5 }, entries: [], sentence: 'overwritten' },
    ],
  },
  'proof-state-machine-safety': {
    step: 5,
    rows: 5,
    shows: 'logs',
    stops: [
      { ...APPLIED, nodes: { A: 1 }, sentence: 'applied' },
      { ...OTHER_ENTRY, sentence: 'otherEntry' },
      { ...OTHER_ENTRY, question: 'laterLeader', answer: 2 },
      { ...OTHER_ENTRY, nodes: { A: 1, L: 4, B: 5 }, sentence: 'sameEntry' },
      { ...APPLIED, scene: 'applied', nodes: { A: 1, L: 4, B: 5 }, sentence: 'sameStates' },
    ],
  },
};
