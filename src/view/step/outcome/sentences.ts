/** Words an outcome: its facts first, then the rule behind them and the remedy. */
import { decodeRequest } from '#node';
import type { Index } from '#raft';
import { type ClusterSetup, decides, entriesOf, entryAt, type Frame, lastIdOf, type NodeView } from '#sim';
import { commandText } from '../../log/cell-text.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import { MAX_WRITE_LETTERS, sentences } from '../context.ts';
import type { EventSentences } from '../step-text.ts';
import { type ElectionFinding, type Evidence, followsRaft, hasFlowingWrites, type LeaderFinding, type Outcome } from './outcome.ts';

interface Parts {
  readonly headline: string;
  readonly facts: readonly (string | undefined)[];
  /** Holds only under Raft's own rules. */
  readonly rule?: string | undefined;
}

export function outcomeSentences(outcome: Outcome, frame: Frame, setup: ClusterSetup, text: Catalogue): EventSentences {
  const { headline, facts, rule } = 'leader' in outcome ? leaderParts(outcome, frame, text) : electionParts(outcome, text);
  return { headline, reason: sentences({ text }, ...facts, followsRaft(setup) ? rule : undefined, remedyText(outcome, frame, text)) };
}

function remedyText({ remedy, type }: Outcome, { manual }: Frame, { outcome: words }: Catalogue): string | undefined {
  if (remedy === undefined) return undefined;
  if (remedy === 'heartbeat') return words.heartbeatHelps;
  if (remedy === 'write') return type === 'extra-entry' ? words.writeReplaces : words.writeCommits;
  return words.repair(remedy, manual !== undefined, type === 'stale-leader' ? 'stepDown' : type === 'behind' ? 'catchUp' : 'commit');
}

function electionParts(outcome: ElectionFinding & Evidence, { outcome: words }: Catalogue): Parts {
  switch (outcome.type) {
    case 'split-vote': {
      const { term, nodes, votes, needed } = outcome;
      return { headline: words.split(term), facts: [words.votes(nodes, votes, needed)], rule: words.nextTerm };
    }
    case 'log-cannot-win': {
      const { candidate, ahead } = outcome;
      return { headline: words.cannotWin(candidate.id), facts: [words.logsAhead(lastIdOf(candidate.log), ahead)], rule: words.betterLog };
    }
    case 'majority-down':
      return { headline: words.majorityDown, facts: [words.running(outcome.running)], rule: words.noElection };
    case 'majority-cut':
      return { headline: words.majorityCut, facts: [words.separated(outcome.running)], rule: words.noElection };
    case 'no-leader':
      return { headline: words.noLeader, facts: [words.majorityRuns], rule: words.needsTimeout };
  }
}

function leaderParts(outcome: LeaderFinding & Evidence, frame: Frame, text: Catalogue): Parts {
  const words = text.outcome;
  const { leader, nodes, remedy } = outcome;
  const cause = outcome.unreached?.length ? words.unreached(outcome.unreached) : undefined;
  switch (outcome.type) {
    case 'stale-leader':
      return {
        headline: words.stale(leader.id, leader.term),
        facts: [words.laterTerm(outcome.later), words.staleBecause[outcome.cause]],
        rule: remedy ? undefined : words.staleUntil,
      };
    case 'uncommitted':
    case 'change-stuck': {
      const { type, index, copies } = outcome;
      const headline = type === 'change-stuck' ? words.changeStuck(index) : words.uncommitted(index, writeAt(leader, index, text));
      return { headline, facts: [words.copies(copies), cause], rule: decides(copies) ? words.unacknowledged : undefined };
    }
    case 'older-term': {
      const { index } = outcome;
      const facts = [words.terms(entryAt(leader.log, index)?.term ?? 0, leader.term)];
      return { headline: words.older(index, writeAt(leader, index, text)), facts, rule: words.ownTermOnly };
    }
    case 'leader-alone':
      return { headline: words.alone(leader.id), facts: [words.reaches(outcome.reached)], rule: words.noCommit };
    case 'extra-entry': {
      const { index, holder } = outcome;
      const facts = [cause ?? words.leads(leader.id, leader.term)];
      return { headline: words.extra(nodes, index, writeAt(holder, index, text)), facts, rule: words.extraStays(index) };
    }
    case 'behind': {
      const facts = [words.lag(nodes, outcome.cause, outcome.lacksEntries, leader.commit), latestWriteText(frame, leader, text)];
      return { headline: words.behind(leader.id, outcome.all), facts };
    }
    case 'joint':
      return { headline: words.joint, facts: [words.leads(leader.id, leader.term)], rule: words.jointStays };
    case 'healthy': {
      const facts = [latestWriteText(frame, leader, text), words.reaches(outcome.reached)];
      const headline = hasFlowingWrites(frame) ? text.steady.flowing(leader.id) : words.healthy(leader.id);
      return { headline, facts, rule: outcome.stays ? words.stays : undefined };
    }
  }
}

function writeAt({ log }: NodeView, index: Index, text: Catalogue): string | undefined {
  const entry = entryAt(log, index);
  const op = entry?.type === 'EntryNormal' && entry.data !== undefined ? decodeRequest(entry.data)?.op : undefined;
  return op?.type === 'put' ? commandText(text, op, MAX_WRITE_LETTERS) : undefined;
}

/** The leader has committed its whole log, unless steady writes are under way. Those have their own count. */
function latestWriteText(frame: Frame, { log }: NodeView, text: Catalogue): string | undefined {
  if (hasFlowingWrites(frame)) return undefined;
  const latest = frame.calls.findLast(({ op }) => op.type !== 'get');
  if (latest === undefined) return undefined;
  const { call, op, result } = latest;
  const name = commandText(text, op, MAX_WRITE_LETTERS);
  if (result !== undefined) return text.outcome.latestWrite(name, result.ok ? 'acknowledged' : 'refused');
  const isInLog = entriesOf(log).some(
    ({ type, data }) => type === 'EntryNormal' && data !== undefined && decodeRequest(data)?.call === call,
  );
  return text.outcome.latestWrite(name, isInLog ? 'committed' : log.snapshot.index === 0 ? 'missing' : 'unanswered');
}
