/** Says what the user's commands will do, before they have been given. */
import type { FrameNumber } from '#sim';
import type { NarratedRun } from '../../step/run.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import { type CommandScene, commandScenesOf } from '../range/command-scenes.ts';
import { commandSentences } from './situation.ts';

/** A headline has room for two sentences of this many letters together. */
const LONGEST_ANNOUNCEMENT = 80;

/** Returns a headline such as "Next: The leader, node 1, crashes." */
export function announcementOf(run: NarratedRun, { commands }: Pick<CommandScene, 'commands'>, text: Catalogue): string {
  const [two, one] = [2, 1].map((most) => text.screen.sentences(commandSentences(run, commands, text, most))) as [string, string];
  return text.story.state.nextScene(two.length <= LONGEST_ANNOUNCEMENT ? two : one);
}

/** Returns the scene of the user's first command, if that is the next scene after the step. */
export function comingFirstScene(run: NarratedRun, step: FrameNumber): CommandScene | undefined {
  const first = commandScenesOf(run)?.all()[0];
  if (first === undefined || first.start <= step) return undefined;
  return run.scenes?.some(({ frame }) => frame > step && frame < first.start) ? undefined : first;
}

/** Returns the headline of the step just before the user's first command; undefined for any other step. */
export function announcementAt(run: NarratedRun, step: FrameNumber): ((text: Catalogue) => string) | undefined {
  const first = comingFirstScene(run, step);
  return first?.start === step + 1 ? (text) => announcementOf(run, first, text) : undefined;
}
