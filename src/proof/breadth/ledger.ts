/**
 * What has to be remembered of a behaviour to judge it, beside the state that it has led to: who led in a term and who voted for whom, what stood, was committed and was applied
 * where. A ledger is a value: what a machine claims makes the next one of it, or breaks a property. Equal ledgers are one object.
 */
import type { Index, NodeId, Term } from '#raft';
import type { Claim } from './claims.ts';
import { addTo, type Fingerprints, fingerprintsOf, type Renaming } from './fingerprints.ts';
import { entriesText } from './text.ts';

/** What was said of a subject. */
interface LedgerLine {
  readonly subject: string;
  readonly value: string;
  /** Of who led and who voted: that term, while machines may still lead in it. */
  readonly election: Term | undefined;
  /** Of what is committed: the entry's term, and the term of the member that knew it first. */
  readonly entryTerm: Term;
  readonly knownIn: Term;
  readonly fingerprints: Fingerprints;
}

type Lines = ReadonlyMap<string, LedgerLine>;

/** Made by `Ledgers` alone. */
export interface Ledger {
  readonly number: number;
  readonly lines: Lines;
  readonly fingerprints: Fingerprints;
  /** The highest index that anybody has known to be committed. */
  readonly committed: Index;
  /** The oldest term about whose election something stands here. */
  readonly oldestElection: Term;
  /** What came of claims, by their number; undefined: a property is broken. */
  readonly after: Map<number, Ledger | undefined>;
  /** Without what no longer matters once all are in that term. */
  readonly pruned: Map<Term, Ledger>;
}

/** A line before its fingerprints are known. */
interface LineDraft {
  readonly subject: (renaming: Renaming) => string;
  readonly value: (renaming: Renaming) => string;
  readonly election?: Term;
  readonly entryTerm?: Term;
  readonly knownIn?: Term;
}

export class Ledgers {
  readonly empty: Ledger;
  /** By number. */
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

  /** `number`: of the claims, so that they are judged once. Undefined: a property is broken. */
  after(ledger: Ledger, number: number, claims: readonly Claim[]): Ledger | undefined {
    if (ledger.after.has(number)) return ledger.after.get(number);
    const lines = new Map(ledger.lines);
    const isKept = claims.every((claim) => this.enter(lines, claim));
    const next = isKept ? this.ledgerOf(lines) : undefined;
    ledger.after.set(number, next);
    return next;
  }

  /** Nobody leads in a term any more once all machines are in newer ones. */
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

  /** False: the claim breaks a property. */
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

  /** One in a term; a quorum has voted for it; and its log has all that was committed in older terms. */
  private enterLeader(lines: Map<string, LedgerLine>, { node, term, voters, log }: Claim & { type: 'leads' }): boolean {
    const votes = voters.filter((voter) => voter === node || lines.get(`vote ${term} ${voter}`)?.value === `${node}`);
    const isElected = voters.includes(node) && 2 * votes.length > voters.length;
    if (
      !isElected ||
      !this.recordOrCompare(lines, { subject: () => `leader ${term}`, value: (renaming) => `${renaming[node]}`, election: term })
    )
      return false;
    let height: LedgerLine | undefined;
    let index = 0;
    for (let i = 1; ; i++) {
      const line = lines.get(`committed ${i}`);
      if (line === undefined) break;
      if (line.knownIn >= term || line.knownIn < (height?.knownIn ?? 0)) continue;
      [height, index] = [line, i];
    }
    return height === undefined || height.value === entriesText(log.slice(0, index), this.identity);
  }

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

/** That the log up to there is so. */
function prefix(subject: string, log: Extract<Claim, { type: 'has' }>['log'], index: Index): LineDraft {
  return { subject: () => `${subject} ${index}`, value: (renaming) => entriesText(log.slice(0, index), renaming) };
}
