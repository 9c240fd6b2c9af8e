/** Finds what holds in a run that has settled: its facts first, then the rule behind them, and then the remedy. */
import { decodeRequest } from '#node';
import type { Index, NodeId } from '#raft';
import type { SiteSetup } from '#sim';
import { decides, entryAt, type Frame, hasMajority, isRunning, lastIdOf, lastIndexOf, type NodeView, nodeOf } from '#sim';
import { sidesOf } from '../../network/partition.ts';
import { configurationOf, isVoter } from '../../network/reach.ts';
import { type Candidate, type Claim, found } from '../claims/claim.ts';
import type { NamedEntry, Rule, Statement } from '../claims/state.ts';
import { type ElectionFinding, type Evidence, hasFlowingWrites, type LeaderFinding, type SettledState } from '../range/outcome.ts';
import { firstStall, snapshotStall } from './causes/stall.ts';
import { isServing, type Range } from './range.ts';
import { divided, downSitesIn } from './sites.ts';

interface StateClaims {
  readonly headline: Claim;
  readonly facts: readonly Claim[];
  /** Holds only under Raft's own rules. */
  readonly rule?: Candidate;
}

export const statement = (name: Statement): Claim => ({ type: 'statement', statement: name });
export const rule = (name: Rule): Claim => ({ type: 'rule', rule: name });

/** In these states the leader serves clients, so the headline is free for the history. */
export function isServingState(state: SettledState | undefined): boolean {
  return state === undefined || state.type === 'healthy' || state.type === 'behind' || state.type === 'commit-unknown';
}

/** The headline of a state in which no leader serves says so. One about a leader names its term. */
export function coverOfState(range: Range): readonly ('service' | `term ${number}`)[] {
  const { state, frame, leaders } = range;
  const tellsOutage = (state === undefined || !isServingState(state)) && !isServing(range);
  const term = state === undefined || 'leader' in state ? nodeOf(frame.nodes, leaders[0] ?? 0)?.term : undefined;
  return [...(tellsOutage ? (['service'] as const) : []), ...(term === undefined ? [] : ([`term ${term}`] as const))];
}

export function stateClaims(state: SettledState, { run, frame }: Pick<Range, 'run' | 'frame'>): StateClaims {
  return 'leader' in state ? leaderClaims(state, frame) : electionClaims(state, frame, run.setup());
}

function electionClaims(state: ElectionFinding & Evidence, frame: Frame, setup: SiteSetup): StateClaims {
  switch (state.type) {
    case 'split-vote': {
      const { term, isSplit, nodes, votes, needed } = state;
      return { headline: { type: 'no-winner', term, isSplit }, facts: [{ type: 'votes', nodes, votes, needed }], rule: rule('one-vote') };
    }
    case 'too-few-votes': {
      const { id: node, term } = state.candidate;
      const facts = found({ type: 'votes-received', node, votes: state.votes });
      return { headline: { type: 'not-won', node, term }, facts, rule: statement('no-vote-left') };
    }
    case 'not-started':
      return { headline: statement('no-running-leader'), facts: [statement('not-started')] };
    case 'log-cannot-win': {
      const { candidate, ahead, unreached = [] } = state;
      const facts = found({ type: 'logs-ahead', node: candidate.id, last: lastIdOf(candidate.log), ahead, unreached });
      return { headline: { type: 'cannot-win', node: candidate.id }, facts, rule: rule('better-log') };
    }
    case 'majority-down': {
      const facts = found({ type: 'running', running: state.running, downSites: downSitesIn(frame, setup) });
      return { headline: statement(state.type), facts, rule: statement('no-election') };
    }
    case 'majority-cut': {
      const facts = found(divided(frame, setup, dividedVoters(frame), state.running));
      return { headline: statement(state.type), facts, rule: statement('no-election') };
    }
    case 'no-leader':
      return { headline: statement('no-running-leader'), facts: [], rule: rule('needs-timeout') };
  }
}

/** Returns the running voters on each side of a partition. The list is empty unless the partition leaves every side without a majority. */
export function dividedVoters(frame: Frame): readonly (readonly NodeId[])[] {
  const { nodes, links } = frame;
  const conf = configurationOf(frame);
  const sides = sidesOf(nodes.length, links)
    .map((side) => side.filter((id) => isVoter(conf, id) && isRunning(nodeOf(nodes, id))))
    .filter((side) => side.length > 0);
  return sides.length < 2 || sides.some((side) => hasMajority(conf, (id) => side.includes(id))) ? [] : sides;
}

function leaderClaims(state: LeaderFinding & Evidence, frame: Frame): StateClaims {
  const { leader, nodes, unreached = [] } = state;
  const { id: node, term } = leader;
  const cause: Candidate = unreached.length > 0 ? { type: 'unreached', nodes: unreached } : undefined;
  const leads: Claim = { type: 'leads-term', node, term };
  switch (state.type) {
    case 'stale-leader': {
      const { committer, later, isIgnored, remedy } = state;
      const others: Claim = committer === undefined ? { type: 'later-term', nodes: later } : { type: 'can-commit', node: committer };
      const facts = found(others, isIgnored && statement('old-heartbeats-ignored'));
      return { headline: { type: 'stale', node, term }, facts, rule: remedy ? undefined : rule('stale-until') };
    }
    case 'uncommitted':
    case 'change-stuck': {
      const { type, index, copies } = state;
      const headline: Claim =
        type === 'change-stuck' ? { type, index } : { type: 'entry-uncommitted', ...namedEntry(frame, leader, index) };
      const facts = found({ type: 'entry-copies', index, copies }, cause, snapshotStall(frame, leader));
      return { headline, facts, rule: decides(copies) ? statement('lacks-acknowledgements') : undefined };
    }
    case 'older-term':
    case 'commit-unknown': {
      const { type, index } = state;
      const entry = namedEntry(frame, leader, index);
      const headline: Claim = type === 'older-term' ? { type: 'entry-on-majority', ...entry } : { type, leader: node, ...entry };
      const entryTerm = entryAt(leader.log, index)?.term ?? 0;
      if (entryTerm === term) return { headline, facts: [] };
      const facts = found(type === 'older-term' && { type: 'entry-term', index, term: entryTerm, leaderTerm: term });
      return { headline, facts, rule: rule('own-term-only') };
    }
    case 'leader-alone': {
      const facts = found({ type: 'acknowledgers', leader: node, reached: state.reached }, snapshotStall(frame, leader));
      return { headline: { type: 'alone', node }, facts, rule: statement('no-commit') };
    }
    case 'extra-entry': {
      const { index } = state;
      return { headline: { type: 'extra-entry', nodes, index }, facts: [cause ?? leads], rule: { type: 'extra-stays', index } };
    }
    case 'behind': {
      const longest = Math.max(...frame.nodes.filter(({ id }) => nodes.includes(id)).map(({ log }) => lastIndexOf(log)));
      const lag: Claim = {
        type: 'lag',
        nodes,
        cause: state.cause,
        lacksEntries: state.lacksEntries,
        first: longest + 1,
        commit: leader.commit,
      };
      return {
        headline: { type: 'followers-behind', leader: node, nodes: state.all },
        facts: found(lag, firstStall(frame, leader, nodes)),
      };
    }
    case 'joint':
      return { headline: statement('joint'), facts: [leads], rule: rule('joint-stays') };
    case 'leader-removed':
      return { headline: { type: 'removed-leader', node }, facts: [], rule: statement('no-commit') };
    case 'healthy': {
      const { reached, stays } = state;
      const isWhole = reached.every(({ have, voters }) => have.length === voters.length);
      return {
        headline: { type: 'healthy', node, hasSteadyWrites: hasFlowingWrites(frame) },
        facts: found(!isWhole && { type: 'acknowledgers', leader: node, reached }),
        rule: stays ? statement('leader-stays') : undefined,
      };
    }
  }
}

/** A write that its client has retried can have several entries with different fates, so only the index names such an entry. */
function namedEntry({ calls }: Frame, { log }: NodeView, index: Index): NamedEntry {
  const entry = entryAt(log, index);
  const request = entry?.type === 'EntryNormal' && entry.data !== undefined ? decodeRequest(entry.data) : undefined;
  const isRetried = calls.some(({ call, attempts }) => call === request?.call && attempts > 1);
  return { index, write: isRetried ? undefined : entry };
}

export function remedyOf({ state, frame, summary }: Range): readonly Claim[] {
  if (state?.remedy === undefined) return [];
  const { remedy, type } = state;
  if (remedy === 'heartbeat') return [statement('heartbeat-helps')];
  if (remedy === 'write')
    return [statement(type === 'extra-entry' ? 'write-replaces' : type === 'commit-unknown' ? 'write-confirms' : 'write-commits')];
  const goal = type === 'stale-leader' ? 'stepDown' : type === 'behind' ? 'catchUp' : 'commit';
  const doomed = summary.requests.findLast(
    ({ superseded, isRetrying, holders, kind }) =>
      superseded && !isRetrying && kind.type === 'write' && holders.length > 0 && holders.every((id) => isRunning(nodeOf(frame.nodes, id))),
  );
  return found(
    { type: 'remedy', repair: remedy, isManual: frame.manual !== undefined, goal },
    doomed && goal === 'stepDown' && { type: 'remedy-discards', request: doomed },
  );
}
