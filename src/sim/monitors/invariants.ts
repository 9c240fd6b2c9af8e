/**
 * Checks the five safety properties of Raft (paper, Figure 3) at every event. Logs are compared by hashes of their prefixes, so Log
 * Matching costs one lookup for each new entry.
 *
 * A violation is returned as data, and never thrown. The monitor shares no code with the Raft core.
 */
import type { Entry, Index, NodeId, Term } from '#raft';
import type { LogView, NodeView, PropertyName } from '../frame.ts';
import { chain } from '../hash.ts';
import { lastIndexOf } from '../log-view.ts';
import type { Finding } from './monitor.ts';

/** The hashes of the prefixes of one node's log. `hashes[i]` is the hash of the prefix that ends at the index `base + i`. */
interface LogHashes {
  base: Index;
  hashes: number[];
}

interface Committed {
  readonly hash: number;
  readonly term: Term;
}

/** The highest index that was committed in a term, and the hash of the log up to it. */
interface CommitPoint {
  readonly term: Term;
  index: Index;
  hash: number;
}

/** Returns the last index that has a hash. */
const lastHashedIndex = ({ base, hashes }: LogHashes): Index => base + hashes.length - 1;

const key = (index: Index, term: Term): number => index * 1_048_576 + term;

export class Invariants {
  private readonly logHashes = new Map<NodeId, LogHashes>();
  private readonly leaders = new Map<Term, NodeId>();
  /** The first prefix hash that was seen for each pair of index and term. */
  private readonly prefixes = new Map<number, number>();
  private readonly committed: (Committed | undefined)[] = [];
  /** For each index, the prefix that the first node to apply it had. */
  private readonly applied: (Committed | undefined)[] = [];
  /** The commit point of each term, in ascending order of terms. */
  private readonly commitPoints: CommitPoint[] = [];
  private found: Finding[] = [];

  /** Returns the violations in one node's change. `logFrom` is the first index at which its log changed, or 0 if it did not change. */
  check(before: NodeView, after: NodeView, logFrom: Index): readonly Finding[] {
    this.found = [];
    if (logFrom !== 0) this.checkLog(before, after, logFrom);
    if (after.state === 'StateLeader' && (before.state !== 'StateLeader' || before.term !== after.term)) this.checkLeader(after);
    if (after.commit > before.commit) this.noteCommit(after, before.commit);
    if (after.applied > before.applied) this.checkApplied(after, before.applied);
    return this.found;
  }

  forget(node: NodeId): void {
    this.logHashes.delete(node);
  }

  private report(property: PropertyName, nodes: readonly NodeId[], term: Term, index: Index): void {
    this.found.push({ property, nodes, term, index });
  }

  private checkLog(before: NodeView, after: NodeView, from: Index): void {
    const logHashes = this.hashesOf(after.id);
    this.rebase(logHashes, after.log);
    const leads = before.state === 'StateLeader' && after.state === 'StateLeader' && before.term === after.term;
    if (leads && from <= lastIndexOf(before.log)) this.report('leader-append-only', [after.id], after.term, from);
    // Discard the hashes of replaced entries.
    if (from - logHashes.base < logHashes.hashes.length) logHashes.hashes.length = Math.max(1, from - logHashes.base);
    const { buffer, length, snapshot } = after.log;
    for (let index = logHashes.base + logHashes.hashes.length; index <= snapshot.index + length; index++) {
      this.checkEntry(after.id, logHashes, index, buffer[index - snapshot.index - 1] as Entry);
    }
  }

  private checkEntry(node: NodeId, logHashes: LogHashes, index: Index, entry: Entry): void {
    const hash = chain(logHashes.hashes[logHashes.hashes.length - 1] as number, entry);
    logHashes.hashes.push(hash);
    const entryKey = key(index, entry.term);
    const known = this.prefixes.get(entryKey);
    if (known === undefined) this.prefixes.set(entryKey, hash);
    else if (known !== hash) this.report('log-matching', [node], entry.term, index);
  }

  /** Moves the base of the hashes to the log's snapshot. The hash of the snapshot's prefix is looked up by its index and term. */
  private rebase(logHashes: LogHashes, log: LogView): void {
    const { index, term } = log.snapshot;
    if (index === logHashes.base) return;
    const at = index - logHashes.base;
    const own = at > 0 && at < logHashes.hashes.length ? (logHashes.hashes[at] as number) : undefined;
    const hash = this.prefixes.get(key(index, term)) ?? own ?? 0;
    logHashes.hashes = own === hash ? logHashes.hashes.slice(at) : [hash];
    logHashes.base = index;
  }

  private checkLeader(node: NodeView): void {
    const other = this.leaders.get(node.term);
    if (other === undefined) this.leaders.set(node.term, node.id);
    else if (other !== node.id) this.report('election-safety', [other, node.id], node.term, 0);
    const commitPoint = this.commitPoints.findLast((known) => known.term < node.term);
    if (commitPoint === undefined) return;
    const logHashes = this.hashesOf(node.id);
    // The leader's snapshot covers only committed entries, so it includes this one.
    if (commitPoint.index <= logHashes.base) return;
    if (logHashes.hashes[commitPoint.index - logHashes.base] !== commitPoint.hash)
      this.report('leader-completeness', [node.id], node.term, commitPoint.index);
  }

  /**
   * Records the term in which each index was committed, which is the term of the first node that knew of the commit. The entry's own term
   * would be wrong: an old leader may rightly lack an older entry that a newer leader committed (paper, Figure 8e).
   */
  private noteCommit(node: NodeView, from: Index): void {
    const logHashes = this.hashesOf(node.id);
    for (let index = Math.max(from, logHashes.base) + 1; index <= Math.min(node.commit, lastHashedIndex(logHashes)); index++) {
      const hash = logHashes.hashes[index - logHashes.base];
      if (hash === undefined || this.committed[index] !== undefined) continue;
      this.committed[index] = { hash, term: node.term };
      this.noteCommitPoint(node.term, index, hash);
    }
  }

  private noteCommitPoint(term: Term, index: Index, hash: number): void {
    let at = this.commitPoints.length;
    while (at > 0 && (this.commitPoints[at - 1] as CommitPoint).term > term) at--;
    const known = at > 0 ? (this.commitPoints[at - 1] as CommitPoint) : undefined;
    if (known?.term === term) {
      known.index = index;
      known.hash = hash;
    } else this.commitPoints.splice(at, 0, { term, index, hash });
  }

  private checkApplied(node: NodeView, from: Index): void {
    const logHashes = this.hashesOf(node.id);
    for (let index = Math.max(from, logHashes.base) + 1; index <= Math.min(node.applied, lastHashedIndex(logHashes)); index++) {
      const hash = logHashes.hashes[index - logHashes.base];
      if (hash === undefined) continue;
      const known = this.applied[index];
      if (known === undefined) this.applied[index] = { hash, term: node.term };
      else if (known.hash !== hash) this.report('state-machine-safety', [node.id], node.term, index);
    }
  }

  private hashesOf(node: NodeId): LogHashes {
    let logHashes = this.logHashes.get(node);
    if (logHashes === undefined) {
      logHashes = { base: 0, hashes: [0] };
      this.logHashes.set(node, logHashes);
    }
    return logHashes;
  }
}
