/** Correct variations of the reference program: one for each choice that docs/own-raft.md leaves open, as `[name, ...edits]`. */
type Edit = readonly [old: string, replacement: string];
export type Style = readonly [name: string, ...edits: Edit[]];

const ON_TIMER = "if (name === 'election') this.startElection();";
const SLICE = 'this.log.slice(prevLogIndex + 1)';
const REJECTION = '} else if (args.prevLogIndex === this.nextIndex[from] - 1) {\n      this.nextIndex[from] -= 1;';
const FIRST_HEARTBEAT = '}\n    this.broadcast();';
const FOLLOW = "this.role = 'follower';\n    this.resetElectionTimer();";

// biome-ignore format: a table.
export const STYLES: readonly Style[] = [
  ['appends a no-op entry', [FIRST_HEARTBEAT, '} this.log.push({ term: this.currentTerm, command: null }); this.env.persist(); this.advanceCommitIndex(); this.broadcast();']],
  ['sends one entry for each heartbeat and backs up as slowly', [SLICE, 'this.log.slice(prevLogIndex + 1, prevLogIndex + 2)'], ['-= 1;\n      this.replicate(from);', '-= 1;']],
  ['pipelines, and backs up to a hint',
    ['leaderCommit: this.commitIndex,\n    });', 'leaderCommit: this.commitIndex }); this.nextIndex[peer] = this.log.length;'],
    ['this.nextIndex[from] = this.matchIndex[from] + 1;', ''],
    ['args.prevLogTerm) {\n      return { term: this.currentTerm, success: false };', 'args.prevLogTerm) { return { term: this.currentTerm, success: false, hint: this.commitIndex };'],
    [REJECTION, '} else { this.nextIndex[from] = Math.max(reply.hint ?? 0, this.matchIndex[from]) + 1;']],
  ['batches its requests on a timer', [FIRST_HEARTBEAT, "} this.env.setTimer('heartbeat', 20);"], ['this.broadcast();\n    return true;', 'return true;']],
  ['applies on a timer', ['while (this.lastApplied <', "if (this.lastApplied < this.commitIndex && !this.isDue) { this.isDue = true; this.env.setTimer('apply', 30); } } applyAll() { this.isDue = false; while (this.lastApplied <"], [ON_TIMER, `if (name === 'apply') return this.applyAll(); ${ON_TIMER}`]],
  ['checks a flag when its timer fires, and never resets or clears the timer',
    [ON_TIMER, "if (name === 'election') { const wasHeard = this.heard; this.heard = false; this.env.setTimer('election', 150, 300); if (!wasHeard && this.role !== 'leader') this.startElection(); }"],
    ["resetElectionTimer() {\n    this.env.setTimer('election', 150, 300);", "resetElectionTimer() { if (this.heard === undefined) this.env.setTimer('election', 150, 300); this.heard = this.heard !== undefined && this.role !== 'candidate';"],
    ["this.env.clearTimer('election');", '']],
  ['has other timer names and ten times longer timeouts', ["name === 'election'", "name === 'timeout'"], ["clearTimer('election')", "clearTimer('timeout')"], ["'election', 150, 300", "'timeout', 1500, 3000"], ["'heartbeat', 50", "'beat', 500"]],
  ['restarts its timer in each new term', ["if (this.role === 'leader') this.resetElectionTimer();", 'this.resetElectionTimer();']],
  ['ignores obsolete replies unread', ["this.observeTerm(reply.term);\n    if (this.role !== 'leader'", "if (this.role !== 'leader' || args.term !== this.currentTerm) return; this.observeTerm(reply.term); if (this.role !== 'leader'"]],
  ['fills in the term of a vote reply first', ['onRequestVote(args) {', 'onRequestVote(args) { const term = this.currentTerm;'], ['{ term: this.currentTerm, voteGranted }', '{ term, voteGranted }']],
  ['records the leader as its vote', [FOLLOW, `${FOLLOW} this.votedFor ??= args.leaderId;`]],
  ['deletes the conflicting entry when it rejects', ['args.prevLogTerm) {', 'args.prevLogTerm) { this.log.length = Math.min(this.log.length, args.prevLogIndex); this.env.persist();']],
  ['lets late messages lower matchIndex and commitIndex',
    ['Math.max(this.matchIndex[from], args.prevLogIndex + args.entries.length)', 'args.prevLogIndex + args.entries.length'],
    [SLICE, 'this.log.slice(prevLogIndex + 1, prevLogIndex + 3)'],
    ['this.commit(Math.min(args.leaderCommit, index));', 'if (args.leaderCommit > this.commitIndex) this.commitIndex = Math.min(args.leaderCommit, index); this.commit(0);']],
  ['saves its own entries only when it commits', ['command });\n    this.env.persist();', 'command });'], ['this.currentTerm) this.commit(index);', 'this.currentTerm) { this.env.persist(); this.commit(index); }']],
  ['repeats its vote requests, also after the election', ["for (const peer of this.env.peers) this.env.requestVote(peer, args);", "this.again = () => this.env.peers.forEach((peer) => this.env.requestVote(peer, args)); this.again(); this.env.setTimer('again', 40);"], [ON_TIMER, `if (name === 'again') return this.again(); ${ON_TIMER}`]],
  ['steps down without a quorum', ["this.env.clearTimer('election');", "this.active = new Set(); this.env.setTimer('election', 300);"], ['if (reply.success) {', 'this.active.add(from); if (reply.success) {'],
    [ON_TIMER, `if (name === 'election' && this.role === 'leader') { if (!this.isMajority(this.active.size + 1)) this.role = 'follower'; this.active.clear(); return this.resetElectionTimer(); } ${ON_TIMER}`]],
];

/** The same for the built-in program with snapshots. */
// biome-ignore format: a table.
export const SNAPSHOT_STYLES: readonly Style[] = [
  ['rejects a request inside its snapshot with a hint, and ignores a snapshot that its log matches',
    ['if (!isCovered &&', 'if (isCovered) return { term: this.currentTerm, success: false, next: this.snapshotIndex() + 1 }; if (!isCovered &&'],
    ['this.nextIndex[from] = args.prevLogIndex;', 'this.nextIndex[from] = reply.next ?? args.prevLogIndex;'],
    ['if (snapshot.index <= this.snapshotIndex())', 'if (snapshot.index <= this.snapshotIndex() || this.termAt(snapshot.index) === snapshot.term)']],
  ['restores and applies on a timer',
    ['if (snapshot.index > this.lastApplied) this.restore(snapshot);', 'this.commitIndex = Math.max(this.commitIndex, snapshot.index); this.applyCommitted();'],
    ['applyCommitted(): void {', `applyCommitted() { if (!this.isDue) this.env.setTimer('apply', 20); this.isDue = true; }
      applyAll() { this.isDue = false; if (this.snapshotIndex() > this.lastApplied) { this.env.restore(this.snapshot); this.lastApplied = this.snapshot.index; }`],
    [ON_TIMER, `if (name === 'apply') return this.applyAll(); ${ON_TIMER}`]],
];
