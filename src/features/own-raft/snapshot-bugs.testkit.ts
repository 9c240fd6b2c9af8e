/** Bugs to plant in the built-in program with snapshots, as `[name, rule, handler at fault, ...edits]`. */
type Edit = readonly [old: string, replacement: string];
export type SnapshotBug = readonly [name: string, rule: string, handler: string, ...edits: Edit[]];

const SEND = 'if (this.snapshot !== undefined && prevLogIndex < this.snapshot.index) return this.sendSnapshot(peer, this.snapshot);';
const RESTART = 'if (this.snapshot !== undefined) this.restore(this.snapshot);';
const RESTORE = 'if (snapshot.index > this.lastApplied) this.restore(snapshot);';
const IGNORE_OLD = 'if (snapshot.index <= this.snapshotIndex())';
const MATCHES = 'this.termAt(snapshot.index) === snapshot.term';
const COVERED = 'const isCovered = args.prevLogIndex < this.snapshotIndex();';
const TAKE = 'this.saveSnapshot({ index, term: this.termAt(index), data }, this.log.slice(this.positionOf(index) + 1));';

/** The first eleven come from students' notes, exams and libraries. The others are further forms of those, and one for each remaining rule. */
// biome-ignore format: a table.
export const SNAPSHOT_BUGS: readonly SnapshotBug[] = [
  ['uses an index as a position in the shortened log', 'snapshot-trim', 'onSnapshot', ['this.log.slice(this.positionOf(index) + 1)', 'this.log.slice(index + 1)']],
  ['rejects a request that begins inside its snapshot for ever', 'snapshot-prefix', 'onAppendEntries', [COVERED, 'const isCovered = false;'], ['= args.prevLogIndex;\n      this.sendAppendEntries(from);', '= Math.max(1, args.prevLogIndex);']],
  ['backs up to its snapshot and never sends it', 'send-snapshot', 'onAppendEntriesReply', [SEND, ''], ['(this.nextIndex[peer] ?? 1) - 1;', 'Math.max(this.snapshotIndex(), this.nextIndex[peer] - 1);'], ['this.sendAppendEntries(from);', '']],
  ['restarts with commitIndex and lastApplied 0', 'snapshot-restart', 'constructor', [RESTART, 'if (this.snapshot) env.restore(this.snapshot);']],
  ['applies entries that an installed snapshot covers', 'apply-order', 'onInstallSnapshot', [RESTORE, 'if (snapshot.index > this.lastApplied) { this.env.restore(snapshot); this.commitIndex = snapshot.index; this.applyCommitted(); }']],
  ['saves the shortened log without its snapshot', 'persist-snapshot', 'onSnapshot', [TAKE, 'const term = this.termAt(index); this.log = this.log.slice(this.positionOf(index)); this.env.persist(); this.snapshot = { index, term, data };']],
  ['lets a late snapshot take its state machine back', 'snapshot-rollback', 'onInstallSnapshot', [IGNORE_OLD, 'if (snapshot.index < this.snapshotIndex())'], [RESTORE, 'this.env.restore(snapshot); this.lastApplied = snapshot.index; this.commitIndex = Math.max(this.commitIndex, snapshot.index);']],
  ['discards acknowledged entries after a snapshot', 'snapshot-suffix', 'onInstallSnapshot', [IGNORE_OLD, 'if (snapshot.index <= this.commitIndex)'], [MATCHES, 'false']],
  ['retains conflicting entries after a snapshot', 'snapshot-install', 'onInstallSnapshot', [MATCHES, 'true']],
  ['reports last term 0 for an empty log', 'vote-args', 'onTimer', ['lastLogTerm: this.termAt(lastLogIndex)', 'lastLogTerm: this.log.length > 1 ? this.termAt(lastLogIndex) : 0']],
  ['raises matchIndex to its newer snapshot', 'match-index', 'onInstallSnapshotReply', ['?? 0, args.snapshot.index)', '?? 0, this.snapshotIndex())']],
  ['uses a position as an index', 'vote-args', 'onTimer', ['candidateId: this.env.id, lastLogIndex,', 'candidateId: this.env.id, lastLogIndex: this.log.length - 1,']],
  ['reads an entry inside its snapshot', 'program-failed', 'onAppendEntries', [COVERED, 'const isCovered = args.prevLogIndex <= this.lastIndex() && this.log[this.positionOf(args.prevLogIndex)].term < 0;']],
  ['sends nothing to a follower behind its snapshot', 'send-snapshot', 'onSnapshot', [SEND, "if (prevLogIndex < this.snapshotIndex()) return this.env.setTimer('heartbeat ' + peer, 50);"]],
  ['does not restore its snapshot at a restart', 'snapshot-restart', 'constructor', [RESTART, 'this.commitIndex = this.lastApplied = this.snapshotIndex();']],
  ['names the follower as the leader', 'snapshot-args', 'onCommand', ['leaderId: this.env.id, snapshot', 'leaderId: peer, snapshot']],
  ['gives a snapshot the term of the next entry', 'snapshot-last-entry', 'onSnapshot', ['term: this.termAt(index), data', 'term: this.termAt(Math.min(index + 1, this.lastIndex())), data']],
  ['cuts its log at a request that ends inside its snapshot', 'keep-entries', 'onAppendEntries', [COVERED, `${COVERED} if (args.prevLogIndex + args.entries.length < this.snapshotIndex()) this.log.length = 1;`]],
  ['ignores a snapshot as a candidate', 'accept-leader', 'onInstallSnapshot', ['if (term < this.currentTerm)', "if (term < this.currentTerm || this.role === 'candidate')"]],
  ['takes a snapshot of an earlier term', 'stale-request', 'onInstallSnapshot', ['if (term < this.currentTerm) return { term: this.currentTerm };\n    this.becomeFollower();\n    this.resetElectionTimer();', 'if (term === this.currentTerm) { this.becomeFollower(); this.resetElectionTimer(); }']],
  ['restores every snapshot that is newer than its own', 'snapshot-rollback', 'onInstallSnapshot', [RESTORE, 'this.env.restore(snapshot); this.lastApplied = snapshot.index; this.commitIndex = Math.max(this.commitIndex, snapshot.index);']],
  ['never shortens its log', 'not-compacted', 'onSnapshot', [TAKE, '']],
];
