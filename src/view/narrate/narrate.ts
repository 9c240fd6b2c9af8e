/**
 * One frame in plain sentences: who did what, because of which rule, and so what. All from the event, the core's facts and the
 * values before and after; nothing is guessed.
 */

import { assertNever } from '#raft';
import type { ClientCall, Frame, Refused } from '#sim';
import { nodeOf } from '#sim';
import type { Catalogue } from '../text/catalogue.ts';
import { narrateCommand } from './command.ts';
import { membershipText, timerText } from './consequences.ts';
import { narrateDelivery } from './delivery.ts';
import { discardedFate, discardedHeadline, discardedWrites } from './discarded.ts';
import { factSentences } from './facts.ts';
import { failureText } from './failure.ts';
import { isTraced, narrateHandlers } from './handlers.ts';
import { narrateFeedback, narrateStored, narrateTimer } from './local.ts';
import { restoreText } from './paper-snapshots.ts';
import { proposalResult } from './proposal.ts';
import { recoverySteps } from './recovery.ts';
import type { Narration, Scene } from './scene.ts';
import { factOf, isFigure2, opText, resultText, say } from './scene.ts';
import { sentences } from './terms.ts';
import { violationText } from './violation.ts';

/** `previous` is the frame before, undefined for the first. */
export function narrate(frame: Frame, previous: Frame | undefined, text: Catalogue): Narration {
  const { what, because, so, result, effect, details, outcomes } = narrateParts(frame, previous, text);
  const discarded = discardedWrites(frame, previous);
  const headline = discardedHeadline(text, discarded);
  const loss = [headline && text.story.sentence(headline), discardedFate(text, frame, discarded)];
  return { what, because, so: sentences({ text }, result, effect, so, details, ...loss, outcomes) };
}

interface NarrationParts extends Narration {
  /** Side effects that only the detailed narration mentions, such as a reset timer. */
  readonly details: string | undefined;
  /** Results that every narration mentions: a new configuration, a client's response, a violation. */
  readonly outcomes: string | undefined;
}

export function narrateParts(frame: Frame, previous: Frame | undefined, text: Catalogue): NarrationParts {
  if (frame.told !== undefined) return { ...say(frame.told), details: undefined, outcomes: undefined };
  const scene = sceneOf(frame, previous, text);
  const way = factSentences(
    text,
    frame.facts.filter(({ type }) => type === 'EndpointTried'),
  );
  const told = narrateHandlers(scene) ?? narrateEtcdProcess(scene) ?? narrateClient(scene, way) ?? narrateEvent(scene);
  const details = sentences(scene, ...way.filter((sentence) => sentence !== told.what), isTraced(frame) ? undefined : timerText(scene));
  const outcomes = sentences(
    scene,
    ...factSentences(
      text,
      frame.facts.filter(({ type }) => type === 'ClusterRecovered'),
    ),
    snapshotText(scene),
    membershipText(scene),
    frame.event.type === 'retry' || factOf(scene, 'AutoLeaveProposed') !== undefined ? proposalResult(scene)?.result : undefined,
    answerText(scene),
    repeatedText(scene),
    violationText(text, frame, previous),
  );
  return { ...told, details, outcomes };
}

/** An etcd process that exits, and events of a terminal on a machine without a process. */
function narrateEtcdProcess(scene: Scene): Narration | undefined {
  const { frame, before, after, text, t, id } = scene;
  const { event } = frame;
  if (after === undefined || after.health === 'up' || frame.told !== undefined) return undefined;
  const stopped = factOf(scene, 'Stopped');
  if (stopped?.failure.code === 'member-removed') return say(t.stopped(id), failureText(text, stopped.failure));
  if (stopped !== undefined || (event.type !== 'timer' && event.type !== 'deliver')) return undefined;
  const words = text.faults.told;
  if (before?.health === 'up') return say(words.etcdExits(id), words.etcdExitsBecause());
  const isSilent = event.type === 'timer' && !frame.facts.some(({ type }) => type === 'Printed' || type === 'EndpointTried');
  return isSilent ? say(words.terminalGoesOn(id), words.terminalGoesOnBecause()) : undefined;
}

/** A client that goes on, or has its answer, has more to tell than the clock that let it. `way`: the endpoints that it tried. */
function narrateClient(scene: Scene, way: readonly string[]): Narration | undefined {
  const { frame, text, id } = scene;
  const isTimer = frame.event.type === 'timer';
  // A client may go on in the same event as a heartbeat that changes nothing.
  const isIdleBeat =
    frame.event.type === 'deliver' &&
    frame.event.flight.message.type === 'MsgHeartbeat' &&
    (['term', 'lead', 'commit'] as const).every((field) => scene.before?.[field] === scene.after?.[field]);
  if (!isTimer && !isIdleBeat) return undefined;
  if (isTimer && way[0] !== undefined) return say(way[0], text.reasons.endpointsInTurn());
  const printed = factOf(scene, 'Printed');
  return printed && say(text.story.headline.printed(id, printed.text.trim().replaceAll(/\s*\n\s*/g, ' · ')));
}

/** A request that is in the log twice has come to be applied for the second time. */
function repeatedText(scene: Scene): string | undefined {
  const fact = factOf(scene, 'RequestRepeated');
  return fact && scene.text.faults.session.repeated(fact.index, fact.first, opText(scene.text, fact.op));
}

/** A snapshot that the node took by itself, besides what the event was about. */
function snapshotText(scene: Scene): string | undefined {
  const taken = factOf(scene, 'SnapshotTaken');
  return taken === undefined || isFigure2(scene) || scene.frame.event.type === 'command'
    ? undefined
    : scene.t.snapshotTaken(scene.id, taken.snapshot.index);
}

function sceneOf(frame: Frame, previous: Frame | undefined, text: Catalogue): Scene {
  const id = frame.event.type === 'origin' ? 0 : frame.event.node;
  return { frame, previous, id, before: nodeOf(previous?.nodes, id), after: nodeOf(frame.nodes, id), t: text.events, text };
}

function narrateEvent(scene: Scene): Narration {
  const { event } = scene.frame;
  const membership = narrateMember(scene);
  if (membership !== undefined) return membership;
  switch (event.type) {
    case 'origin':
      return say(scene.t.origin(scene.frame.nodes.length));
    case 'boot':
      return { ...narrateBoot(scene), effect: restoreText(scene) };
    case 'timer':
      return narrateTimer(scene);
    case 'deliver':
      return narrateDelivery(scene, event.flight.message);
    case 'stored':
      return narrateStored(scene);
    case 'call-timeout': {
      const call = scene.frame.calls.find((each) => each.call === event.call);
      return say(
        scene.t.callTimeout(call === undefined ? '' : opText(scene.text, call.op), event.node),
        undefined,
        scene.t.callTimeoutSo(call?.op.type === 'get'),
      );
    }
    case 'retry': {
      const call = scene.frame.calls.find((each) => each.call === event.call);
      if (event.because !== undefined) return narrateRedirect(scene, event.because, call);
      return say(
        scene.t.retry(call === undefined ? '' : opText(scene.text, call.op), event.node),
        undefined,
        scene.t.retrySo(call?.op.type === 'get'),
      );
    }
    case 'feedback':
      return narrateFeedback(scene, event);
    case 'command':
      return narrateCommand(scene, event);
    case 'line':
      return say('');
    case 'elsewhere':
      return say(event.region === 0 && isLivenessRound(scene) ? scene.t.supports() : scene.t.elsewhere(event.region, event.on));
    default:
      return assertNever(event);
  }
}

/** Tells a liveness round from a round of the placement driver: only the former replaces `support`. */
function isLivenessRound({ frame, previous }: Scene): boolean {
  return frame.support !== previous?.support;
}

/** A client that a region has refused asks where it was told to. */
function narrateRedirect(scene: Scene, { region, node, refusal }: Refused, call: ClientCall | undefined): Narration {
  const { t, text, id, frame } = scene;
  const here = (frame.regions?.findIndex(({ number }) => number === frame.number) ?? 0) + 1;
  const leader = refusal.reason === 'not-leader' ? refusal.leader : 0;
  return say(
    t.redirected(call === undefined ? '' : opText(text, call.op), here, id),
    t.redirectedBecause[refusal.reason](region, node, leader),
    t.redirectedSo(),
  );
}

/** A member of a region that comes, goes, or takes a message for none of its own. */
function narrateMember(scene: Scene): Narration | undefined {
  const { t, id, after, frame } = scene;
  const ignored = factOf(scene, 'LetterIgnored');
  const large = factOf(scene, 'RegionTooLarge');
  if (large !== undefined) return say(t.splitsItself(id, large.key), t.splitsItselfBecause(large.keys, large.most));
  if (factOf(scene, 'FellAsleep') !== undefined) return say(t.fellAsleep(id), t.fellAsleepBecause());
  if (factOf(scene, 'MemberLeft') !== undefined) return say(t.memberLeft(id), t.memberLeftBecause());
  if (ignored !== undefined) return say(t.letterIgnored(id, ignored.from), t.letterIgnoredBecause[ignored.reason]());
  const isBorn = frame.event.type === 'boot' && after?.member !== undefined && after.member.info === undefined;
  return isBorn ? say(t.memberBorn(id), t.memberBornBecause()) : undefined;
}

function narrateBoot(scene: Scene): Narration {
  const { t, id, after } = scene;
  const stopped = factOf(scene, 'Stopped');
  if (stopped !== undefined) return say(t.stopped(id), failureText(scene.text, stopped.failure));
  if (after?.state === 'StateLeader') return say(scene.text.story.sentence(scene.text.story.headline.startsAsLeader(id)));
  const recovered = factOf(scene, 'Recovered');
  if (recovered === undefined || after === undefined || after.incarnation <= 1) return say(t.booted(id), t.bootedBecause());
  return say(
    t.recovered(id, recovered.last, recovered.term),
    scene.text.screen.sentences(recoverySteps(scene.text, recovered, after.commit)),
    t.recoveredSo(),
  );
}

function answerText({ frame, previous, text, t }: Scene): string | undefined {
  if (previous === undefined || previous.calls === frame.calls) return undefined;
  for (const call of frame.calls) {
    if (call.status !== 'answered' || call.result === undefined) continue;
    const old = previous.calls.find((each) => each.call === call.call);
    if (old?.status !== 'answered') return t.answered(opText(text, call.op), resultText(text, call.op, call.result));
  }
  return undefined;
}
