/**
 * The rules of logs that protect safety. They compare what a node commits, applies, deletes or believes with what the cluster's logs
 * really hold, so it does not matter how the node came to know it.
 */
import type { AppendReply, LogEntry } from '#node';
import type { Index, NodeId, Term } from '#raft';
import { isLeaderRequest } from '../adapter/observer.ts';
import { commonLength, isSameEntry } from '../adapter/output.ts';
import { type Case, type Departure, departure, isMajority, type RuleId } from './rules.ts';
import { entryText } from './terms.ts';

type Log = readonly LogEntry[];

interface Replica {
  entries: Log;
  saved: Log;
  /** For each entry from the first on: the latest term in which the node acknowledged or committed it. */
  readonly promisedIn: Term[];
}

interface Leadership {
  entries: Log;
  /** By follower: the most entries of the leader that it had when it answered a request. */
  readonly held: Map<NodeId, Index>;
  /** A leader may reset matchIndex in a later call than the one that elects it, up to its first request. */
  hasSent: boolean;
}

export class LogSafety {
  readonly #replicas = new Map<NodeId, Replica>();
  readonly #leaders = new Map<Term, Leadership>();
  /** The longest log that a node has rightly committed. */
  #committed: Log = [];

  /** Takes the calls of one run in order, and returns the rule that a call breaks. */
  check(call: Case): Departure | undefined {
    const { id, before, after, saved } = call;
    const replica = this.#replicas.get(id) ?? { entries: before.entries, saved: saved.entries, promisedIn: [] };
    const lost = this.#checkKept(call, replica);
    replica.promisedIn.length = Math.min(replica.promisedIn.length, commonLength(replica.entries, after.entries));
    this.#replicas.set(id, Object.assign(replica, { entries: after.entries, saved: saved.entries }));
    return checkApplyOrder(call) ?? lost ?? this.#checkReply(call, replica) ?? this.#checkLeader(call) ?? this.#checkCommit(call, replica);
  }

  /** A promised entry may be deleted only if a later leader lacks it, which proves that it was not committed. */
  #checkKept(call: Case, { saved, promisedIn }: Replica): Departure | undefined {
    const loss = (rule: RuleId, name: string, old: Log, now: Log): Departure | undefined => {
      const kept = commonLength(old, now);
      const term = promisedIn[kept];
      if (term === undefined || !isSameEntry(old[kept], call.before.entries[kept])) return undefined;
      if ([...this.#leaders].some(([later, { entries }]) => later > term && !isSameEntry(entries[kept], old[kept]))) return undefined;
      return departure(rule, `${name}[${kept + 1}]`, entryText(now[kept]), entryText(old[kept]));
    };
    const isCompacted = call.after.snapshot?.index !== call.before.snapshot?.index;
    return (
      loss(ruleAgainstDeleting(call), 'log', call.before.entries, call.after.entries) ??
      (call.checksPersistence ? loss(isCompacted ? 'persist-snapshot' : 'persist-log', 'saved.log', saved, call.saved.entries) : undefined)
    );
  }

  #checkReply(call: Case, replica: Replica): Departure | undefined {
    const { id, input, before, after, checksPersistence } = call;
    if (!isLeaderRequest(input) || input.args.term < before.currentTerm) return undefined;
    const leader = this.#leaders.get(input.args.term);
    const held = commonLength(after.entries, leader?.entries ?? []);
    leader?.held.set(id, Math.max(leader.held.get(id) ?? 0, held));
    const reply = call.result as AppendReply;
    if (input.type !== 'appendEntries' || !reply.success) return undefined;
    const acknowledged = Math.min(held, input.args.prevLogIndex + input.args.entries.length);
    promise(replica, acknowledged, input.args.term);
    // An extra field may tell the leader how much is saved. Its commit is then checked against the disks.
    const mustBeSaved = checksPersistence && Object.keys(reply).length === 2 && acknowledged > this.#committed.length;
    return mustBeSaved ? unsavedEntry(call, acknowledged) : undefined;
  }

  /** A leader must not count a copy of an uncommitted entry that the follower never had. */
  #checkLeader({ after, effects, record }: Case): Departure | undefined {
    if (after.role !== 'leader') return undefined;
    const leader = this.#leaders.get(after.currentTerm) ?? { entries: after.entries, held: new Map<NodeId, Index>(), hasSent: false };
    const wasActive = leader.hasSent;
    leader.entries = after.entries;
    leader.hasSent ||= effects.some(({ type }) => type === 'appendEntries');
    this.#leaders.set(after.currentTerm, leader);
    for (const peer of leader.hasSent ? record.peers : []) {
      const [match, held] = [after.matchIndex?.[peer] ?? 0, leader.held.get(peer) ?? 0];
      if (match <= Math.max(held, this.#committed.length)) continue;
      const copies = Math.max(held, commonLength(after.entries, this.#replicas.get(peer)?.entries ?? []));
      if (match > copies) return departure(wasActive ? 'match-index' : 'progress-reset', `matchIndex[${peer}]`, match, `≤ ${copies}`);
    }
    return undefined;
  }

  /** Whatever a node calls committed or applies must be in the log of every future leader. */
  #checkCommit(call: Case, replica: Replica): Departure | undefined {
    const { input, before, after, effects } = call;
    const applied = effects.findLast((effect) => effect.type === 'apply')?.index ?? 0;
    if (after.commitIndex <= before.commitIndex && after.entries === before.entries && applied === 0) return undefined;
    // A commitIndex beyond the log claims nothing until there are entries under it.
    const index = Math.min(after.entries.length, Math.max(after.commitIndex, applied));
    const known = commonLength(after.entries, this.#committed);
    if (index <= known) return undefined;
    const doubt = this.#doubtAbout(call, index);
    if (doubt === undefined) {
      this.#committed = after.entries.slice(0, index);
      promise(replica, index, after.currentTerm);
      return undefined;
    }
    if (applied > after.commitIndex) return departure('apply-committed', 'apply(index)', applied, `≤ ${known}`);
    if (after.role === 'leader') return doubt;
    return departure(input.type === 'start' ? 'start-state' : 'follower-commit', 'commitIndex', after.commitIndex, `≤ ${known}`);
  }

  /** Returns why the node's entry at `index` could still be overwritten (section 5.4.2). */
  #doubtAbout(call: Case, index: Index): Departure | undefined {
    const { after, record, checksPersistence } = call;
    const copiesOf = (at: Index, place: 'entries' | 'saved'): number =>
      [...this.#replicas.values()].filter((replica) => isSameEntry(replica[place][at - 1], after.entries[at - 1])).length;
    const needed = `≥ ${((record.peers.length + 1) >> 1) + 1}`;
    const copies = copiesOf(index, 'entries');
    if (!isMajority(copies, record)) return departure('commit-majority', `replicas(log[${index}])`, copies, needed);
    const firstOfTerm = after.entries.findIndex(({ term }) => term === after.currentTerm) + 1;
    if (copies <= record.peers.length && !isMajority(copiesOf(firstOfTerm, 'entries'), record)) {
      return departure('commit-term', `log[${index}].term`, after.entries[index - 1]?.term, after.currentTerm);
    }
    const savedCopies = copiesOf(index, 'saved');
    if (!checksPersistence || isMajority(savedCopies, record)) return undefined;
    return unsavedEntry(call, index) ?? departure('persist-log', `replicas(saved.log[${index}])`, savedCopies, needed);
  }
}

function promise({ promisedIn }: Replica, index: Index, term: Term): void {
  promisedIn.length = Math.max(promisedIn.length, index);
  promisedIn.fill(term, 0, index);
}

function ruleAgainstDeleting({ input, before, after }: Case): RuleId {
  if (input.type === 'start') return before.snapshot?.index === after.snapshot?.index ? 'restore' : 'snapshot-restart';
  if (input.type === 'snapshot') return 'snapshot-trim';
  if (!isLeaderRequest(input)) return after.role === 'leader' ? 'append-only' : 'follower-log';
  if (input.args.term < before.currentTerm) return 'stale-request';
  return input.type === 'appendEntries' ? 'keep-entries' : 'snapshot-suffix';
}

function unsavedEntry({ saved, after }: Case, upTo: Index): Departure | undefined {
  const stored = commonLength(saved.entries, after.entries);
  if (stored >= upTo) return undefined;
  return departure('persist-log', `saved.log[${stored + 1}]`, entryText(saved.entries[stored]), entryText(after.entries[stored]));
}

/** The state machine gets each command of the log once and in order, and never goes back. No-op entries do not change it. */
function checkApplyOrder({ after: { entries }, effects, record }: Case): Departure | undefined {
  let { applied } = record;
  const hasCommands = (from: Index, to: Index): boolean => entries.slice(from, to).some(({ command }) => command !== null);
  for (const effect of effects) {
    if (effect.type === 'restore') {
      if (effect.snapshot.index < applied)
        return departure('snapshot-rollback', 'restore(snapshot).index', effect.snapshot.index, `≥ ${applied}`);
      applied = effect.snapshot.index;
    }
    if (effect.type !== 'apply') continue;
    const { index, command } = effect;
    if (index <= applied && command === null && !hasCommands(index - 1, index)) continue;
    if (index <= applied || hasCommands(applied, index - 1)) return departure('apply-order', 'apply(index)', index, applied + 1);
    const expected = entries[index - 1]?.command;
    if (command !== expected)
      return departure('apply-committed', `apply(${index}, command)`, command?.slice(0, 60) ?? null, expected?.slice(0, 60) ?? expected);
    applied = index;
  }
  return undefined;
}
