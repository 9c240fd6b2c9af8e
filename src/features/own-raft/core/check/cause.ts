/** Chooses the departure of a run that most likely led to its failure. */
import type { Ruling } from '../referee/referee.ts';
import type { RuleId } from '../referee/rules.ts';

const ENDS_TERMS: readonly RuleId[] = ['heartbeat-timer', 'reset-timer', 'leader-timeout', 'send-snapshot'];

/** After these, a follower's log is not what its leader takes it for. */
const CORRUPTS_LOG: readonly RuleId[] = ['log-check', 'store-entries', 'append-args', 'snapshot-install', 'snapshot-trim', 'entry-term'];

/** By failure: the departures that are known to lead to it, the likeliest first. Any other departure may be a coincidence. */
const USUAL_CAUSES: Readonly<Record<string, readonly RuleId[]>> = {
  'no-leader': ['election-timer', 'vote-reset', 'grant-vote', 'wins-election', 'vote-args', 'request-votes', 'keep-timer'],
  'not-followed': ['heartbeat-timer', 'first-heartbeat', 'higher-term'],
  'no-stable-leader': ENDS_TERMS,
  unsteady: ENDS_TERMS,
  'too-busy': ['match-index', 'send-snapshot', 'snapshot-prefix', 'append-args', 'request-rate'],
  'not-appended': ['command'],
  'not-replicated': [
    'match-index',
    'send-snapshot',
    'snapshot-prefix',
    'snapshot-install',
    'accept-entries',
    'store-entries',
    'append-args',
  ],
  'not-committed': ['follower-commit'],
  'not-applied': ['snapshot-restart'],
  'one-vote': ['one-vote', 'record-vote', 'term-monotonic'],
  'up-to-date': ['vote-args'],
  'match-index': CORRUPTS_LOG,
  'commit-majority': CORRUPTS_LOG,
  'follower-commit': CORRUPTS_LOG,
  'log-matching': CORRUPTS_LOG,
  'apply-order': ['snapshot-restart'],
  'apply-committed': ['snapshot-restart'],
};

/** `failure`: a rule, an outcome or a safety property. `departures`: the first from each rule, in order. */
export function likelyCause(failure: string, departures: readonly Ruling[]): Ruling | undefined {
  return (USUAL_CAUSES[failure] ?? []).flatMap((rule) => departures.filter((each) => each.rule === rule))[0];
}
