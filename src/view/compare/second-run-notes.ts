/** Says how the commands of the second run depart from those of the first, and whether that rules out a conclusion. */
import type { NodeId } from '#raft';
import { type CommandNote, type CommandType, type FrameNumber, followsRaft, mapPair, type Pair, type Side } from '#sim';
import { commandsText } from '../narrator/commands/commands-text.ts';
import type { NarratedRun } from '../step/run.ts';
import { sourceLabel, type TransferReport, transferSentences } from '../step/transfer-text.ts';
import { summarize } from '../summary/summary.ts';
import type { Catalogue } from '../text/catalogue.ts';

type SizeEffectType = keyof Catalogue['compare']['sizeEffects'];

type ReportedCommand = TransferReport['commands'][number] & {
  readonly frame: FrameNumber;
  readonly isGiven: boolean;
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

/** The command after which a comparison allows no conclusion. */
export interface Obstacle {
  /** The headline, if the runs did not differ before the command. */
  readonly text: string;
  readonly reason: string;
  /** The reason, as it follows the difference that the runs had before the command. */
  readonly caveat: string;
  /** What the user can do about it. */
  readonly advice: string | undefined;
  /** The steps just before the command. */
  readonly before: Pair<FrameNumber>;
  /** The run that had not elected its first leader yet, although the other had. */
  readonly lateSide?: Side;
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
  const { noConclusion, otherRole: words, lateElection, upTo } = text.compare;
  const command = report.commands.find(
    (each) => each.sourceFrame <= compared.frames[0] && (!isCarriedOver(each) || mayDifferByChance(each, report, compared)),
  );
  if (command === undefined) return undefined;
  const { otherRole, sourceFrame, frame, isGiven } = command;
  const before = [sourceFrame - 1, isGiven ? frame - 1 : frame] as const;
  const label = commandsText(compared.runs[0], [{ command: command.command, frame: sourceFrame }], text);
  if (otherRole === undefined || !isCarriedOver(command)) {
    const reason = sizeSentence(text, report, command) ?? transferSentences(text, { ...report, commands: [command] })[0] ?? '';
    return { text: noConclusion, reason, caveat: text.screen.sentences([upTo(label), reason]), advice: undefined, before };
  }
  const { node, isLeaderHere, isOtherLeaderless } = otherRole;
  const obstacle = { reason: words.reason(label, isLeaderHere), caveat: words.afterContrast(label, isLeaderHere), before };
  if (!isOtherLeaderless) return { ...obstacle, text: words.headline(node), advice: words.advice };
  const side = isLeaderHere ? 0 : 1;
  const run = compared.runs[side];
  const isLate = run.frame(before[side]).manual === undefined && summarize(run, 0, before[side]).leaders.length === 0;
  if (!isLate) return { ...obstacle, text: words.leaderless, advice: words.adviceToWait };
  return {
    ...obstacle,
    text: lateElection.headline(side === 1),
    reason: lateElection.reason(label),
    advice: words.adviceToWait,
    lateSide: side,
  };
}

/** Returns true if the command met the leader in only one run, and the change does not explain what followed. */
function mayDifferByChance(
  { command, otherRole, sourceFrame, frame }: ReportedCommand,
  { commands }: SecondRunReport,
  compared: ComparedSteps,
): boolean {
  if (otherRole === undefined || isViolatedByChangedRule(compared)) return false;
  if (!otherRole.isOtherLeaderless) return command.type !== 'request' || !hasLedInBoth(otherRole.node, compared, [sourceFrame, frame]);
  // With other timers, a request that finds a leader in only one run shows their effect.
  const findsNoLeader = (each: ReportedCommand): boolean =>
    each.command.type === 'request' && each.otherRole?.isOtherLeaderless === true && each.sourceFrame <= compared.frames[0];
  if (compared.isTimed && commands.some(findsNoLeader)) return false;
  const [side, given] = otherRole.isLeaderHere ? ([0, sourceFrame] as const) : ([1, frame] as const);
  // A run that is still without a new leader differs whichever node the command met.
  return summarize(compared.runs[side], 0, compared.frames[side]).leaders.some((leader) => leader.frame > given);
}

/** A request to a common leader that only one run has replaced shows that replacement, whichever node has won it. */
function hasLedInBoth(node: NodeId, { runs }: ComparedSteps, given: Pair<FrameNumber>): boolean {
  const [ours, theirs] = mapPair(runs, (run, side) => summarize(run, 0, given[side]).leaders.findLast((each) => each.node === node)?.term);
  return ours !== undefined && ours === theirs;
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
