/** An entry of the catalogue that answers "why is this rule needed?" with a pair of runs. */
import type { BreakId, Index, NodeId } from '#raft';
import type { ChangeId, FrameNumber, Pair, StoryTopic } from '#sim';

/** In the order of the list. */
export const RULE_GROUPS = ['elections', 'logs', 'disks', 'members', 'etcd'] as const;
type RuleGroup = (typeof RULE_GROUPS)[number];

/** The setting that turns a rule off or on in a cluster. `voters` stands for the parity of their number. */
export type RuleSwitch = ChangeId | BreakId | 'preVote' | 'checkQuorum' | 'electionSpread' | 'voters' | 'maxInflightMsgs';

type Guarantee = 'overlap' | 'election-safety' | 'log-matching' | 'leader-completeness' | 'state-machine-safety' | 'liveness' | 'clients';

interface RulePair {
  /** The run that keeps the rule, as the sections of a scenario file. */
  readonly cluster: readonly string[];
  readonly logs?: readonly string[];
  readonly steps: readonly string[];
  /** The change that makes the run without the rule. */
  readonly versus: string;
  /** The steps of both runs at which the harm is shown. */
  readonly harm: Pair<FrameNumber>;
  /** The subject that both sides mark at the harm. */
  readonly subject: { readonly node: NodeId; readonly index?: Index };
}

export interface RuleDefinition {
  readonly group: RuleGroup;
  /** The change that the pair makes, and the same change in the other algorithm. */
  readonly switches: readonly RuleSwitch[];
  /** Other ways to break the rule. They lead to the pair, but the pair does not demonstrate them. */
  readonly relatedBreaks?: readonly BreakId[];
  /** The id of the course's section that teaches the rule. */
  readonly course?: string;
  /** Sections of the extended paper, and of Ongaro's dissertation. */
  readonly paper?: string;
  readonly dissertation?: string;
  /** Set if the course's summary lists the rule. */
  readonly protects?: readonly Guarantee[];
  readonly pair: RulePair;
}

export interface RuleWords {
  readonly title: string;
  /** Further words that a search finds it by. */
  readonly keywords: string;
  /** The titles of the run with the rule and of the run without it. */
  readonly sides: Pair<string>;
  /** The events that both runs share. */
  readonly situation: string;
  readonly consequence: string;
  /** The result of each run. These sentences hold at the harm. */
  readonly results: Pair<string>;
}

export type SceneKind = 'situation' | 'question' | 'decision' | 'harm';

/** The steps of both runs in the scenes before the harm. A comparison must show each pair together, so that a link can name it. */
export interface StorySteps {
  /** The node that decides; 0 if no single node does. */
  readonly node: NodeId;
  /** Absent if the picture would be nearly empty. The story then opens with its question, which also states the situation. */
  readonly situation?: Pair<FrameNumber>;
  readonly question: Pair<FrameNumber>;
  /** Absent if the decision is itself the harm. */
  readonly decision?: Pair<FrameNumber>;
  /** The runs look different before the decision, so one stage cannot stand for both. */
  readonly differsFromStart?: true;
  /** The parts of the picture that the story needs. Nodes and clients are always drawn. */
  readonly topics: readonly StoryTopic[];
  /** The indexes of the entries that each scene names, the most important first. They are never folded. */
  readonly entries?: Readonly<Partial<Record<SceneKind, readonly Index[]>>>;
}

export interface StoryWords {
  readonly situation?: string;
  /** The event that the node must react to, in both runs. */
  readonly event: string;
  /** It must not give away the rule. */
  readonly question: string;
  /** The question for a reader who knows the rule. It names the change that the second run makes. */
  readonly whatIf: string;
  /** The node's reaction with the rule and without it. Absent if the decision is itself the harm. */
  readonly reactions?: Pair<string>;
}
