/** Sentences for the answers about given logs, for the page, the command line and printed answer keys. */
import type { NodeId, Term } from '#raft';
import { assertNever } from '#raft';
import type { GivenLogs } from '#sim';
import { type Candidacy, candidaciesOf, electableInTermOf, type VoteAnswer } from './elections.ts';
import type { Fate } from './fate.ts';
import type { Flaw } from './flaws.ts';
import { entryIdAt, hasEntry, highestTermOf, logOf, nodeIdsOf, quorumOf, type Round, termLogsOf } from './model.ts';
import type { NoLogsReason } from './of-frame.ts';
import type { Possibility } from './possible.ts';
import type { GivenWords } from './text/en.ts';
import { GIVEN_WORDS } from './text/index.ts';

/** Explains answers about one state in one language. A row with a label is called by it. */
export class Explainer {
  readonly #logs: GivenLogs;
  readonly #words: GivenWords;

  constructor(logs: GivenLogs, language: 'en' | 'zh') {
    this.#logs = logs;
    this.#words = GIVEN_WORDS[language];
  }

  /** Such as "node 2", "nodes 1 and 3" or "(a), (c) and (d)". */
  names(nodes: readonly NodeId[]): string {
    const labels = nodes.map((node) => this.#logs[node - 1]?.label);
    if (labels.every((label) => label === undefined)) return this.#words.nodes(nodes);
    return this.#words.list(nodes.map((node, at) => (labels[at] === undefined ? this.#words.nodes([node]) : `(${labels[at]})`)));
  }

  /** Returns the text that says which nodes can win the next election. */
  electable(): string {
    const winners = candidaciesOf(this.#logs).flatMap(({ node, canWin }) => (canWin ? [node] : []));
    return winners.length === 0 ? this.#noQuorum() : this.#join(this.#words.electable(this.names(winners)));
  }

  /** Returns the text that says which nodes can win one term. `logs` may mark the current leaders. */
  electableInTerm(term: Term, logs: GivenLogs = this.#logs): string {
    const winners = electableInTermOf(logs, term);
    return this.#join(winners.length === 0 ? this.#words.nobodyInTerm(term) : this.#words.electableInTerm(this.names(winners), term));
  }

  /** Returns the text that says which nodes vote for a candidate, and why the others do not. */
  candidacy({ down, canWin, voters, quorum, answers, node }: Candidacy): string {
    const words = this.#words;
    if (down) return this.#join(words.isDown(this.names([node])));
    const refusals = (['later-term', 'longer-log'] as const).flatMap((answer: VoteAnswer & keyof GivenWords['refuses']) => {
      const nodes = nodeIdsOf(this.#logs).filter((voter) => answers[voter - 1] === answer);
      return nodes.length === 0 ? [] : [words.refuses[answer](this.names(nodes), nodes.length)];
    });
    return this.#join(words.votes(canWin, this.names([node]), this.names(voters), voters.length, quorum), ...refusals);
  }

  /** The verdict and its reason. */
  fate(fate: Fate): string {
    const words = this.#words;
    if (fate.verdict === 'unknown') return fate.because === 'no-quorum' ? this.#noQuorum() : words.noFate[fate.because];
    const { verdict, entry, electable, electableLater } = fate;
    const winners = [...electable, ...electableLater].sort((a, b) => a - b);
    if (verdict !== 'open') return this.#join(words.fate[verdict](entry), words.allWinners[verdict](this.names(winners)));
    const termLogs = termLogsOf(this.#logs);
    const reasons = [true, false].map((holds) => {
      const [now = [], later = []] = [electable, electableLater].map((nodes) =>
        nodes.filter((node) => hasEntry(logOf(termLogs, node), entry) === holds),
      );
      return now.length > 0 ? words.winsNow(this.names(now), holds, now.length) : words.winsLater(this.names(later), holds, later.length);
    });
    return this.#join(words.fate.open(entry), ...reasons);
  }

  /** The verdict, and for impossible logs the first broken rule. */
  possibility(possibility: Possibility): string {
    const words = this.#words;
    if (possibility.verdict === 'possible') {
      const last = possibility.history.at(-1)?.term ?? 0;
      return this.#join(words.possible(possibility.history.length), ...(last > highestTermOf(this.#logs) ? [words.reachesTerm(last)] : []));
    }
    if (possibility.verdict === 'unknown') return this.#join(words.cannotTell[possibility.because](possibility.budget), words.narrowSearch);
    const { flaws, possibleIf } = possibility;
    const remedy =
      possibleIf === undefined ? [] : [words.possibleIf(this.names(possibleIf.nodes), possibleIf.nodes.length, possibleIf.term)];
    return this.#join(words.impossible, ...flaws.slice(0, 1).map((flaw) => this.flaw(flaw)), ...remedy);
  }

  flaw(flaw: Flaw): string {
    return this.#join(this.#brokenRule(flaw));
  }

  /** Why the state of a run cannot be given logs. */
  noLogs(reason: NoLogsReason): string {
    return this.#words.noLogs[reason];
  }

  /** One term of a history, or of the elections that keep or overwrite an entry. */
  round({ term, leader, voters, appended, appends, keeps, commits }: Round): string {
    const words = this.#words;
    const sent = [...new Set(appends.map(({ upTo }) => upTo))].sort((a, b) => b - a);
    return this.#join(
      words.elected(term, this.names([leader]), this.names(voters)),
      ...(appended === 0 ? [] : [words.appended(appended)]),
      ...sent.map((index) => words.sent(this.names(appends.flatMap(({ node, upTo }) => (upTo === index ? [node] : []))), index)),
      ...(commits === undefined ? [] : [words.committed(commits)]),
      ...(keeps === undefined ? [] : [words.crashed(keeps)]),
    );
  }

  #brokenRule(flaw: Flaw): string {
    const { flaws } = this.#words;
    switch (flaw.rule) {
      case 'falling-terms':
        return flaws.fallingTerms(this.names([flaw.node]), entryIdAt(logOf(termLogsOf(this.#logs), flaw.node), flaw.index));
      case 'log-matching':
        return flaws.logMatching(this.names([flaw.node, flaw.other]), flaw.entry, flaw.differsAt);
      case 'two-leaders':
        return flaws.twoLeaders(this.names([flaw.node, flaw.other]), flaw.term);
      case 'leader-twice':
        return flaws.leaderTwice(this.names([flaw.node, flaw.other]), flaw.term);
      case 'leader-lacks-entry':
        return flaws.leaderLacksEntry(this.names([flaw.node]), this.names([flaw.other]), flaw.entry);
      case 'term-behind-log':
        return flaws.termBehindLog(this.names([flaw.node]), flaw.term);
      case 'vote-without-candidate':
        return flaws.voteWithoutCandidate(this.names([flaw.node]), this.names([flaw.candidate]), flaw.term);
      case 'winner-lacks-committed':
        return flaws.winnerLacksCommitted(this.names([flaw.node]), flaw.entry, this.names([flaw.winner]));
      case 'never-committed':
        return flaws.neverCommitted(this.names([flaw.node]), flaw.entry);
      case 'too-few-voters':
        return flaws.tooFewVoters(flaw.term, flaw.last, this.names(flaw.refusers), flaw.nodes - flaw.refusers.length, quorumOf(flaw.nodes));
      case 'leader-not-electable':
        return flaws.leaderNotElectable(flaw.term, flaw.last, flaw.newer, flaw.nodes - flaw.newer.length, quorumOf(flaw.nodes));
      case 'no-history':
        return flaws.noHistory(flaw.term);
      default:
        return assertNever(flaw);
    }
  }

  #noQuorum(): string {
    return this.#words.noQuorum(this.#logs.filter(({ down }) => !down).length, quorumOf(this.#logs.length));
  }

  #join(...sentences: readonly string[]): string {
    return this.#words.paragraph(sentences);
  }
}
