/** Says what a changed cluster did differently with the commands of a run. */
import type { NodeId } from '#raft';
import type { ClusterSetup, Command, Frame, FrameNumber } from '#sim';
import type { Catalogue } from '../text/catalogue.ts';
import { commandLabel } from './command-label.ts';

/** The part of the result of `transferCommands` that is described. */
export interface TransferReport {
  readonly source: { readonly frames: readonly Frame[]; readonly scenario: { readonly cluster: ClusterSetup } };
  readonly keptLeader: NodeId | undefined;
  readonly commands: readonly ReportedCommand[];
}

interface ReportedCommand {
  readonly command: Command;
  readonly sourceFrame: FrameNumber;
  readonly notRepeated: string | undefined;
  readonly redirectedTo: NodeId | undefined;
  readonly otherRole: { readonly node: NodeId; readonly isLeaderHere: boolean; readonly isOtherLeaderless: boolean } | undefined;
}

const MAX_NAMED = 4;

/** Returns no sentence if every command was repeated with its meaning. A command that was left out on request is not mentioned. */
export function transferSentences(text: Catalogue, { source, commands, keptLeader }: TransferReport): readonly string[] {
  const words = text.commands;
  const reasons: Readonly<Record<string, string>> = words.reasons;
  const label = (command: ReportedCommand): string => sourceLabel(text, source, command);
  const missing = commands.filter(({ notRepeated }) => notRepeated !== undefined && notRepeated !== 'left-out');
  const named = missing
    .slice(0, MAX_NAMED)
    .map((each) => words.notRepeated(label(each), reasons[each.notRepeated ?? ''] ?? words.reasons.other));
  const moved = commands.find(({ otherRole }) => otherRole !== undefined);
  const redirected = commands.find(({ redirectedTo }) => redirectedTo !== undefined);
  const sentences: string[] = [];
  if (missing.length > 0) sentences.push(words.notRepeatedList(named, missing.length - named.length));
  if (moved?.otherRole !== undefined) sentences.push(words.otherRole(label(moved), moved.otherRole.node, moved.otherRole.isLeaderHere));
  if (redirected?.redirectedTo !== undefined) sentences.push(words.redirected(label(redirected), redirected.redirectedTo));
  if (keptLeader !== undefined) sentences.push(words.keptLeader(keptLeader));
  return sentences;
}

/** Names a command as it was given in the original run. */
export function sourceLabel(
  text: Catalogue,
  { frames, scenario }: TransferReport['source'],
  { command, sourceFrame }: ReportedCommand,
): string {
  return commandLabel(text, command, frames[sourceFrame] as Frame, frames[sourceFrame - 1] as Frame, scenario.cluster);
}
