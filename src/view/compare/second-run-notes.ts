/** Says how the commands of the second run depart from those of the first, and whether that rules out a conclusion. */
import type { NodeId } from '#raft';
import { type CommandNote, type CommandType, type FrameNumber, followsRaft, mapPair, type Pair } from '#sim';
import type { NarratedRun } from '../step/run.ts';
import { sourceLabel, type TransferReport, transferSentences } from '../step/transfer-text.ts';
import { summarize } from '../summary/summary.ts';
import type { Catalogue } from '../text/catalogue.ts';

type SizeEffectType = keyof Catalogue['compare']['sizeEffects'];

type ReportedCommand = TransferReport['commands'][number] & {
  readonly frame: FrameNumber;
  readonly sizeEffect: { readonly type: SizeEffectType; readonly nodes: readonly NodeId[] } | undefined;
};

/** The part of the result of `transferCommands` that a comparison describes. */
export interface SecondRunReport extends TransferReport {
  readonly commands: readonly ReportedCommand[];
}

/** Both runs, up to the steps that are compared. */
interface ComparedSteps {
  readonly runs: Pair<NarratedRun>;
  readonly frames: Pair<FrameNumber>;
  /** The change is one of timing. */
  readonly isTimed: boolean;
}

/** The headline of a comparison without a conclusion, and the command that is the reason. */
interface Obstacle {
  readonly text: string;
  readonly reason: string;
}

/** With these notes, the node is already in the state that the command asks for. */
const ALREADY_DONE: Readonly<Partial<Record<CommandType, CommandNote>>> = {
  crash: 'node-is-down',
  restart: 'node-is-up',
  pause: 'node-is-paused',
  resume: 'node-is-up',
};

/** Each effect of the cluster's size is told once, for the first command that has it. */
export function secondRunNotes(text: Catalogue, report: SecondRunReport): readonly string[] {
  const firstOfEachEffect = report.commands
    .filter(({ sizeEffect }) => sizeEffect !== undefined)
    .filter((command, _, all) => command === all.find(({ sizeEffect }) => sizeEffect?.type === command.sizeEffect?.type));
  return [...firstOfEachEffect.flatMap((command) => sizeSentence(text, report, command) ?? []), ...transferSentences(text, report)];
}

/**
 * Explains the first command, up to the given steps, that rules out a conclusion: it could not be carried over, or it met the leader in
 * only one run. Returns undefined if there is none.
 */
export function obstacleToConclusion(text: Catalogue, report: SecondRunReport, compared: ComparedSteps): Obstacle | undefined {
  const { noConclusion, otherRole: words } = text.compare;
  const command = report.commands.find(
    (each) => each.sourceFrame <= compared.frames[0] && (!isCarriedOver(each) || mayDifferByChance(each, report, compared)),
  );
  if (command === undefined) return undefined;
  const { otherRole } = command;
  if (otherRole !== undefined && isCarriedOver(command)) {
    const { node, isLeaderHere, isOtherLeaderless } = otherRole;
    const headline = isOtherLeaderless ? words.leaderless : words.headline(node);
    return { text: headline, reason: words.reason(sourceLabel(text, report.source, command), isLeaderHere) };
  }
  const reason = sizeSentence(text, report, command) ?? transferSentences(text, { ...report, commands: [command] })[0];
  return { text: noConclusion, reason: reason ?? '' };
}

/** Returns true if the command met the leader in only one run, and the change does not explain what followed. */
function mayDifferByChance(
  { otherRole, sourceFrame, frame }: ReportedCommand,
  { commands }: SecondRunReport,
  compared: ComparedSteps,
): boolean {
  if (otherRole === undefined || isViolatedByChangedRule(compared)) return false;
  if (!otherRole.isOtherLeaderless) return true;
  // With other timers, a request that finds a leader in only one run shows their effect.
  const findsNoLeader = (each: ReportedCommand): boolean =>
    each.command.type === 'request' && each.otherRole?.isOtherLeaderless === true && each.sourceFrame <= compared.frames[0];
  if (compared.isTimed && commands.some(findsNoLeader)) return false;
  const [side, given] = otherRole.isLeaderHere ? ([0, sourceFrame] as const) : ([1, frame] as const);
  // A run that is still without a new leader differs whichever node the command met.
  return summarize(compared.runs[side], 0, compared.frames[side]).leaders.some((leader) => leader.frame > given);
}

/** Raft violates no property whoever wins its elections, so a violation that only the run with a changed rule has is due to that rule. */
function isViolatedByChangedRule({ runs, frames }: ComparedSteps): boolean {
  const isRaft = mapPair(runs, (run) => followsRaft(run.setup()));
  const violations = mapPair(runs, (run, side) => run.frame(frames[side]).violations);
  const [raft, changed] = isRaft[0] ? violations : [violations[1], violations[0]];
  return isRaft[0] !== isRaft[1] && raft.length === 0 && changed.some(({ expected }) => !expected);
}

function isCarriedOver({ command, notRepeated, sizeEffect }: ReportedCommand): boolean {
  if (sizeEffect !== undefined) return sizeEffect.type === 'joined' || sizeEffect.type === 'left';
  return notRepeated === undefined || notRepeated === 'left-out' || notRepeated === ALREADY_DONE[command.type];
}

function sizeSentence(text: Catalogue, report: SecondRunReport, command: ReportedCommand): string | undefined {
  const { sizeEffect } = command;
  return sizeEffect && text.compare.sizeEffects[sizeEffect.type](sizeEffect.nodes, sourceLabel(text, report.source, command));
}
