/** The three answers as claims about a frame. Each says whether it holds, and gives the answer with its reason. */
import type { Index, NodeId, Term } from '#raft';
import type { ClusterSetup, Frame, GivenLogs } from '#sim';
import { electableInTermOf, electableOf } from './elections.ts';
import { Explainer } from './explainer.ts';
import { fateOf } from './fate.ts';
import { logsOfFrame } from './of-frame.ts';
import { HISTORY_BUDGET, possibilityOf } from './possible.ts';
import { withStatedTerms } from './rows.ts';
import { GIVEN_EN } from './text/en.ts';
import { GIVEN_ZH } from './text/zh.ts';

export type LogsClaim =
  | { readonly type: 'electable'; readonly nodes: readonly NodeId[]; readonly term?: Term | undefined }
  | { readonly type: 'entry'; readonly node: NodeId; readonly index: Index; readonly verdict: 'safe' | 'open' | 'lost' }
  | { readonly type: 'logs'; readonly verdict: 'possible' | 'impossible' };

export interface ClaimResult {
  readonly holds: boolean;
  readonly reason: { readonly en: string; readonly zh: string };
}

/** Checks claims, and repeats its last result while the claim and the state stay the same, as they do in most frames of a wait. */
export class ClaimChecker {
  #last: { readonly key: string; readonly result: ClaimResult } | undefined;

  /** A claim fails if the frame has no state that given logs can express, or if the answer is "cannot tell". */
  check(
    claim: LogsClaim,
    frame: Frame,
    cluster?: { readonly [Key in 'algorithm' | 'given']?: ClusterSetup[Key] | undefined },
  ): ClaimResult {
    const state = logsOfFrame(frame, cluster?.given);
    if (!state.ok) return { holds: false, reason: { en: GIVEN_EN.noLogs[state.reason], zh: GIVEN_ZH.noLogs[state.reason] } };
    const logs = logsFor(claim, state.logs, frame, cluster?.given);
    const key = JSON.stringify([claim, logs]);
    if (this.#last?.key !== key) {
      const [holds, explain] = answerOf(claim, logs, cluster?.algorithm);
      this.#last = {
        key,
        result: { holds, reason: { en: explain(new Explainer(state.logs, 'en')), zh: explain(new Explainer(state.logs, 'zh')) } },
      };
    }
    return this.#last.result;
  }
}

/** A frame shows neither which terms were stated nor, before the nodes start, who leads. So the given rows count while they still hold. */
function logsFor(claim: LogsClaim, logs: GivenLogs, frame: Frame, given: GivenLogs | undefined): GivenLogs {
  // A leader of the highest term can replace entries without winning an election.
  if (claim.type === 'entry') return withLeader(logs, frame, Math.max(...logs.map(({ term }) => term)));
  if (claim.type === 'logs') return statedLogsOf(logs, given);
  if (claim.term === undefined) return logs;
  return isUnchanged(logs, given)
    ? given.map((row, at) => ({ ...row, down: logs[at]?.down ?? row.down }))
    : withLeader(logs, frame, claim.term);
}

/** The rows by which "Can these logs occur?" is answered for the logs of a frame. */
export function statedLogsOf(logs: GivenLogs, given: GivenLogs | undefined): GivenLogs {
  return isUnchanged(logs, given) ? given : withStatedTerms(logs);
}

function isUnchanged(logs: GivenLogs, given: GivenLogs | undefined): given is GivenLogs {
  const keyOf = (rows: GivenLogs): string =>
    JSON.stringify(rows.map(({ entries, term }) => [entries.map((entry) => entry.term), Math.max(term, entries.at(-1)?.term ?? 0)]));
  return given !== undefined && keyOf(given) === keyOf(logs);
}

/** Marks the running leader of a term. */
function withLeader(logs: GivenLogs, { nodes }: Frame, term: Term): GivenLogs {
  const leads = (at: number): boolean => nodes[at]?.health === 'up' && nodes[at].state === 'StateLeader' && nodes[at].term === term;
  return logs.map((row, at) => (leads(at) ? { ...row, leader: { nextIndex: {}, matchIndex: {} } } : row));
}

function answerOf(
  claim: LogsClaim,
  logs: GivenLogs,
  algorithm: ClusterSetup['algorithm'] | undefined,
): readonly [holds: boolean, explain: (explainer: Explainer) => string] {
  if (claim.type === 'electable') {
    const { term } = claim;
    const winners = term === undefined ? electableOf(logs) : electableInTermOf(logs, term);
    const holds = winners.every((node) => claim.nodes.includes(node)) && claim.nodes.every((node) => winners.includes(node));
    return [holds, (explainer) => (term === undefined ? explainer.electable() : explainer.electableInTerm(term, logs))];
  }
  if (claim.type === 'entry') {
    const fate = fateOf(logs, claim.node, claim.index);
    return [fate.verdict === claim.verdict, (explainer) => explainer.fate(fate)];
  }
  const possibility = possibilityOf(logs, HISTORY_BUDGET, algorithm);
  return [possibility.verdict === claim.verdict, (explainer) => explainer.possibility(possibility)];
}
