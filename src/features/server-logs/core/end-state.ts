/** The state of the cluster when the logs end. What the lines leave open is reported as unknown. */
import { hasLogAt, isAlive, isEndShown, lifetimesOf, rangeAt, votersAt } from './diagnose/finding.ts';
import type { Fact } from './facts.ts';
import type { ProcessLifetime } from './lifetimes.ts';
import type { Member } from './members.ts';
import { type ObservedRun, shownMembers } from './run.ts';
import { type Micros, SECOND } from './time.ts';

export interface EndState {
  readonly state: 'leader' | 'no-leader' | 'unknown';
  /** More than one if the members have formed separate clusters. */
  readonly leaders: readonly string[];
  /** There has been no leader since this time or earlier. */
  readonly since: Micros | undefined;
  readonly running: readonly string[];
  readonly down: readonly string[];
  readonly unknown: readonly string[];
}

/** `doubtful`: others have lost contact since its last line. `unseen`: no line tells. */
type Status = 'running' | 'down' | 'doubtful' | 'unseen';

const lastFacts = (run: ObservedRun, member: Member): readonly Fact[] => lifetimesOf(run, member).at(-1)?.facts ?? [];
const hasLogged = (run: ObservedRun, member: Member, type: Fact['type']): boolean =>
  lastFacts(run, member).some((fact) => fact.type === type);

/** A voter exited as removed, but no log has its removal. So a member without a log was running, with other voters. */
const hasUnseenRemoval = (run: ObservedRun, end: Micros): boolean =>
  run.missing.length > 0 && votersAt(run, end).some((voter) => hasLogged(run, voter, 'removed-for-good'));

function statusOf(run: ObservedRun, member: Member, end: Micros): Status {
  const lifetime = lifetimesOf(run, member).at(-1);
  const peers = run.members.all.filter((peer) => peer !== member);
  const contacts = peers.flatMap(({ facts }) => lastContact(run, facts, member) ?? []);
  if (lifetime?.to !== undefined) {
    if (member.files.length === 0 && hasUnseenRemoval(run, end)) return 'doubtful';
    // Its log may end before its next start.
    if (contacts.some(({ type, at }) => type === 'link-made' && at > (lifetime.to ?? 0) + 10 * SECOND)) return 'unseen';
    return member.files.length > 0 || isEndShown(run, member, lifetime) ? 'down' : 'doubtful';
  }
  const lastLine = member.moments.at(-1) ?? 0;
  const losses = contacts.filter((fact) => 'why' in fact && fact.why !== 'own' && fact.at > lastLine);
  if (
    !isAlive(run, member, end) ||
    (losses.length > 0 && (lastLine < end - 2 * SECOND || losses.some((fact) => 'why' in fact && fact.why === 'ended')))
  )
    return 'doubtful';
  // In an extract, silence shows nothing.
  if (!hasLogAt(run, member, end) && run.isExtract) return 'unseen';
  // A quiet member runs if a connected peer would have logged its end. A peer that has started without reaching it speaks against that.
  const witnesses = peers
    .filter((peer) => hasLogAt(run, peer, end) && isAlive(run, peer, end - SECOND))
    .flatMap((peer) => lifetimesOf(run, peer).slice(-1));
  const isConnected = ({ from, facts }: ProcessLifetime): boolean =>
    (lastContact(run, facts, member)?.type ?? (Number.isFinite(from) ? undefined : 'link-made')) === 'link-made';
  // Former peers do not contact a forced member.
  const isRecent = lastLine >= end - 2 * SECOND && (hasLogged(run, member, 'forced') || witnesses.every(({ from }) => from <= lastLine));
  // Peers name a member by its id, so they are no witnesses for an excerpt that lacks it.
  return member.files.length > 0 && (isRecent || (member.ids.length > 0 && witnesses.some(isConnected))) ? 'running' : 'unseen';
}

function lastContact(run: ObservedRun, facts: readonly Fact[], peer: Member): Fact | undefined {
  return facts.findLast(
    (fact) => (fact.type === 'link-made' || fact.type === 'link-lost' || fact.type === 'link-failed') && run.members.of(fact.peer) === peer,
  );
}

/** The leader that the member's last process follows; null if it follows none, and undefined if its log does not say. */
function followedBy(run: ObservedRun, member: Member): Member | null | undefined {
  const last = lastFacts(run, member).findLast(({ type }) => ['follows', 'campaign', 'no-quorum', 'raft-start'].includes(type));
  return last && (last.type === 'follows' ? (run.members.of(last.leader ?? '') ?? null) : null);
}

/** The term of the leader that the member last followed; 0 if it has lost that leader. */
function termOf({ facts }: Member): number {
  const last = facts.findLast((fact) => fact.type === 'follows');
  return last?.leader === undefined ? 0 : last.term;
}

export function endStateOf(run: ObservedRun): EndState {
  const end = run.end;
  const voters = votersAt(run, end);
  const members = shownMembers(run).filter((member) => member.files.length > 0 || voters.includes(member));
  const statuses = new Map(members.map((member) => [member, statusOf(run, member, end)]));
  const having = (...wanted: readonly Status[]): readonly Member[] =>
    members.filter((member) => wanted.includes(statuses.get(member) as Status));
  const isListed = run.voters.some(({ fact }) => fact !== undefined);
  const size = isListed ? voters.length : Math.max(3, voters.length);
  const count = (some: readonly Member[]): number => some.filter((member) => voters.includes(member)).length;
  const [running, period] = [having('running'), run.leaderPeriods.at(-1)];
  const without = [...having('down'), ...running.filter((member) => followedBy(run, member) === null)];
  const followers = running.filter((member) => followedBy(run, member) === period?.leader);
  const doubts = [...without, ...having('doubtful')];
  const isDisputed = running.some(
    (member) =>
      (voters.includes(member) || run.recoveries.length === 0) &&
      !followers.includes(member) &&
      termOf(member) > Math.max(...followers.map(termOf)),
  );
  const leader =
    period?.leader && followers.length > 0 && !isDisputed && !doubts.includes(period.leader) && 2 * count(doubts) < size
      ? period.leader
      : undefined;
  // A silent member that leads its own cluster may be a second leader.
  const hasUnseenLeader = having('unseen').some(
    (member) => member !== leader && hasLogged(run, member, 'forced') && followedBy(run, member) === member,
  );
  const leaders = (hasUnseenLeader ? [] : members).filter(
    (member) =>
      member === leader ||
      (run.recoveries.length > 0 && !voters.includes(member) && running.includes(member) && followedBy(run, member) === member),
  );
  const isLost = period !== undefined && period.leader === undefined && !period.isUnknown;
  const isAllSeen = having('doubtful', 'unseen').length === 0;
  // If members belong to different clusters, the voters of one say nothing about the leader of the other.
  const isSplit = hasUnseenRemoval(run, end) || running.some((member) => hasLogged(run, member, 'other-cluster'));
  const hasNone =
    leaders.length === 0 &&
    !hasUnseenLeader &&
    (isSplit ? without.length === members.length : 2 * count(without) >= size || (isLost && isAllSeen));
  const labels = (some: readonly Member[]): readonly string[] => some.map(({ label }) => label);
  return {
    state: leaders.length > 0 ? 'leader' : hasNone ? 'no-leader' : 'unknown',
    leaders: labels(leaders),
    since: hasNone && isLost ? (rangeAt(run, period.from)?.to ?? period.from) : undefined,
    running: labels(running),
    down: labels(having('down')),
    unknown: labels(shownMembers(run).filter((member) => !having('running', 'down').includes(member))),
  };
}
