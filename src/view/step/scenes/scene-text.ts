/** Words the result of a scene of commands: a headline of at most two clauses, any further news, and one reason. */
import type { Catalogue } from '../../text/catalogue.ts';
import { sentenceOf, withReferences } from '../../text/references.ts';
import { sentences } from '../context.ts';
import { describeOutcome, type OutcomeText } from '../outcome/describe.ts';
import { headlineOf, newLeaderClause } from '../outcome/headline.ts';
import type { Outcome } from '../outcome/outcome.ts';
import { outcomeStart } from '../outcome/outcome-at.ts';
import { requestClause, requestName } from '../outcome/request-text.ts';
import { returnClauses } from '../outcome/return-text.ts';
import { stateParts } from '../outcome/state-text.ts';
import type { NarratedRun } from '../run.ts';
import { findingsOf, type RequestGroup } from './findings.ts';
import { type SceneScope, sceneReason } from './scene-reason.ts';

/** The clauses that follow the headline. The summary has any others. */
const MOST_FURTHER_CLAUSES = 3;

export interface SceneText {
  readonly headline: string;
  readonly furtherNews: string | undefined;
  readonly reason: string | undefined;
}

/** Like `describeOutcome`, but the outcome of a scene tells only what is new in it. */
export function describeToldOutcome(run: NarratedRun, outcome: Outcome, catalogue: Catalogue): OutcomeText {
  if (outcome.scene === undefined) return describeOutcome(run, outcome, catalogue);
  if (run.frame(outcome.to).violations.length > 0) return describeViolation(run, outcome, catalogue);
  const text = withReferences(catalogue);
  const { headline, furtherNews, reason } = sceneText(run, outcome, text);
  const described = describeOutcome(run, outcome, catalogue, { isWhole: true });
  const { groups, winner, deposed } = findingsOf(run, outcome);
  const hasFailure = groups.some(({ status }) => status !== 'done');
  const request = groups[0]?.latest;
  return {
    ...described,
    headline: sentenceOf(headline),
    gist: { text: sentenceOf(sentences({ text }, reason, furtherNews) ?? ''), isUrgent: hasFailure },
    // In an earlier scene, a remedy would replace the commands that follow.
    remedy: outcome.scene.isLast ? described.remedy : undefined,
    scene: outcome.scene,
    decisiveStep: (request?.discarded ?? winner ?? request?.committed ?? deposed?.end ?? request)?.frame,
  };
}

/** A violation, and the committed write that it has lost, stay in all later scenes. */
function describeViolation(run: NarratedRun, outcome: Outcome, text: Catalogue): OutcomeText {
  return describeOutcome(run, { ...outcome, from: Math.min(outcome.from, outcomeStart(run, outcome.to)) }, text);
}

export function sceneText(run: NarratedRun, outcome: Outcome, text: Catalogue): SceneText {
  const frame = run.frame(outcome.to);
  if (frame.violations.length > 0) {
    const { headline, gist } = describeViolation(run, outcome, text);
    return { headline: headline.text, furtherNews: undefined, reason: gist?.text.text };
  }
  const scope = { ...findingsOf(run, outcome), ...outcome, run, frame, text };
  const { summary, state, groups } = scope;
  const sentence = text.summary.headline.sentence;
  const [main, further] = clausesOf(scope);
  const isLeaderless = state !== undefined && !('leader' in state);
  const ofEvents = main.length > 0 ? sentence(main) : headlineOf(run, { ...summary, requests: [] }, state, text).text;
  const namesState = ofEvents === undefined || (isLeaderless && groups.length === 0);
  const ofState = stateHeadline(scope);
  const news = further.slice(0, MOST_FURTHER_CLAUSES).map((clause) => sentence([clause]));
  return {
    headline: namesState ? ofState : ofEvents,
    furtherNews: sentences({ text }, ...news, isLeaderless && !namesState ? ofState : undefined),
    reason: sceneReason(scope, namesState),
  };
}

function stateHeadline({ state, summary, frame, text }: SceneScope): string {
  if (state === undefined) return text.outcome.noLeader;
  const latest = summary.leaders.at(-1);
  // The stale leader is old news, but the end of its successor is not.
  if (state.type === 'stale-leader' && latest?.end !== undefined) return text.summary.leaders.noneAfter(latest.term);
  return stateParts(state, frame, text).headline;
}

/** Returns the clauses of the headline, and those for which it has no room. */
function clausesOf(scope: SceneScope): readonly [main: readonly string[], further: readonly string[]] {
  const { summary, groups, winner, deposed, survivor, from, text } = scope;
  const words = text.scenes.clause;
  const leader = newLeaderClause(scope, from) ?? (deposed && words.steppedDown(deposed.node));
  const { acknowledged = 0, discarded = [] } = summary.steady ?? {};
  const news = [
    leader,
    ...groups.map((group) => groupClause(scope, group)),
    survivor && text.summary.headline.survives(requestName(survivor, text)),
    discarded.length > 0 ? words.steadyDiscarded(discarded.length) : undefined,
  ].filter((clause) => clause !== undefined);
  const [first, second] = news;
  if (second !== undefined) return [news.slice(0, 2), news.slice(2)];
  // It goes without saying that the new leader has caught up.
  const returned = returnClauses({ ...summary, returns: summary.returns.filter(({ node }) => node !== winner?.node) }, text);
  if (first !== undefined && winner === undefined) return [[first], returned];
  const routine = returned[0] ?? (acknowledged > 0 ? words.steadyAcknowledged(acknowledged) : undefined);
  return [[first, routine].filter((clause) => clause !== undefined), []];
}

function groupClause({ frame, text }: SceneScope, { status, requests, latest }: RequestGroup): string {
  const { clause, writes } = text.scenes;
  const names = requests.map((fate) => requestName(fate, text));
  const isWrite = latest.kind.type === 'write';
  const isOne = names.length === 1;
  if (status === 'doomed') return clause.doomed(writes(names));
  // The reason says that a client got no response.
  if (isWrite && (status === 'done' || status === 'unconfirmed')) return (isOne ? text.summary.clause : clause).committed(writes(names));
  if (isOne) return requestClause(latest, frame, text);
  return clause[status === 'discarded' || status === 'refused' ? status : 'uncommitted'](writes(names));
}
