/** Pairs the claims of two runs that are about the same thing. The most telling pair in which they differ is the comparison's headline. */
import { mapPair, otherSide, type Pair, type Side } from '#sim';
import { mainViolation } from '../../step/harm.ts';
import type { Account, NodeAccount } from '../../summary/account.ts';
import { type Aspect, type Difference, differingKey, differingNotes, ownRequests, worstLag } from '../../summary/differences.ts';
import type { Leadership, RequestFate } from '../../summary/facts.ts';
import type { NoteKind } from '../../summary/notes.ts';
import { WRITES_UNDER_WAY } from '../../summary/returns.ts';
import { commitAt } from '../../summary/summary.ts';
import { type Claim, found } from '../claims/claim.ts';
import type { Role } from '../claims/roles.ts';
import { catchUp, followerPart, overwrote, pastLag, presentLag } from './followers.ts';
import { largestGroup, notesClaim } from './notes.ts';
import { isServing, type Range } from './range.ts';
import { historyOf, served } from './request-history.ts';
import { asksTheSame, type RequestPair } from './request-pairs.ts';
import { resultOf } from './requests.ts';

export interface Contrast {
  readonly role: Role;
  /** The run whose sentence is the headline. */
  readonly side: Side;
  /** The claims of each run. Each claim is a sentence, unless `isHeadline` makes them the clauses of one. */
  readonly claims: Pair<readonly Claim[]>;
  readonly isHeadline?: true;
}

export interface Compared {
  readonly ranges: Pair<Range>;
  readonly accounts: Pair<Account>;
}

/** One run's view of a difference. */
interface Scope extends Compared {
  readonly side: Side;
  readonly own: Account;
  readonly range: Range;
  /** The nodes that differ, as this run has them. */
  readonly concerned: readonly NodeAccount[];
}

const idsOf = (nodes: readonly NodeAccount[]): readonly number[] => nodes.map(({ id }) => id);

const CLAIMS: Readonly<Record<Aspect, (scope: Scope) => Claim>> = {
  safety: ({ own }) => ({ type: 'any-violation', isViolated: own.violations.length > 0 }),
  requests: ownRequestsClaim,
  service: ({ own }) => ({ type: 'service', service: own.service }),
  steady: ({ own }) => ({ type: 'steady-acknowledged', count: own.steady.acknowledged }),
  leaders: ({ own }) => ({ type: 'win-count', count: own.wins.length }),
  members: ({ own: { voters, learners } }) => ({ type: 'members', voters, learners }),
  status: ({ own, concerned }) => {
    const { status = 'running' } = [...concerned, ...own.nodes].find((node) => node.status !== 'running') ?? {};
    return {
      type: 'status',
      status,
      nodes: idsOf((status === 'running' ? concerned : own.nodes).filter((node) => node.status === status)),
    };
  },
  terms: ({ concerned }) => {
    const { term } = concerned[0] as NodeAccount;
    return { type: 'term', nodes: idsOf(concerned.filter((node) => node.term === term)), term };
  },
  overwrites: ({ own }) => overwrote(own.overwrites),
  behind: (scope) => {
    const { accounts, side, concerned } = scope;
    const lacking = concerned.filter(({ lacks }) => lacks > 0);
    if (lacking.length === 0) return { type: 'has-committed', nodes: idsOf(concerned) };
    const isSlight = lacking.every(({ id, lacks }) => lacks <= WRITES_UNDER_WAY && accounts[otherSide(side)].nodes[id - 1]?.lacks === 0);
    return isSlight ? catchUp('behind', idsOf(lacking)) : behind(scope, lacking);
  },
  'past-lag': (scope) => {
    const { range, concerned } = scope;
    const fallen = concerned.filter((node) => (node.pastLag?.count ?? 0) > WRITES_UNDER_WAY);
    if (fallen.length > 0) return { type: 'fell-behind', parts: fallen.map((node) => pastLag(range.run, node)) };
    const cutOff = concerned.filter((node) => worstLag(node) > WRITES_UNDER_WAY);
    return cutOff.length > 0 ? behind(scope, cutOff) : { type: 'kept-up', nodes: idsOf(concerned) };
  },
  snapshot: ({ concerned, range }) => {
    const installers = idsOf(concerned.filter(({ hasInstalledSnapshot }) => hasInstalledSnapshot));
    if (installers.length > 0) return { type: 'installed', parts: installers.map(followerPart) };
    const hasCaughtUp = (id: number): boolean => range.summary.returns.findLast(({ node }) => node === id)?.catchUp === 'entries';
    const nodes = idsOf(concerned);
    return nodes.every(hasCaughtUp) ? catchUp('entries', nodes) : { type: 'no-snapshot', nodes };
  },
  commit: ({ own }) => ({ type: 'committed-up-to', index: own.commit }),
  values: ({ accounts, own }) => {
    const key = differingKey(accounts) ?? '';
    return { type: 'value', key, value: own.applier?.pairs.get(key) };
  },
};

/** Returns what each run has to say about a difference between the accounts. */
export function differenceClaims(compared: Compared, { aspect, nodes }: Difference): Pair<Claim> {
  return mapPair(compared.accounts, (own, side) => {
    const concerned = own.nodes.filter(({ id }) => nodes.includes(id));
    return CLAIMS[aspect]({ ...compared, side, own, range: compared.ranges[side], concerned });
  });
}

function behind({ range }: Scope, nodes: readonly NodeAccount[]): Claim {
  return { type: 'behind', parts: nodes.map((node) => presentLag(range.run, range.to, node)) };
}

/** Tells the requests that only one branch has. A committed one matters most. */
function ownRequestsClaim({ accounts, side, own, range }: Scope): Claim {
  const unmatched = ownRequests(accounts);
  const mains = mapPair(unmatched, (fates) => fates.findLast(({ committed }) => committed) ?? fates.at(-1));
  const main = mains[side];
  if (main === undefined) {
    const request = mains[otherSide(side)] as RequestFate;
    return { type: 'not-requested', request, isRepeat: own.requests.some((fate) => asksTheSame([fate, request])) };
  }
  const requests = unmatched[side].filter(({ committed, kind }) => committed && kind.type === 'write');
  if (requests.length < 2) return resultOf(range, main);
  return { type: 'only-in-this-run', claim: { type: 'verdict', requests, verdict: 'committed' } };
}

/** The same violation at another node is no difference. */
export function violationContrasts(ranges: Pair<Range>, headlines: Pair<readonly Claim[]>): readonly Contrast[] {
  const violated = mapPair(ranges, ({ summary }) => mainViolation(summary.violations)?.property);
  if (violated[0] === violated[1]) return [];
  const claims = mapPair(headlines, (headline, side): readonly Claim[] =>
    violated[side] ? headline : [{ type: 'any-violation', isViolated: false }],
  );
  return [{ role: 'other-violation', side: violated[1] ? 1 : 0, claims, isHeadline: true }];
}

/** States the first leadership that only one run has, or that ended differently. Which node wins, and in which term, is chance. */
export function leaderContrasts(ranges: Pair<Range>): readonly Contrast[] {
  const all = mapPair(ranges, ({ summary }) => summary.leaders);
  for (let position = 0; position < Math.max(all[0].length, all[1].length); position += 1) {
    const [ours, theirs] = mapPair(all, (leaders) => leaders[position]);
    if (ours === undefined || theirs === undefined) {
      const winOf = (leaders: readonly Leadership[], side: Side): readonly Claim[] => {
        const [leader, last] = [leaders[position], leaders.at(-1)];
        if (leader !== undefined) return [{ type: 'won-term', node: leader.node, term: leader.term }];
        const hasStayed = last !== undefined && last.end === undefined && isServing(ranges[side]);
        return [hasStayed ? { type: 'leadership', leadership: last } : { type: 'none-elected', term: last?.term ?? 0 }];
      };
      return [{ role: 'other-leader', side: 1, claims: mapPair(all, winOf) }];
    }
    if (ours.end?.cause === theirs.end?.cause) continue;
    const claims = mapPair([ours, theirs], (leadership): readonly Claim[] => [{ type: 'leadership', leadership }]);
    return [{ role: 'other-leader', side: theirs.end === undefined ? 0 : 1, claims }];
  }
  return [];
}

/** Finds an index at which the runs have committed different given entries. A leader's no-op and an omitted write are no difference. */
export function entryContrasts(ranges: Pair<Range>): readonly Contrast[] {
  const rows = ranges.flatMap(({ run }) => run.setup().given ?? []);
  const length = Math.max(0, ...rows.map(({ entries }) => entries.length));
  for (let index = 1; index <= length; index += 1) {
    const [ours, theirs] = mapPair(ranges, ({ run, to }) => commitAt(run, index, to)?.term);
    if (ours === undefined || theirs === undefined || ours === theirs) continue;
    if (!rows.some(({ entries }) => [ours, theirs].includes(entries[index - 1]?.term ?? 0))) continue;
    return [{ role: 'other-entry', side: 1, claims: mapPair([ours, theirs], (term) => [{ type: 'committed-entry', index, term }]) }];
  }
  return [];
}

/** States the most important of the differences between the accounts. */
export function accountContrasts(compared: Compared, differences: readonly Difference[]): readonly Contrast[] {
  const [main] = differences;
  if (main === undefined) return [];
  const claims = mapPair(differenceClaims(compared, main), (claim) => [claim]);
  return [{ role: 'other-account', side: 1, claims }];
}

/** Finds the latest request that got the same result in another way: by more attempts or entries, or as another kind of read. */
export function historyContrasts(ranges: Pair<Range>, requests: readonly RequestPair[]): readonly Contrast[] {
  const attemptsOf = ({ attempts, repeats }: RequestFate): string => `${attempts.length} ${repeats.length}`;
  return requests.toReversed().flatMap(([ours, theirs]): readonly Contrast[] => {
    if (ours === undefined || theirs === undefined) return [];
    const ways = mapPair([ours, theirs], (fate, side) => found(served(ranges[side], fate)));
    const isServedOtherwise = ours.answered?.service?.way !== theirs.answered?.service?.way && ways.every(({ length }) => length > 0);
    if (isServedOtherwise) return [{ role: 'other-history', side: 1, claims: ways }];
    if (attemptsOf(ours) === attemptsOf(theirs)) return [];
    const claims = mapPair([ours, theirs], (request, side): readonly Claim[] => {
      const own = historyOf(ranges[side], request).filter(({ type }) => type === 'retried' || type === 'repeated');
      if (own.length === 0 && request.entryCount > 1) return [{ type: 'logged-twice', request, isRetry: false }];
      return own.length > 0 ? own : [{ type: 'first-attempt', request, wasRetried: ours.attempts.length !== theirs.attempts.length }];
    });
    return [{ role: 'other-history', side: 1, claims }];
  });
}

/** Returns what each run has to say about a kind of notable fact. */
export function noteClaims({ ranges, accounts }: Compared, kind: NoteKind): Pair<Claim> {
  return mapPair(accounts, ({ notes }, side) => notesClaim(ranges[side], kind, largestGroup(notes.filter((note) => note.kind === kind))));
}

export function noteContrasts(compared: Compared): readonly Contrast[] {
  return differingNotes(compared.accounts).map((kind) => ({
    role: 'other-history',
    side: 1,
    claims: mapPair(noteClaims(compared, kind), (claim) => [claim]),
  }));
}
