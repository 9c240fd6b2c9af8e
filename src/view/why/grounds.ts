/**
 * Finds the rules by which the core decided in one frame, most relevant first, each with its source in the paper, the thesis and the code.
 */

import type { RuleName } from '#raft';
import type { Frame, NodeView } from '#sim';
import { nodeOf, quorumIndex } from '#sim';
import type { Difference } from '../differences/differences.ts';
import { differenceAt } from '../differences/differences.ts';
import { machineOf } from '../frame/causality.ts';
import { namedType } from '../frame/looks.ts';
import type { Reference, Source } from '../rulebook/references.ts';
import { EVENT_REFERENCES, FACT_REFERENCES, MESSAGE_REFERENCES, RULE_REFERENCES, VOTE_QUORUM } from '../rulebook/references.ts';

/** A rule or a place in the code that explains a step. */
export interface Ground extends Source {
  /** The rule that decided. It is undefined if no rule applies, and then only the place in the code is shown. */
  readonly rule: RuleName | undefined;
  readonly file: string;
  readonly code: string;
}

/** The maximum number of rules shown for a frame. A longer list would bury the decisive rule. */
const MAX_RULES = 3;

type Fact = Frame['facts'][number];

/** Facts that report only a beginning or an intermediate step. They are ignored in favour of the facts that report an outcome. */
const INTERMEDIATE_FACTS: ReadonlySet<Fact['type']> = new Set<Fact['type']>([
  ...(['ElectionStarted', 'VoteRequested', 'VoteReceived', 'VoteRejectionReceived', 'NewRaft', 'SwitchedConfig'] as const),
  ...(['FlushStarted', 'Flushed', 'Applied', 'BecameFollower', 'UnstableTruncated', 'UnstableReplaced', 'ReplicationPaused'] as const),
]);

export function groundsOf(frame: Frame, previous: Frame | undefined): readonly Ground[] {
  const etcdGround = etcdOnlyGround(frame, previous);
  if (etcdGround !== undefined) return [etcdGround];
  const rules = [...new Set(rulesOf(frame, previous))];
  const countsVotes = frame.facts.some(({ type }) => type === 'VotesCounted' || type === 'BecameLeader');
  if (rules.length > 0) return rules.slice(0, MAX_RULES).map((rule) => groundOfRule(rule, countsVotes));
  const place = placeOf(frame);
  return place === undefined ? [] : [{ ...place, rule: undefined }];
}

/** Returns the rules of the paper that decided a call of the paper's algorithm. */
export function paperGroundsOf(frame: Frame, previous: Frame | undefined): readonly Ground[] {
  const rules = [...new Set(rulesOf(frame, previous))].filter((rule) => FIGURE_2_RULES.has(rule));
  return [...snapshotRules(frame), ...rules].slice(0, MAX_RULES).map((rule) => groundOfRule(rule));
}

function snapshotRules({ handled }: Frame): readonly RuleName[] {
  const call = handled?.at(-1);
  if (call?.input.type !== 'installSnapshot') return call?.input.type === 'snapshot' ? ['snapshotIndex'] : [];
  return [call.input.args.term < call.before.currentTerm ? 'isStale' : 'isNewerSnapshot'];
}

const FIGURE_2_RULES: ReadonlySet<RuleName> = new Set<RuleName>([
  ...(['quorumSize', 'adoptsTerm', 'isStale', 'mayVote', 'isUpToDate', 'electionJitter'] as const),
  ...(['previousMatches', 'replaceFrom', 'followerCommit', 'mayCommit'] as const),
]);

/** For each decision that is etcd's own, the type of the fact that reports it. The paper is not the source of these decisions. */
const ETCD_ONLY: Partial<Record<Difference['type'], Fact['type']>> = {
  staleRequest: 'LowerTermIgnored',
  knownLeader: 'VoteRejected',
  rejectionHint: 'ProgressDecreased',
};

function etcdOnlyGround(frame: Frame, previous: Frame | undefined): Ground | undefined {
  const difference = differenceAt(frame, previous);
  const fact = difference && ETCD_ONLY[difference.type];
  if (fact === undefined) return undefined;
  const { file, code } = FACT_REFERENCES[fact];
  return { etcd: true, rule: undefined, file, code };
}

export function groundOfRule(rule: RuleName, countsVotes: boolean = false): Ground {
  const reference = rule === 'quorumSize' && countsVotes ? VOTE_QUORUM : RULE_REFERENCES[rule];
  return { ...reference, rule };
}

function rulesOf(frame: Frame, previous: Frame | undefined): readonly RuleName[] {
  const id = machineOf(frame);
  const before = nodeOf(previous?.nodes, id);
  const after = nodeOf(frame.nodes, id);
  if (before === undefined || after === undefined) return [];
  const factRules = frame.facts.filter((fact) => !INTERMEDIATE_FACTS.has(fact.type)).flatMap(rulesOfFact);
  const rules = [...commitRules(frame, before, after), ...factRules, ...deliveryRules(frame, before, after), ...diskRules(frame)];
  // Adopting a newer term happens first, but is rarely the point of the message, so that rule goes last.
  return [...rules.filter((rule) => rule !== 'adoptsTerm'), ...rules.filter((rule) => rule === 'adoptsTerm')];
}

function rulesOfFact(fact: Fact): readonly RuleName[] {
  if (fact.type === 'ConflictFound' && fact.existingTerm === 0) return [];
  if (fact.type !== 'VoteRejected') return FACT_REFERENCES[fact.type].rules;
  if (fact.reason === 'log-behind') return ['isUpToDate'];
  return fact.reason === 'lower-term' ? ['isStale'] : ['mayVote'];
}

/** Returns the rules that advanced the commit index, or that kept a leader from advancing it. */
function commitRules({ event }: Frame, before: NodeView, after: NodeView): readonly RuleName[] {
  const type = event.type === 'deliver' ? namedType(event.flight.message) : undefined;
  if (after.commit > before.commit) {
    if (after.state === 'StateLeader') return ['mayCommit', 'quorumSize', 'countedMatch'];
    return type === 'MsgHeartbeat' ? ['heartbeatCommit'] : type === 'MsgApp' ? ['followerCommit'] : [];
  }
  if (type !== 'MsgAppResp' || after.state !== 'StateLeader' || (event.type === 'deliver' && event.flight.message.reject)) return [];
  return quorumIndex(after) > after.commit ? ['mayCommit'] : ['quorumSize', 'countedMatch'];
}

function deliveryRules({ event, facts }: Frame, before: NodeView, after: NodeView): readonly RuleName[] {
  if (event.type !== 'deliver') return [];
  const { message } = event.flight;
  const stale = message.term !== 0 && message.term < before.term;
  switch (namedType(message)) {
    case 'MsgApp':
      return stale ? ['isStale'] : facts.some((fact) => fact.type === 'AppendRejected') ? [] : ['previousMatches', 'ackIndex'];
    case 'MsgHeartbeat':
      return stale ? ['isStale'] : [];
    case 'MsgHeartbeatResp':
      return after.state === 'StateLeader' && message.context !== undefined ? ['confirmedReads', 'ackedReads'] : [];
    case 'MsgReadIndex':
      return before.state === 'StateLeader' ? ['mayRead'] : [];
    case 'MsgProp':
      return before.state === 'StateLeader' ? ['mayPropose'] : [];
    default:
      return [];
  }
}

function diskRules({ event }: Frame): readonly RuleName[] {
  return event.type === 'stored' && event.thread === 'append' ? ['waitsForDisk'] : [];
}

/** Returns the place in the code that handled the event, for a frame in which no rule decided. */
function placeOf(frame: Frame): Reference | undefined {
  const { event } = frame;
  const outcome = frame.facts.find((fact) => !INTERMEDIATE_FACTS.has(fact.type));
  if (outcome !== undefined) return FACT_REFERENCES[outcome.type];
  if (event.type === 'origin' || event.type === 'elsewhere' || event.type === 'line') return undefined;
  if (event.type !== 'deliver') return EVENT_REFERENCES[event.type];
  const { type } = event.flight.message;
  return type in MESSAGE_REFERENCES ? MESSAGE_REFERENCES[type as keyof typeof MESSAGE_REFERENCES] : undefined;
}
