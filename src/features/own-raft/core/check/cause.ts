/** Chooses the departure of a run that most likely led to its failure. */
import type { Ruling } from '../referee/referee.ts';
import { RULE_SOURCES, type RuleId } from '../referee/rules.ts';

const ENDS_TERMS: readonly RuleId[] = ['heartbeat-timer', 'reset-timer', 'leader-timeout', 'send-snapshot'];

/** By failure: its usual causes, the likeliest first. */
const USUAL_CAUSES: Readonly<Record<string, readonly RuleId[]>> = {
  'no-leader': ['election-timer', 'grant-vote', 'wins-election', 'vote-args', 'request-votes', 'keep-timer'],
  'not-followed': ['heartbeat-timer', 'first-heartbeat', 'higher-term'],
  'no-stable-leader': ENDS_TERMS,
  unsteady: ENDS_TERMS,
  'too-busy': ['send-snapshot', 'snapshot-prefix', 'request-rate'],
  'not-replicated': ['send-snapshot', 'snapshot-prefix', 'accept-entries', 'store-entries'],
  'not-committed': ['follower-commit'],
  'one-vote': ['one-vote', 'record-vote'],
  'up-to-date': ['vote-args'],
};

/** The failures that a departure in an election can explain. */
const OF_ELECTIONS: readonly string[] = [
  'no-leader',
  'not-followed',
  'no-stable-leader',
  'unsteady',
  'election-safety',
  'one-vote',
  'needs-majority',
];
/** The failures that are their own cause. */
const SELF_EXPLAINING: readonly string[] = ['not-deterministic', 'not-compacted', 'unsteady-under-load'];

/** `failure`: a rule, an outcome or a safety property. `departures`: the first from each rule, in order. */
export function likelyCause(failure: string, departures: readonly Ruling[]): Ruling | undefined {
  if (SELF_EXPLAINING.includes(failure)) return undefined;
  const [usual] = (USUAL_CAUSES[failure] ?? []).flatMap((rule) => departures.filter((each) => each.rule === rule));
  return usual ?? departures.find(({ rule }) => OF_ELECTIONS.includes(failure) || RULE_SOURCES[rule][1] !== '5.2');
}
