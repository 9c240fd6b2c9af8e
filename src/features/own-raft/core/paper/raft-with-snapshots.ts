import type {
  AppendArgs,
  AppendReply,
  LogEntry,
  ProgramRole,
  ProgramSnapshot,
  SnapshotArgs,
  SnapshotReply,
  VoteArgs,
  VoteReply,
} from '#node';
import type { Env, Saved } from '../adapter/host.ts';

/** Raft as in Figures 2 and 13 of the paper, with the snapshots of section 7. Each rule is marked with its name in brackets. */
export class Raft {
  // Persistent state: saved with env.persist() before the node replies. log[0] stands for the snapshot's last entry.
  currentTerm: number;
  votedFor: number | null;
  log: LogEntry[];
  snapshot: ProgramSnapshot | undefined;

  // Volatile state: lost in a restart.
  role: ProgramRole = 'follower';
  commitIndex = 0;
  lastApplied = 0;

  // Volatile state of a candidate and of a leader.
  votes = new Set<number>();
  nextIndex: Record<number, number> = {};
  matchIndex: Record<number, number> = {};

  env: Env;
  /** Milliseconds. An election timeout is drawn between `election` and twice that. */
  timing: { election: number; heartbeat: number };

  constructor(env: Env, saved: Saved, timing = { election: 150, heartbeat: 50 }) {
    this.env = env;
    this.timing = timing;
    this.currentTerm = saved.currentTerm;
    this.votedFor = saved.votedFor;
    this.log = saved.log;
    this.snapshot = saved.snapshot;
    this.resetElectionTimer();
    if (this.snapshot !== undefined) this.restore(this.snapshot);
  }

  // All servers

  // [newer-term] A request or reply with a newer term makes the node a follower in that term.
  observeTerm(term: number): void {
    if (term <= this.currentTerm) return;
    this.currentTerm = term;
    this.votedFor = null;
    this.env.persist();
    this.becomeFollower();
  }

  // [apply] Committed entries are applied to the state machine in order.
  applyCommitted(): void {
    while (this.commitIndex > this.lastApplied) {
      this.lastApplied += 1;
      this.env.apply(this.lastApplied, this.log[this.positionOf(this.lastApplied)]?.command ?? null);
    }
  }

  onTimer(name: string): void {
    if (name === 'election') this.startElection();
    // [heartbeat] A leader sends AppendEntries to a follower that it has not contacted for a while.
    else this.sendAppendEntries(Number(name.replace('heartbeat ', '')));
  }

  // Elections

  // [start-election] On a timeout, a follower or candidate starts an election in the next term.
  startElection(): void {
    this.role = 'candidate';
    this.currentTerm += 1;
    this.votedFor = this.env.id;
    this.votes = new Set([this.env.id]);
    this.env.persist();
    this.resetElectionTimer();
    const lastLogIndex = this.lastIndex();
    const args = { term: this.currentTerm, candidateId: this.env.id, lastLogIndex, lastLogTerm: this.termAt(lastLogIndex) };
    for (const peer of this.env.peers) this.env.requestVote(peer, args);
    this.countVotes();
  }

  onRequestVote(args: VoteArgs): VoteReply {
    this.observeTerm(args.term);
    // [vote-term] A request of an old term is refused.
    if (args.term < this.currentTerm) return { term: this.currentTerm, voteGranted: false };
    // [vote-grant] A node votes once per term, and only for a log that is at least as up-to-date as its own.
    const isFree = this.votedFor === null || this.votedFor === args.candidateId;
    const lastTerm = this.termAt(this.lastIndex());
    const isUpToDate = args.lastLogTerm > lastTerm || (args.lastLogTerm === lastTerm && args.lastLogIndex >= this.lastIndex());
    if (!isFree || !isUpToDate) return { term: this.currentTerm, voteGranted: false };
    this.votedFor = args.candidateId;
    this.env.persist();
    this.resetElectionTimer();
    return { term: this.currentTerm, voteGranted: true };
  }

  onRequestVoteReply(from: number, args: VoteArgs, reply: VoteReply): void {
    this.observeTerm(reply.term);
    if (this.role !== 'candidate' || args.term !== this.currentTerm) return;
    if (reply.voteGranted) this.votes.add(from);
    this.countVotes();
  }

  // [win-election] With the votes of a majority, the candidate becomes the leader and sends heartbeats. It appends nothing.
  countVotes(): void {
    if (!this.isMajority(this.votes.size)) return;
    this.role = 'leader';
    this.env.clearTimer('election');
    for (const peer of this.env.peers) {
      this.nextIndex[peer] = this.lastIndex() + 1;
      this.matchIndex[peer] = 0;
      this.sendAppendEntries(peer);
    }
  }

  // Followers

  onAppendEntries(args: AppendArgs): AppendReply {
    this.observeTerm(args.term);
    // [append-term] A request of an old term is rejected.
    if (args.term < this.currentTerm) return { term: this.currentTerm, success: false };
    // [follow-leader] The sender is the leader of this term. A candidate gives up, and the election timer starts again.
    this.becomeFollower();
    this.resetElectionTimer();
    // [append-check] The log must contain the entry that precedes the new ones. What the snapshot covers is committed, so it matches.
    const isCovered = args.prevLogIndex < this.snapshotIndex();
    if (!isCovered && this.termAt(args.prevLogIndex) !== args.prevLogTerm) return { term: this.currentTerm, success: false };
    let index = args.prevLogIndex;
    for (const entry of args.entries) {
      index += 1;
      if (index <= this.snapshotIndex()) continue;
      // [append-conflict] An entry with the same index and another term is deleted, with all that follow it.
      if (index <= this.lastIndex() && this.termAt(index) !== entry.term) this.log.length = this.positionOf(index);
      // [append-new] Entries that the log lacks are appended.
      if (index > this.lastIndex()) this.log.push(entry);
    }
    this.env.persist();
    // [append-commit] The commit index follows the leader's, up to the last new entry. It never falls below the snapshot.
    if (args.leaderCommit > this.commitIndex) this.commitIndex = Math.max(this.snapshotIndex(), Math.min(args.leaderCommit, index));
    this.applyCommitted();
    return { term: this.currentTerm, success: true };
  }

  // Leaders

  // [command] A leader appends a client's command to its log, and sends it at once.
  onCommand(command: string): boolean {
    if (this.role !== 'leader') return false;
    this.log.push({ term: this.currentTerm, command });
    this.env.persist();
    for (const peer of this.env.peers) this.sendAppendEntries(peer);
    this.advanceCommitIndex();
    return true;
  }

  // [send-entries] A request carries all entries from nextIndex on. Without any, it is a heartbeat.
  sendAppendEntries(peer: number): void {
    const prevLogIndex = (this.nextIndex[peer] ?? 1) - 1;
    if (this.snapshot !== undefined && prevLogIndex < this.snapshot.index) return this.sendSnapshot(peer, this.snapshot);
    this.env.appendEntries(peer, {
      term: this.currentTerm,
      leaderId: this.env.id,
      prevLogIndex,
      prevLogTerm: this.termAt(prevLogIndex),
      entries: this.log.slice(this.positionOf(prevLogIndex) + 1),
      leaderCommit: this.commitIndex,
    });
    this.env.setTimer(`heartbeat ${peer}`, this.timing.heartbeat);
  }

  onAppendEntriesReply(from: number, args: AppendArgs, reply: AppendReply): void {
    this.observeTerm(reply.term);
    if (this.role !== 'leader' || args.term !== this.currentTerm) return;
    if (reply.success) {
      // [reply-success] The follower's log matches up to the last entry sent. A late reply lowers nothing.
      const match = Math.max(this.matchIndex[from] ?? 0, args.prevLogIndex + args.entries.length);
      this.matchIndex[from] = match;
      this.nextIndex[from] = match + 1;
      this.advanceCommitIndex();
    } else if (this.nextIndex[from] === args.prevLogIndex + 1) {
      // [reply-failure] After a rejection, nextIndex goes back by one and the leader tries again.
      this.nextIndex[from] = args.prevLogIndex;
      this.sendAppendEntries(from);
    }
  }

  // [commit] An entry of the leader's own term is committed once a majority has it, and with it all earlier entries.
  advanceCommitIndex(): void {
    for (let index = this.lastIndex(); index > this.commitIndex; index--) {
      const copies = 1 + this.env.peers.filter((peer) => (this.matchIndex[peer] ?? 0) >= index).length;
      if (this.isMajority(copies) && this.termAt(index) === this.currentTerm) this.commitIndex = index;
    }
    this.applyCommitted();
  }

  // Snapshots

  // [take-snapshot] The state machine has saved its state up to index, so the log up to there is discarded.
  onSnapshot(index: number, data: string): void {
    this.saveSnapshot({ index, term: this.termAt(index), data }, this.log.slice(this.positionOf(index) + 1));
  }

  // [send-snapshot] A follower that needs a discarded entry gets the snapshot instead.
  sendSnapshot(peer: number, snapshot: ProgramSnapshot): void {
    this.env.installSnapshot(peer, { term: this.currentTerm, leaderId: this.env.id, snapshot });
    this.env.setTimer(`heartbeat ${peer}`, this.timing.heartbeat);
  }

  onInstallSnapshot({ term, snapshot }: SnapshotArgs): SnapshotReply {
    this.observeTerm(term);
    // [install-term] A request of an old term is rejected. Any other comes from the leader.
    if (term < this.currentTerm) return { term: this.currentTerm };
    this.becomeFollower();
    this.resetElectionTimer();
    // [install-old] A snapshot that is not newer than the node's own is ignored. Figure 13 leaves this out.
    if (snapshot.index <= this.snapshotIndex()) return { term: this.currentTerm };
    if (this.termAt(snapshot.index) === snapshot.term) {
      // [install-retain] If the log has the snapshot's last entry, the entries after it are retained.
      this.saveSnapshot(snapshot, this.log.slice(this.positionOf(snapshot.index) + 1));
    } else {
      // [install-discard] Otherwise the whole log is discarded.
      this.saveSnapshot(snapshot, []);
    }
    if (snapshot.index > this.lastApplied) this.restore(snapshot);
    return { term: this.currentTerm };
  }

  // [restore] A state machine that is behind the snapshot is reset to it, also after a restart.
  restore(snapshot: ProgramSnapshot): void {
    this.env.restore(snapshot);
    this.commitIndex = snapshot.index;
    this.lastApplied = snapshot.index;
  }

  onInstallSnapshotReply(from: number, args: SnapshotArgs, reply: SnapshotReply): void {
    this.observeTerm(reply.term);
    if (this.role !== 'leader' || args.term !== this.currentTerm) return;
    // [install-reply] The follower has everything up to the snapshot that was sent.
    const known = Math.max(this.matchIndex[from] ?? 0, args.snapshot.index);
    this.matchIndex[from] = known;
    this.nextIndex[from] = known + 1;
  }

  // Helpers

  saveSnapshot(snapshot: ProgramSnapshot, retained: LogEntry[]): void {
    this.snapshot = snapshot;
    this.log = [{ term: snapshot.term, command: null }, ...retained];
    this.env.persist();
  }

  becomeFollower(): void {
    if (this.role === 'leader') {
      // A leader has no election timer, so one starts now.
      for (const peer of this.env.peers) this.env.clearTimer(`heartbeat ${peer}`);
      this.resetElectionTimer();
    }
    this.role = 'follower';
  }

  resetElectionTimer(): void {
    this.env.setTimer('election', this.timing.election, 2 * this.timing.election);
  }

  isMajority(count: number): boolean {
    return 2 * count > this.env.peers.length + 1;
  }

  snapshotIndex(): number {
    return this.snapshot?.index ?? 0;
  }

  /** Returns where the entry with this index is in the shortened array. */
  positionOf(index: number): number {
    return index - this.snapshotIndex();
  }

  lastIndex(): number {
    return this.snapshotIndex() + this.log.length - 1;
  }

  /** Returns -1 if the entry lies beyond the log, or before the snapshot's last entry. */
  termAt(index: number): number {
    return this.log[this.positionOf(index)]?.term ?? -1;
  }
}
