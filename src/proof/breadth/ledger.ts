/**
 * A ledger is the part of a behaviour's history that the safety properties need: the leader and the votes of each term, and the log
 * prefixes that have been stored, committed and applied. A ledger is immutable. A node's claims, such as that it leads a term, either lead
 * to the next ledger, or violate a property. Equal ledgers are the same object.
 */
import type { Index, NodeId, Term } from '#raft';
import type { Claim } from './claims.ts';
import { addTo, type Fingerprints, fingerprintsOf, type Renaming } from './fingerprints.ts';
import { entriesText } from './text.ts';

/** One recorded fact. For example, the subject `leader 2` has that leader's ID as its value. */
interface LedgerLine {
  readonly subject: string;
  readonly value: string;
  /** The term, if the line records a leader or a vote. The line is dropped once every node has left that term. */
  readonly election: Term | undefined;
  /** The term of the entry, if the line records a commit, and otherwise 0. */
  readonly entryTerm: Term;
  /** The term of the node that first knew of the commit, or 0 for any other line. */
  readonly knownIn: Term;
  readonly fingerprints: Fingerprints;
}

type Lines = ReadonlyMap<string, LedgerLine>;

/** An immutable set of recorded facts. Only `Ledgers` creates one. */
export interface Ledger {
  readonly number: number;
  readonly lines: Lines;
  readonly fingerprints: Fingerprints;
  /** The highest index that any node has known to be committed. */
  readonly committed: Index;
  /** The oldest term whose leader or votes are recorded. */
  readonly oldestElection: Term;
  /** A cache of the ledger that follows each numbered set of claims. It holds undefined if the claims violate a property. */
  readonly after: Map<number, Ledger | undefined>;
  /** A cache of the results of `prune`, by term. */
  readonly pruned: Map<Term, Ledger>;
}

/** A line as a function of the renaming, from which its fingerprints are computed. */
interface LineDraft {
  readonly subject: (renaming: Renaming) => string;
  readonly value: (renaming: Renaming) => string;
  readonly election?: Term;
  readonly entryTerm?: Term;
  readonly knownIn?: Term;
}

export class Ledgers {
  readonly empty: Ledger;
  /** Every ledger that has occurred, indexed by its number. */
  readonly all: Ledger[] = [];
  private readonly renamings: readonly Renaming[];
  private readonly identity: Renaming;
  private readonly byText = new Map<string, Ledger>();
  private readonly lines = new Map<string, LedgerLine>();

  constructor(renamings: readonly Renaming[]) {
    this.renamings = renamings;
    this.identity = renamings[0] as Renaming;
    this.empty = this.ledgerOf(new Map());
  }

  /** Returns the ledger after the claims, or undefined if they violate a property. `number` identifies the claims in the cache. */
  after(ledger: Ledger, number: number, claims: readonly Claim[]): Ledger | undefined {
    if (ledger.after.has(number)) return ledger.after.get(number);
    const lines = new Map(ledger.lines);
    const isSafe = claims.every((claim) => this.enter(lines, claim));
    const next = isSafe ? this.ledgerOf(lines) : undefined;
    ledger.after.set(number, next);
    return next;
  }

  /** Drops the elections before `term`, which is the lowest term of any node. No node can become the leader of such a term any more. */
  prune(ledger: Ledger, term: Term): Ledger {
    if (ledger.oldestElection >= term) return ledger;
    const known = ledger.pruned.get(term);
    if (known !== undefined) return known;
    const next = this.ledgerOf(new Map([...ledger.lines].filter(([, { election }]) => election === undefined || election >= term)));
    ledger.pruned.set(term, next);
    return next;
  }

  private ledgerOf(lines: Lines): Ledger {
    const text = [...lines.values()]
      .map(({ subject, value, knownIn }) => `${subject}: ${value} ${knownIn}`)
      .sort()
      .join('\n');
    const known = this.byText.get(text);
    if (known !== undefined) return known;
    const fingerprints = new Int32Array(2 * this.renamings.length);
    let [oldestElection, committed] = [Number.POSITIVE_INFINITY, 0];
    for (const line of lines.values()) {
      addTo(fingerprints, line.fingerprints);
      oldestElection = Math.min(oldestElection, line.election ?? oldestElection);
      if (line.entryTerm > 0) committed += 1;
    }
    const ledger = { number: this.all.length, lines, fingerprints, committed, oldestElection, after: new Map(), pruned: new Map() };
    this.all.push(ledger);
    this.byText.set(text, ledger);
    return ledger;
  }

  /** Records a claim in `lines`. Returns false if it violates a property. */
  private enter(lines: Map<string, LedgerLine>, claim: Claim): boolean {
    switch (claim.type) {
      case 'votes':
        this.put(lines, vote(claim.term, claim.node, claim.candidate));
        return true;
      case 'leads':
        return this.enterLeader(lines, claim);
      case 'has':
        return claim.log.every(({ term }, i) => i < claim.from - 1 || this.recordOrCompare(lines, prefix(`has ${term}`, claim.log, i + 1)));
      case 'replaces': {
        const known = lines.get(`committed ${claim.index}`);
        return known === undefined || known.entryTerm !== claim.term || claim.in < known.knownIn;
      }
      case 'commits':
        for (let i = 1; i <= claim.to; i++) {
          const line = { ...prefix('committed', claim.log, i), entryTerm: claim.log[i - 1]?.term ?? 0, knownIn: claim.in };
          if (!lines.has(`committed ${i}`)) this.put(lines, line);
        }
        return true;
      case 'applies':
        return claim.log
          .slice(0, claim.to)
          .every((_, i) => i < claim.from - 1 || this.recordOrCompare(lines, prefix('applied', claim.log, i + 1)));
      default:
        return this.recordOrCompare(lines, { subject: () => `table ${claim.applied}`, value: () => claim.pairs });
    }
  }

  /** Checks that a new leader is the only one in its term, has a majority's votes, and has the entries committed in earlier terms. */
  private enterLeader(lines: Map<string, LedgerLine>, { node, term, voters, log }: Claim & { type: 'leads' }): boolean {
    const votes = voters.filter((voter) => voter === node || lines.get(`vote ${term} ${voter}`)?.value === `${node}`);
    const isElected = voters.includes(node) && 2 * votes.length > voters.length;
    if (
      !isElected ||
      !this.recordOrCompare(lines, { subject: () => `leader ${term}`, value: (renaming) => `${renaming[node]}`, election: term })
    )
      return false;
    let lastCommit: LedgerLine | undefined;
    let index = 0;
    for (let i = 1; ; i++) {
      const line = lines.get(`committed ${i}`);
      if (line === undefined) break;
      if (line.knownIn >= term || line.knownIn < (lastCommit?.knownIn ?? 0)) continue;
      [lastCommit, index] = [line, i];
    }
    return lastCommit === undefined || lastCommit.value === entriesText(log.slice(0, index), this.identity);
  }

  /** Records the line if its subject is new. Returns false if the subject already has another value. */
  private recordOrCompare(lines: Map<string, LedgerLine>, draft: LineDraft): boolean {
    const known = lines.get(draft.subject(this.identity));
    if (known === undefined) this.put(lines, draft);
    return known === undefined || known.value === draft.value(this.identity);
  }

  private put(lines: Map<string, LedgerLine>, { subject, value, election, entryTerm = 0, knownIn = 0 }: LineDraft): void {
    const textOf = (renaming: Renaming) => `${subject(renaming)}: ${value(renaming)} ${knownIn}`;
    const text = textOf(this.identity);
    let line = this.lines.get(text);
    if (line === undefined) {
      const fingerprints = fingerprintsOf(this.renamings, textOf);
      line = { subject: subject(this.identity), value: value(this.identity), election, entryTerm, knownIn, fingerprints };
      this.lines.set(text, line);
    }
    lines.set(line.subject, line);
  }
}

function vote(term: Term, node: NodeId, candidate: NodeId): LineDraft {
  return { subject: (renaming) => `vote ${term} ${renaming[node]}`, value: (renaming) => `${renaming[candidate]}`, election: term };
}

/** Returns a line whose value is the log up to `index`. */
function prefix(subject: string, log: Extract<Claim, { type: 'has' }>['log'], index: Index): LineDraft {
  return { subject: () => `${subject} ${index}`, value: (renaming) => entriesText(log.slice(0, index), renaming) };
}
