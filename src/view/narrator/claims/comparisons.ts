/** The claims that only a comparison makes, because they matter only beside the other run. */
import type { Index, NodeId, Term } from '#raft';
import type { NodeAccount } from '../../summary/account.ts';
import type { Leadership } from '../../summary/facts.ts';
import type { Request } from './requests.ts';

export interface ComparisonFacts {
  'any-violation': { isViolated: boolean };
  'won-term': { node: NodeId; term: Term };
  /** How the leadership ended, or that it has not. */
  leadership: { leadership: Leadership };
  'win-count': { count: number };
  term: { nodes: readonly NodeId[]; term: Term };
  /** `wasRetried`: in the other run, its client has retried it. Otherwise that run has it in the log twice. */
  'first-attempt': { request: Request; wasRetried: boolean };
  status: { nodes: readonly NodeId[]; status: NodeAccount['status'] };
  'has-committed': { nodes: readonly NodeId[] };
  'kept-up': { nodes: readonly NodeId[] };
  'no-snapshot': { nodes: readonly NodeId[] };
  'committed-entry': { index: Index; term: Term };
  value: { key: string; value: string | undefined };
  /** The request was refused before the run had elected its first leader. */
  'too-early': { request: Request };
  /** `hasWaited`: the write was committed only together with the `later` request. Otherwise it was committed before that came. */
  'commit-order': { request: Request; later: Request; hasWaited: boolean };
  /** `request` is one of the other run. */
  'not-requested': { request: Request; isRepeat: boolean };
}
