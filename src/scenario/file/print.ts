/** Any scenario as a file: every act after its frame, so that reading the file and playing it gives the very same frames. */

import { type Frame, type FrameNumber, regionFrame } from '#sim';
import type { Bookmark } from '../bookmark.ts';
import { messageNameOf } from '../condition/message-names.ts';
import { printLogs } from '../given/rows.ts';
import { deflate } from '../pack/deflate.ts';
import { formatPoint } from '../point-text.ts';
import type { Act, Scenario } from '../scenario.ts';
import { toCompact } from '../schema.ts';
import { formatView, type StageView } from '../stage-view.ts';
import { writeOptions } from './cluster.ts';
import { writeTime } from './line.ts';
import type { Beat } from './run.ts';
import { writeCommand } from './write.ts';

export interface Printed {
  readonly scenario: Scenario;
  /** The frame to open at. */
  readonly show?: FrameNumber | undefined;
  /** The user's choice. It is printed only if no scene names a view. */
  readonly view?: StageView | undefined;
  readonly versus?: string | undefined;
  /** Become beats. */
  readonly bookmarks?: readonly Bookmark[];
  /** The run's frames. With them, a comment names each message that a command gives by number. */
  readonly frameAt?: (number: FrameNumber) => Frame | undefined;
}

export function printScenarioFile({ scenario, show, view, versus, bookmarks = [], frameAt }: Printed): string {
  const { name, seed, cluster, acts } = scenario;
  const options = writeOptions(cluster, acts.length > 0);
  const beats = beatsOf(bookmarks);
  const steps = [
    ...acts.map((act) => ({ frame: act.after, order: 1, text: actLine(act) + messageComment(act, frameAt?.(act.after)) })),
    ...beats.map((beat) => ({ frame: beat.frame, order: 0, text: sceneLines(beat).join('\n  ') })),
  ].sort((a, b) => a.frame - b.frame || a.order - b.order);
  return [
    `scenario: ${freeText(name)}`,
    `seed: ${seed}`,
    ...(show === undefined ? [] : [`show: ${show}`]),
    ...(view === undefined || beats.some((beat) => beat.view) ? [] : [`view: ${viewWords(view)}`]),
    ...(versus === undefined ? [] : [`versus: ${versus}`]),
    ...(options.length === 0 ? [] : ['cluster:', ...options.map((line) => `  ${line}`)]),
    ...(cluster.given === undefined ? [] : ['logs:', ...printLogs(cluster.given).map((line) => `  ${line}`)]),
    ...(steps.length === 0 ? [] : ['steps:', ...steps.map(({ text }) => `  ${text}`)]),
    '',
  ].join('\n');
}

/** As `printScenarioFile`, but also for a run that has a recording. */
export async function printWithRecording(run: Printed): Promise<string> {
  const { scenario } = run;
  const { code, electionTimer: _, algorithm, snapshots, ...options } = scenario.cluster;
  if (code === undefined) return printScenarioFile(run);
  const cluster = algorithm === 'paper' ? { ...options, algorithm, ...(snapshots && { snapshots }) } : options;
  const payload = await deflate(JSON.stringify(toCompact(scenario)));
  return `${printScenarioFile({ ...run, scenario: { ...scenario, cluster } })}recording: "v1/${payload}"\n`;
}

export function beatsOf(bookmarks: readonly Bookmark[]): readonly Beat[] {
  return bookmarks.map(({ frame, name, note = '', ...shown }) => ({ frame, name: name === '' ? `${frame}` : name, note, ...shown }));
}

/** Lines that may stand at the end of any file with steps. */
export function stepLines(beats: readonly Beat[]): string {
  return beats
    .flatMap(sceneLines)
    .map((line) => `  ${line}\n`)
    .join('');
}

export function actLine({ after, command, at }: Act): string {
  return `step ${after}${at === undefined ? '' : ` at ${writeTime(at)}`}: ${writeCommand(command)}`;
}

function messageComment({ command }: Act, before: Frame | undefined): string {
  if (before === undefined || !('message' in command)) return '';
  const message = regionFrame(before, command.region ?? 1).flights.find(({ id }) => id === command.message)?.message;
  return message === undefined ? '' : `  # ${messageNameOf(message.type)} ${message.from} -> ${message.to}`;
}

/** Commands are printed with their own region, so the scene's region is reset after it. */
function sceneLines(beat: Beat): readonly string[] {
  const { view, region, points = [] } = beat;
  const lines = [beatLine(beat), ...points.map((point) => `point ${formatPoint(point)}`)];
  const viewLines = view === undefined ? [] : [`view ${viewWords(view)}`];
  return [...viewLines, ...(region === undefined ? lines : [`region ${region}`, ...lines, 'region 1'])];
}

export const viewWords = (view: StageView): string => formatView(view).replace(':', ' ');

function beatLine({ frame, name, note }: Beat): string {
  return `step ${frame}: beat ${JSON.stringify(name)}${note === '' ? '' : `: ${freeText(note)}`}`;
}

/** To the end of the line; in quotes when it would be read as something else otherwise. */
export function freeText(text: string): string {
  return text === '' || text !== text.trim() || /["#]/.test(text) ? JSON.stringify(text) : text;
}
