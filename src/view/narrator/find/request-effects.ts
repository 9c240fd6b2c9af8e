/** Finds what a request has waited for or has done, where members, learners or an earlier request are involved. */
import { nodeOf } from '#sim';
import { configurationOf, isVoter } from '../../network/reach.ts';
import type { RequestFate } from '../../summary/facts.ts';
import { roundTripOf } from '../../summary/lags.ts';
import { reconfigurationsBetween, summarize } from '../../summary/summary.ts';
import { type Candidate, type Claim, found } from '../claims/claim.ts';
import { keyStepsBetween } from '../range/key-steps.ts';
import type { Range } from './range.ts';

export function effectsOf(range: Range, request: RequestFate): readonly Claim[] {
  const finders = [awaitedNewcomer, copiesOnLearners, uncommittedConfiguration, caughtUpTarget, appendedAgain];
  return found(...finders.map((find) => find(range, request))).map((claim) => ({ ...claim, covers: [`effect ${request.frame}`] }));
}

/** Finds a write whose majority needed a voter that had just been added, and that was still catching up. */
function awaitedNewcomer({ run, from }: Range, request: RequestFate): Candidate {
  const { kind, appended, committed } = request;
  if (kind.type !== 'write' || appended === undefined || committed === undefined) return undefined;
  const { event, time: end } = run.frame(committed.frame);
  const node = event.type === 'deliver' ? event.flight.message.from : 0;
  const isAdded = reconfigurationsBetween(run, from, committed.frame).some(
    ({ before, after }) => isVoter(after, node) && !isVoter(before, node),
  );
  const { nodes, time: start } = run.frame(appended.frame);
  const [newcomer = 0, leader = 0] = [node, appended.node].map((id) => nodeOf(nodes, id)?.commit);
  const time = end - start;
  return isAdded && newcomer < leader && time > 3 * roundTripOf(run.setup())
    ? { type: 'awaited-newcomer', request, node, time, covers: [`time ${request.frame}`] }
    : undefined;
}

function copiesOnLearners({ frame }: Range, request: RequestFate): Candidate {
  if (request.kind.type !== 'write' || request.committed !== undefined) return undefined;
  const nodes = configurationOf(frame).learners.filter((id) => request.holders.includes(id));
  return nodes.length === 0 ? undefined : { type: 'on-learners', request, nodes };
}

/** In the paper, a server uses the latest configuration in its log, whether or not that is committed. */
function uncommittedConfiguration({ run }: Range, request: RequestFate): Candidate {
  const { kind, committed, holders: nodes, discarded } = request;
  if (kind.type !== 'change' || committed !== undefined || run.setup().membership !== 'paper') return undefined;
  if (discarded !== undefined) return { type: 'configuration-undone', request };
  return nodes.length === 0 ? undefined : { type: 'configuration-in-use', request, nodes };
}

function caughtUpTarget({ run }: Range, { kind, frame, completed, refused }: RequestFate): Candidate {
  if (kind.type !== 'transfer' || completed === undefined || refused !== undefined) return undefined;
  const facts = keyStepsBetween(run.keyEvents(), frame, completed.frame).flatMap((step) => run.frame(step).facts);
  const handover = facts.find((fact) => fact.type === 'TimeoutNowAfterCatchUp');
  return handover?.transferee === kind.to ? { type: 'target-caught-up', node: handover.node, to: kind.to } : undefined;
}

/** Finds an append that its user has sent again as a new request, after the first got no response although it was committed. */
function appendedAgain({ run }: Range, request: RequestFate): Candidate {
  const { kind, committed, frame } = request;
  if (kind.type !== 'write' || kind.op.type !== 'append' || committed === undefined) return undefined;
  const isUnanswered = (other: RequestFate): boolean =>
    other.frame < frame &&
    other.committed !== undefined &&
    other.abandoned !== undefined &&
    JSON.stringify(other.kind) === JSON.stringify(kind);
  const isRepeat = request.answered?.result.ok === true && summarize(run, 0, committed.frame).requests.some(isUnanswered);
  return isRepeat ? { type: 'sent-as-new', request } : undefined;
}
