/** The reason for a scene's result. It says only what the frames prove, and is undefined where they prove nothing. */
import type { NodeId } from '#raft';
import { decides, entryAt, type Flight, type Frame, followsRaft, halvesOf, hasMajority, nodeIn, nodeOf } from '#sim';
import { isRunning } from '../../network/channels.ts';
import { configurationOf } from '../../network/reach.ts';
import type { Leadership, RequestFate } from '../../summary/facts.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import { newcomersOf } from '../configurations/newcomers.ts';
import { sentences } from '../context.ts';
import { isNoOp, writeIn } from '../entry-names.ts';
import { blocks } from '../outcome/describe.ts';
import { clusterOf } from '../outcome/leaders.ts';
import type { Outcome } from '../outcome/outcome.ts';
import { clientText, keepsCommits, requestName } from '../outcome/request-text.ts';
import { runningSides, stateParts } from '../outcome/state-text.ts';
import type { NarratedRun } from '../run.ts';
import type { Findings, RequestGroup } from './findings.ts';

export interface SceneScope extends Findings, Outcome {
  readonly run: NarratedRun;
  readonly frame: Frame;
  readonly text: Catalogue;
}

/** `namesState`: the headline is that of the settled state. */
export function sceneReason(scope: SceneScope, namesState: boolean): string | undefined {
  const { groups, scene, text } = scope;
  const [main] = groups;
  const ofEvents = main === undefined ? leaderReason(scope) : (requestReason(scope, main) ?? leaderReason(scope));
  if (ofEvents !== undefined && !namesState) return ofEvents;
  return scene?.isInterrupted ? text.scenes.reason.interrupted : (returnReason(scope) ?? stateReason(scope, namesState));
}

function isSound({ run, frame }: SceneScope): boolean {
  return followsRaft(run.setup()) && keepsCommits(frame);
}

function requestReason(scope: SceneScope, { status, latest: fate }: RequestGroup): string | undefined {
  const { text } = scope;
  const { refused, answered } = fate;
  const lacksResponse = fate.abandoned?.hasTimedOut ? text.summary.fate.unanswered : clientText(fate, text);
  const client = answered === undefined ? lacksResponse : undefined;
  if (status === 'refused') return refused && text.scenes.reason.refused(text.summary.fate.because[refused.reason](refused.node));
  if (status === 'discarded') return sentences({ text }, discardReason(scope, fate), client);
  if (status === 'done' || status === 'unconfirmed') return sentences({ text }, commitReason(scope, fate), client);
  if (status === 'stale' || status === 'mismatch') return undefined;
  if (scope.scene?.isInterrupted) return sentences({ text }, placeOf(scope, fate), text.scenes.reason.interrupted);
  return sentences({ text }, obstacleOf(scope, fate, status === 'doomed'), fate.abandoned && client);
}

function commitReason(scope: SceneScope, fate: RequestFate): string | undefined {
  const { run, text } = scope;
  const { committed, entry } = fate;
  if (committed === undefined || entry === undefined || !isSound(scope)) return undefined;
  const isInherited = entry.term < (nodeOf(run.frame(committed.frame).nodes, committed.node)?.term ?? 0);
  const words = text.scenes.reason;
  const name = requestName(fate, text);
  if (isInherited) return words.inherited(committed.node, name);
  const wasRelayed = forwardOf(run, fate)?.message.to === committed.node;
  return sentences(
    { text },
    wasRelayed ? words.relayed(fate.node, name, committed.node) : undefined,
    words.committed(committed.node, name),
  );
}

/** Returns the message in which a follower passed the request on, as it was when it was sent. */
function forwardOf(run: NarratedRun, { frame }: RequestFate): Flight | undefined {
  return run.frame(frame).flights.find(({ sentIn, message }) => sentIn === frame && message.type === 'MsgProp');
}

function discardReason(scope: SceneScope, fate: RequestFate): string | undefined {
  const { run, text } = scope;
  const words = text.scenes.reason;
  const name = requestName(fate, text);
  const { index = 0, term } = fate.entry ?? {};
  const frame = run.frame(fate.discarded?.frame ?? 0);
  const node = nodeIn(frame);
  const [before, after] = [run.frame(frame.number - 1), frame].map(({ nodes }) => {
    const log = nodeOf(nodes, node)?.log;
    return log && entryAt(log, index);
  });
  const isCrash = frame.event.type === 'command' && frame.event.command.type === 'crash';
  const replaced = after && words.replaced(name, writeIn(after, text) ?? text.scenes.entryOfTerm(after.term, isNoOp(after)));
  const cause = isCrash ? words.unsaved(node, name) : replaced;
  // The last copy may have been in a message instead.
  const wasInLog = before?.term === term;
  return sentences({ text }, wasInLog ? cause : undefined, isSound(scope) ? words.safe(name) : undefined);
}

/** Says what keeps a request from finishing, or else how far it has got. */
function obstacleOf(scope: SceneScope, fate: RequestFate, isDoomed: boolean): string | undefined {
  const { state, frame } = scope;
  const { kind, appended, entry, holders } = fate;
  const asked = nodeOf(frame.nodes, appended?.node ?? fate.node);
  const lacksCopies = asked !== undefined && asked.term === entry?.term && !hasMajority(asked.conf, (id) => holders.includes(id));
  const cutOff = kind.type === 'read' || lacksCopies ? cutOffReason(scope, asked?.id ?? 0) : undefined;
  if (cutOff !== undefined) return cutOff;
  if (isDoomed) return scope.text.scenes.reason.superseded(requestName(fate, scope.text));
  const isBlocked = state !== undefined && state.type !== 'healthy' && blocks(state, fate, frame);
  return sentences(
    scope,
    placeOf(scope, fate),
    isBlocked && followsRaft(scope.run.setup()) ? stateParts(state, frame, scope.text).rule : undefined,
  );
}

function placeOf({ run, text }: SceneScope, fate: RequestFate): string | undefined {
  const { kind, holders, node } = fate;
  if (kind.type === 'read' || kind.type === 'transfer') return undefined;
  const words = text.scenes.reason;
  const name = requestName(fate, text);
  if (holders.length > 0) return words.holders(holders, name);
  const forwarded = forwardOf(run, fate);
  if (forwarded === undefined || fate.entry !== undefined) return words.inNoLog(node, name);
  const { to } = forwarded.message;
  const wasDown = nodeOf(run.frame(fate.frame).nodes, to)?.health === 'down';
  return wasDown || forwarded.status === 'lost' ? words.forwarded(node, name, to, wasDown) : words.inNoLog(node, name);
}

/** Returns undefined unless the run has settled, and the node acts as a leader without reaching a majority. */
function cutOffReason({ run, frame, state, text }: SceneScope, id: NodeId): string | undefined {
  const leader = nodeOf(frame.nodes, id);
  if (state === undefined || !isRunning(leader) || leader?.state !== 'StateLeader') return undefined;
  const { reached } = clusterOf(frame, run.setup(), leader);
  return decides(reached) ? undefined : text.scenes.reason.cutOff(id, leader.term, reached);
}

function leaderReason(scope: SceneScope): string | undefined {
  const { winner, deposed, survivor, summary, state, text } = scope;
  if (winner === undefined) return stepDownReason(scope, deposed);
  const stale = state?.type === 'stale-leader' ? cutOffReason(scope, state.leader.id) : undefined;
  if (!isSound(scope)) return stale;
  const words = text.scenes.reason;
  const disrupted = summary.leaders.findLast(({ end }) => end !== undefined && end.frame < winner.frame);
  const win = survivor === undefined ? words.elected(winner.node, winner.term) : words.survives(requestName(survivor, text));
  return stale ?? sentences({ text }, stepDownReason(scope, disrupted), win);
}

function stepDownReason({ text }: SceneScope, leader: Leadership | undefined): string | undefined {
  if (leader?.end === undefined) return undefined;
  const { cause, by, term } = leader.end;
  const words = text.scenes.reason;
  if (cause === 'later-term' && by !== 0) return words.laterTerm(leader.node, by, term);
  if (cause === 'no-quorum') return words.noQuorum(leader.node);
  return cause === 'removed' ? words.removed(leader.node) : undefined;
}

function returnReason(scope: SceneScope): string | undefined {
  const { returns } = scope.summary;
  const [first] = returns;
  if (first === undefined || first.catchUp === 'behind' || returns.some(({ catchUp }) => catchUp !== first.catchUp)) return undefined;
  return isSound(scope) ? scope.text.scenes.reason[first.catchUp === 'entries' ? 'caughtUp' : 'snapshot'] : undefined;
}

function stateReason(scope: SceneScope, namesState: boolean): string | undefined {
  const { run, state, frame, from, text } = scope;
  const newcomer = newcomersOf(frame).findLast((id) => id > run.frame(from).nodes.length);
  if (state === undefined) return undefined;
  if (newcomer !== undefined && !namesState) return text.events.notYetMember(newcomer);
  const cutOff = state.type === 'stale-leader' ? cutOffReason(scope, state.leader.id) : undefined;
  if (cutOff !== undefined) return sentences({ text }, divisionReason(scope), cutOff);
  const { headline, facts, rule } = stateParts(state, frame, text);
  // That a healthy leader stays would be wrong advice in a scene that further commands follow.
  if (state.type === 'healthy' || state.type === 'behind') return sentences({ text }, ...facts);
  return sentences({ text }, namesState ? undefined : headline, ...facts, followsRaft(run.setup()) ? rule : undefined);
}

/** Returns undefined unless a partition leaves no side with a majority of running voters. */
function divisionReason({ frame, text }: SceneScope): string | undefined {
  const conf = configurationOf(frame);
  const sides = runningSides(frame);
  if (sides.length < 2 || sides.some((side) => hasMajority(conf, (id) => side.includes(id)))) return undefined;
  return text.outcome.divided(
    sides,
    halvesOf(conf, () => true),
  );
}
