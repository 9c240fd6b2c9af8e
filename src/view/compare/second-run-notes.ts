/** Says how the commands of the second run depart from those of the first, and whether that rules out a conclusion. */
import type { NodeId } from '#raft';
import type { CommandNote, CommandType, Frame, FrameNumber } from '#sim';
import { commandLabel } from '../step/command-label.ts';
import { type TransferReport, transferSentences } from '../step/transfer-text.ts';
import type { Catalogue } from '../text/catalogue.ts';

type SizeEffectType = keyof Catalogue['compare']['sizeEffects'];

type ReportedCommand = TransferReport['commands'][number] & {
  readonly sizeEffect: { readonly type: SizeEffectType; readonly nodes: readonly NodeId[] } | undefined;
};

/** The part of the result of `transferCommands` that a comparison describes. */
export interface SecondRunReport extends TransferReport {
  readonly commands: readonly ReportedCommand[];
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

/** Names the first command, up to step `last` of the first run, that could not be carried over. Returns undefined if there is none. */
export function obstacleToConclusion(text: Catalogue, report: SecondRunReport, last: FrameNumber): string | undefined {
  const command = report.commands.find((each) => each.sourceFrame <= last && !isCarriedOver(each));
  if (command === undefined) return undefined;
  return sizeSentence(text, report, command) ?? transferSentences(text, { ...report, commands: [command] })[0];
}

function isCarriedOver({ command, notRepeated, sizeEffect }: ReportedCommand): boolean {
  if (sizeEffect !== undefined) return sizeEffect.type === 'joined' || sizeEffect.type === 'left';
  return notRepeated === undefined || notRepeated === 'left-out' || notRepeated === ALREADY_DONE[command.type];
}

function sizeSentence(text: Catalogue, { source }: SecondRunReport, reported: ReportedCommand): string | undefined {
  const { command, sourceFrame, sizeEffect } = reported;
  if (sizeEffect === undefined) return undefined;
  const label = commandLabel(text, command, source.frames[sourceFrame] as Frame, source.frames[sourceFrame - 1] as Frame);
  return text.compare.sizeEffects[sizeEffect.type](sizeEffect.nodes, label);
}
