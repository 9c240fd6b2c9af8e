/** English: the claims that only a comparison makes. */
import type { ComparisonFacts } from '../../../narrator/claims/comparisons.ts';
import type { Clauses } from '../../../narrator/claims/wording.ts';
import type { LeadershipEnd } from '../../../summary/facts.ts';
import { verb } from '../free-play/phrases.ts';
import { ref } from '../names.ts';
import { some } from '../reasons.ts';
import { ENDS, winCount } from './leaders.ts';

function ending(end: LeadershipEnd): string {
  if (end.cause === 'transfer') return 'transferred its leadership';
  return end.cause === 'removed' ? 'stepped down as it was no longer a voter' : ENDS[end.cause](end);
}

export const COMPARISONS_EN: Clauses<ComparisonFacts> = {
  'any-violation': ({ isViolated }) => `${isViolated ? 'A' : 'No'} property is violated`,
  'won-term': ({ node, term }) => `${ref.Node(node)} won term ${term}`,
  leadership: ({ leadership: { node, term, end } }) =>
    `${ref.Node(node)} ${end === undefined ? `remained the leader of term ${term}` : ending(end)}`,
  'win-count': ({ count }) => winCount(count),
  term: ({ nodes, term }) => `${some(nodes)} ${verb(nodes, 'is', 'are')} in term ${term}`,
  'first-attempt': ({ request, wasRetried }, names) =>
    `${names.request(request)} ${wasRetried ? 'was not retried' : 'is not in the log twice'}`,
  status: ({ nodes, status }) => `${some(nodes)} ${status === 'stopped' ? verb(nodes, 'has', 'have') : verb(nodes, 'is', 'are')} ${status}`,
  'has-committed': ({ nodes }) => `${some(nodes)} ${verb(nodes, 'has', 'have')} every committed entry`,
  'kept-up': ({ nodes }) => `${some(nodes)} did not fall far behind`,
  'no-snapshot': ({ nodes }) => `${some(nodes)} installed no snapshot`,
  'committed-entry': ({ index, term }) => `The committed entry ${index} is from term ${term}`,
  value: ({ key, value }) => (value === undefined ? `The key ${key} has no value` : `The value of ${key} is ${value}`),
  'too-early': ({ request }, names) => `${names.request(request)} arrived before the first leader was elected`,
  'commit-order': ({ request, later, hasWaited }, names) =>
    `${names.request(request)} was committed ${hasWaited ? `only together with ${names.request(later)}` : `before ${names.request(later)} arrived`}`,
  'not-requested': ({ request, isRepeat }, names) => `${names.request(request)} was ${isRepeat ? 'requested less often' : 'not requested'}`,
};
