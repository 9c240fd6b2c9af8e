/** Finds what the commands of a scene have done by themselves, apart from requests and faults. */
import type { Index } from '#raft';
import { type Command, type CommandType, type EventKind, type FrameNumber, nodeIn, nodeOf } from '#sim';
import type { NarratedRun } from '../../step/run.ts';
import { accountsAround } from '../../summary/account.ts';
import { type Candidate, type Claim, withRole } from '../claims/claim.ts';
import { nodesOf } from '../claims/instances.ts';
import type { GivenCommand } from '../range/command-scenes.ts';
import { keyStepsBetween } from '../range/key-steps.ts';
import { caughtUp, changesOf } from './changes.ts';
import { catchUp, coverOfOverwrites, isStaged, repairs, repairsIn } from './followers.ts';
import { isSound, type Range } from './range.ts';

/** After these, the scene is about the arrival of their message. */
const SENDINGS: ReadonlySet<CommandType> = new Set(['release', 'duplicate', 'deliver', 'delay'] as const);
/** In Manual, these only move the run on. */
const DELIVERIES: ReadonlySet<CommandType> = new Set(['deliver', 'deliver-all', 'release'] as const);
/** The steps to which a leader's heartbeat in Manual can lead, the most important first. */
const AFTER_HEARTBEAT: readonly EventKind[] = ['term-commit', 'commit', 'repair', 'store', 'append', 'learn-commit'];

export function ownResultOf(range: Range): Candidate {
  const { run, summary } = range;
  if (!isSound(range)) return undefined;
  const commands = summary.commands.flatMap((frame) => {
    const { event } = run.frame(frame);
    return event.type === 'command' ? { frame, command: event.command } : [];
  });
  const step = decisiveStep(range, commands);
  // An overwrite after rejections is only the end of a repair.
  const endsRepair = step !== undefined && run.keyEvents().at(step)?.kind === 'repair' && summary.rejections.length > 0;
  const repair = isStaged(range) && repairsIn(range).length > 0 ? repairs(range) : undefined;
  const ofStep = step === undefined ? repair : stepClaim(range, step, commands);
  // A node that has stopped itself may not have saved its snapshot.
  if (ofStep?.role === 'own-effect') return ofStep.about?.nodes?.some((id) => nodeOf(range.frame.nodes, id)?.failure) ? undefined : ofStep;
  // A repeat that was not executed, or a new configuration, says more than the step at which its message arrived.
  const yields = ofStep?.type === 'step' && changesOf(range).some(({ isPoint, isMinor }) => isPoint && !isMinor);
  return withRole('own-result', caughtUpNodes(range, commands) ?? (endsRepair ? repair : undefined) ?? (yields ? undefined : ofStep));
}

/** Finds the running members that were behind, and have caught up. */
function caughtUpNodes({ run, summary }: Range, commands: readonly GivenCommand[]): Candidate {
  const nodes = caughtUp(accountsAround(run, summary));
  const installers = nodes.filter(({ hasInstalledSnapshot }) => hasInstalledSnapshot);
  if (installers.length > 0)
    return catchUp(
      'snapshot',
      installers.map(({ id }) => id),
    );
  // Other copies arrive regardless of a drop, which has a reason of its own.
  const hasDrop = commands.some(({ command }) => command.type === 'drop');
  return nodes.length === 0 || hasDrop
    ? undefined
    : catchUp(
        'entries',
        nodes.map(({ id }) => id),
      );
}

function stepClaim(range: Range, step: FrameNumber, commands: readonly GivenCommand[]): Claim {
  const { run } = range;
  const key = run.keyEvents().at(step);
  const { event } = run.frame(key?.decision ?? step);
  const about = { nodes: [nodeIn(run.frame(step))], step };
  // The line above the headline already names the command.
  if (event.type === 'command') {
    const indexAt = (at: FrameNumber): Index | undefined =>
      run.frame(at).facts.find((fact) => fact.type === 'SnapshotTaken')?.snapshot.index;
    const index = indexAt(step);
    const nodes = nodesOf(
      commands.filter(({ frame }) => indexAt(frame) === index).map(({ frame }) => ({ node: nodeIn(run.frame(frame)) })),
    );
    const role = 'own-effect';
    if (index !== undefined && nodes.length > 1) return { type: 'snapshots-taken', nodes, index, role, about: { nodes, step } };
    if (index !== undefined) return { type: 'took-snapshot', node: event.node, index, role, about };
    if (event.command.type === 'snapshot') return { type: 'step', step, part: 'so', role, about };
    if ('peer' in event.command) return { type: 'probing', leader: event.command.node, node: event.command.peer, role, about };
  }
  return { type: 'step', step, part: 'headline', about, covers: key?.kind === 'repair' ? coverOfOverwrites(range) : [] };
}

/** Returns the one step that shows what the last command did. */
function decisiveStep({ run, to }: Range, commands: readonly GivenCommand[]): FrameNumber | undefined {
  const movesOn = ({ frame, command: { type } }: GivenCommand): boolean =>
    type === 'manual' || (run.frame(frame).manual !== undefined && DELIVERIES.has(type));
  const last = commands.findLast((given) => !movesOn(given));
  // A scene of deliveries alone is told like the deliveries after a heartbeat.
  return last === undefined ? mostImportantStep(run, commands[0]?.frame ?? to, to) : stepAfter(run, last, to);
}

/** Returns the step that shows what a command did. */
function stepAfter(run: NarratedRun, { frame, command }: GivenCommand, to: FrameNumber): FrameNumber | undefined {
  if (command.type === 'snapshot') return frame;
  if (command.type === 'report-unreachable' || command.type === 'report-snapshot') {
    const stateAt = (step: FrameNumber): string | undefined =>
      nodeOf(run.frame(step).nodes, command.node)?.progress.find(({ id }) => id === command.peer)?.state;
    return stateAt(frame - 1) !== 'StateProbe' && stateAt(frame) === 'StateProbe' ? frame : undefined;
  }
  if (command.type === 'timeout') return mostImportantStep(run, frame, to);
  return SENDINGS.has(command.type)
    ? keyStepsBetween(run.keyEvents(), frame, to).findLast((step) => isArrival(run, step, command))
    : undefined;
}

function mostImportantStep(run: NarratedRun, from: FrameNumber, to: FrameNumber): FrameNumber | undefined {
  if (run.frame(from).manual === undefined) return undefined;
  const steps = keyStepsBetween(run.keyEvents(), from, to);
  const latestOfEachKind = AFTER_HEARTBEAT.map((kind) => steps.findLast((step) => run.keyEvents().at(step)?.kind === kind));
  return latestOfEachKind.find((step) => step !== undefined);
}

/** True if the command's message, or a copy of it, arrives. A late heartbeat is told better by the leader that has stayed. */
function isArrival(run: NarratedRun, step: FrameNumber, command: Command): boolean {
  const { event } = run.frame(run.keyEvents().at(step)?.decision ?? step);
  if (event.type !== 'deliver' || !('message' in command)) return false;
  const { id, copyOf, message } = event.flight;
  return (id === command.message || copyOf === command.message) && !message.type.startsWith('MsgHeartbeat');
}
