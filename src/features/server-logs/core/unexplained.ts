/** The warnings, errors and fatal errors that no finding explains, grouped by member and message. */
import { groupKey } from './complaints.ts';
import { type Code, type Finding, isAlive, livesOf, pendingVoters, settledAt, votersAt } from './diagnose/finding.ts';
import { type Complaint, countOf, type Fact, type FactOf, type Level, type Place, untilOf } from './facts.ts';
import type { Member } from './members.ts';
import type { ReadLogs } from './reader.ts';
import { type ObservedRun, written } from './run.ts';
import { type Micros, SECOND } from './time.ts';

export interface Unexplained extends Complaint {
  /** Undefined if several members share the file and the lines do not name their writer. */
  readonly member: string | undefined;
  readonly count: number;
  readonly from: Micros;
  readonly to: Micros;
  /** One of the lines. */
  readonly line: Place;
}

/** The rows of each level. Further messages are counted in one row for each member, with an empty message. */
const MAX_ROWS = 200;
const LEVELS: readonly Level[] = ['fatal', 'error', 'warning'];
/** A probe reports a failed connection again for up to this long. */
const AFTERMATH = 30 * SECOND;

const NETWORK: readonly Code[] = ['leader-cut-off', 'link-cut', 'member-cut-off', 'half-open-link', 'tls-refused', 'cluster-id-mismatch'];
const NO_LEADER: readonly Code[] = [...NETWORK, 'quorum-lost', 'waiting-for-members'];
const LATE: readonly Code[] = ['leader-stalled', 'disk-stalled', 'overloaded'];

/** The findings that explain a kind of line while they last, even if it is not among their evidence. */
const EXPLAINED_BY: Partial<Record<Fact['type'], readonly Code[]>> = {
  'link-lost': [...NETWORK, 'leader-stalled', 'quorum-lost'],
  'link-failed': [...NO_LEADER, 'leader-stalled', 'member-died'],
  'no-quorum': NO_LEADER,
  'no-leader': NO_LEADER,
  unpublished: NO_LEADER,
  'late-heartbeat': LATE,
  'removed-for-good': ['member-removed', 'membership-changed'],
};

/** Some versions log these ordinary steps as warnings. */
const ROUTINE = new Set<Fact['type']>(['boot', 'link-made', 'known', 'added', 'removed', 'disarmed', 'signal', 'closing', 'snapshot']);

/** These findings interpret the fatal errors among their evidence. Others only take them as the end of a process. */
const OF_FATAL = new Set<Code>(['data-inconsistent', 'wal-corrupt', 'database-damaged', 'disk-error', 'member-data-lost', 'start-failed']);

const placeOf = ({ file, line }: Place): string => `${file} ${line}`;

function complaintOf(fact: Fact): Complaint | undefined {
  if (fact.type === 'fatal') return { level: fact.complaint?.level ?? 'fatal', message: fact.reason };
  return ROUTINE.has(fact.type) ? undefined : fact.complaint;
}

/** A connection is expected to fail while one of its ends starts, stops or is not a member. The events list all of these. */
function isExpected(run: ObservedRun, member: Member, fact: FactOf<'link-lost' | 'link-failed'>, settled: Micros): boolean {
  const peer = run.members.of(fact.peer);
  if (peer === undefined || fact.why === 'tls') return false;
  if (Number.isFinite(settled) && fact.at <= settled) return true;
  const isNear = (edge: Micros | undefined) => edge !== undefined && fact.at > edge - SECOND && fact.at < edge + 5 * SECOND;
  if ([member, peer].some((each) => livesOf(run, each).some(({ from, to }) => isNear(from) || isNear(to)))) return true;
  const isRemoved = run.voters.length > 1 && !votersAt(run, fact.at + SECOND).includes(peer) && run.voters[0]?.voters.has(peer) === true;
  return isRemoved || !isAlive(run, peer, fact.at) || (run.voters.length > 1 && pendingVoters(run, fact.at).has(peer));
}

/** Whether a group of lines follows from the end of a process, which the events list. Only its first and last time are known. */
function followsFromEnd(run: ObservedRun, fact: FactOf<'warning'>): boolean {
  const { sideEffect } = fact;
  if (sideEffect === undefined) return false;
  const times = [fact.at, untilOf(fact)];
  const logged = run.members.all.filter((member) => livesOf(run, member).length > 0);
  if (sideEffect === 'refused') return times.every((at) => logged.some((member) => !isAlive(run, member, at)));
  const lives = logged.flatMap((member) => livesOf(run, member));
  const ends = lives.flatMap(({ to, how }) => (sideEffect === 'closing' || how === 'refused' ? (to ?? []) : []));
  return times.every((at) => ends.some((end) => at > end - SECOND && at < end + 5 * SECOND));
}

export function unexplainedOf(logs: ReadLogs, run: ObservedRun, findings: readonly Finding[]): readonly Unexplained[] {
  const settled = settledAt(run);
  const evidence = new Set<Fact>();
  for (const { code, reason, proof } of findings) {
    for (const fact of proof) if (fact.type !== 'fatal' || OF_FATAL.has(code) || reason === fact.reason) evidence.add(fact);
  }
  // zap logs a panic of Raft as one line, which states both its cause and the end of the process.
  const panics = new Set(written(run, 'out-of-range').flatMap(({ fact }) => (evidence.has(fact) ? placeOf(fact) : [])));
  const isExplained = (member: Member | undefined, fact: Fact): boolean => {
    if (evidence.has(fact) || (fact.type === 'fatal' && panics.has(placeOf(fact)))) return true;
    if (fact.type === 'warning' && followsFromEnd(run, fact)) return true;
    const isLink = fact.type === 'link-lost' || fact.type === 'link-failed';
    const peer = isLink ? run.members.of(fact.peer) : undefined;
    const concerns = ({ members, others = [] }: Finding) =>
      (!isLink && fact.type !== 'late-heartbeat') || [...members, ...others].some((each) => each === member || each === peer);
    const covers = ({ from, to = Number.POSITIVE_INFINITY }: Finding) => fact.at > from - AFTERMATH && fact.at < to + AFTERMATH;
    if (findings.some((finding) => EXPLAINED_BY[fact.type]?.includes(finding.code) && covers(finding) && concerns(finding))) return true;
    return isLink && member !== undefined && isExpected(run, member, fact, settled);
  };
  const table = new Table();
  const add = (member: Member | undefined, facts: readonly Fact[]) => {
    for (const fact of facts) {
      const complaint = complaintOf(fact);
      if (complaint !== undefined && !isExplained(member, fact)) table.add(member?.label, complaint, fact);
    }
  };
  const claimed = new Set(run.members.all.flatMap(({ warnings }) => warnings.map(placeOf)));
  for (const member of run.members.all) {
    add(member, member.facts);
    // A file may be given twice.
    const distinct = new Map(member.warnings.map((fact) => [`${fact.at} ${fact.until} ${fact.line} ${fact.complaint?.message}`, fact]));
    add(member, [...distinct.values()]);
  }
  // The last words of a process are in both lists once its member is known.
  const loose = new Set(run.members.unclaimed);
  if (loose.size > 0) for (const { facts } of run.members.all) for (const fact of facts) loose.delete(fact);
  add(undefined, [...loose, ...logs.streams.flatMap(({ warnings }) => warnings.filter((fact) => !claimed.has(placeOf(fact))))]);
  return run.groups.length > 0 ? [] : table.rows();
}

class Table {
  readonly #rows = new Map<string, Unexplained>();
  readonly #sizes: Record<Level, number> = { warning: 0, error: 0, fatal: 0 };
  readonly #keys = new WeakMap<Complaint, string>();

  add(member: string | undefined, complaint: Complaint, fact: Fact): void {
    const group = this.#keys.get(complaint) ?? groupKey(complaint);
    this.#keys.set(complaint, group);
    const key = `${member} ${group}`;
    const row = this.#rows.get(key);
    const [from, to, count] = [fact.at, untilOf(fact), countOf(fact)];
    if (row !== undefined)
      this.#rows.set(key, { ...row, count: row.count + count, from: Math.min(row.from, from), to: Math.max(row.to, to) });
    else if (complaint.message !== '' && this.#sizes[complaint.level] >= MAX_ROWS) this.add(member, { ...complaint, message: '' }, fact);
    else {
      this.#rows.set(key, { ...complaint, member, count, from, to, line: { file: fact.file, line: fact.line } });
      this.#sizes[complaint.level] += 1;
    }
  }

  /** The worst level first, then by time. */
  rows(): readonly Unexplained[] {
    return [...this.#rows.values()].sort((a, b) => LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level) || a.from - b.from);
  }
}
