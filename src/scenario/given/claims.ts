/** The three answers as claims about a frame. Each says whether it holds, and gives the answer with its reason. */
import type { Index, NodeId } from '#raft';
import type { Frame, GivenLogs } from '#sim';
import { electableOf } from './elections.ts';
import { Explainer } from './explainer.ts';
import { fateOf } from './fate.ts';
import { logsOfFrame } from './of-frame.ts';
import { possibilityOf } from './possible.ts';
import { GIVEN_EN } from './text/en.ts';
import { GIVEN_ZH } from './text/zh.ts';

export type LogsClaim =
  | { readonly type: 'electable'; readonly nodes: readonly NodeId[] }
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
  check(claim: LogsClaim, frame: Frame, given?: GivenLogs): ClaimResult {
    const state = logsOfFrame(frame, given);
    if (!state.ok) return { holds: false, reason: { en: GIVEN_EN.noLogs[state.reason], zh: GIVEN_ZH.noLogs[state.reason] } };
    const logs = claim.type === 'entry' ? withLeader(state.logs, frame) : state.logs;
    const key = JSON.stringify([claim, logs]);
    if (this.#last?.key !== key) {
      const [holds, explain] = answerOf(claim, logs);
      this.#last = {
        key,
        result: { holds, reason: { en: explain(new Explainer(state.logs, 'en')), zh: explain(new Explainer(state.logs, 'zh')) } },
      };
    }
    return this.#last.result;
  }
}

/** Marks a running leader of the highest term. It can replace entries without winning an election. */
function withLeader(logs: GivenLogs, { nodes }: Frame): GivenLogs {
  const highest = Math.max(...logs.map(({ term }) => term));
  const leads = (at: number): boolean => nodes[at]?.health === 'up' && nodes[at].state === 'StateLeader' && nodes[at].term === highest;
  return logs.map((row, at) => (leads(at) ? { ...row, leader: { nextIndex: {}, matchIndex: {} } } : row));
}

function answerOf(claim: LogsClaim, logs: GivenLogs): readonly [holds: boolean, explain: (explainer: Explainer) => string] {
  if (claim.type === 'electable') {
    const winners = electableOf(logs);
    const holds = winners.every((node) => claim.nodes.includes(node)) && claim.nodes.every((node) => winners.includes(node));
    return [holds, (explainer) => explainer.electable()];
  }
  if (claim.type === 'entry') {
    const fate = fateOf(logs, claim.node, claim.index);
    return [fate.verdict === claim.verdict, (explainer) => explainer.fate(fate)];
  }
  const possibility = possibilityOf(logs);
  return [possibility.verdict === claim.verdict, (explainer) => explainer.possibility(possibility)];
}
