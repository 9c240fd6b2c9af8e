/** Writes a run with its scenes as a scenario file, within the limits of a lesson. */
import { BOOKMARK_LENGTH, BOOKMARKS_KEPT, type Bookmark, type LinkContent, NOTE_LENGTH, plainOf, printWithRecording } from '#scenario';
import type { SceneRow } from '#view/step';
import type { Catalogue } from '#view/text';

export interface SlideText {
  readonly name: string;
  readonly note: string;
}

function shortened(text: string, length: number): string {
  return text.length <= length ? text : `${plainOf(text.slice(0, length - 1))}…`;
}

/** A name that is too long stands whole at the start of the note. */
function withinLimits({ name, note }: SlideText): SlideText {
  // A bar would end the scene's name.
  const whole = plainOf(name, ' ')
    .replaceAll('|', '/')
    .replace(/[.。]$/, '');
  const fullNote = whole.length > BOOKMARK_LENGTH ? `${name} ${note}` : note;
  return { name: shortened(whole, BOOKMARK_LENGTH), note: shortened(plainOf(fullNote, ' ').trim(), NOTE_LENGTH) };
}

/** Returns the scene of a lesson for a row of the list. A row that has not settled stands at the step `head`. */
export function lessonScene({ step, commands, result, points }: SceneRow, head: number, text: Catalogue): Bookmark {
  const parts = result === undefined ? [] : [text.scenes.after(commands), result.reason, result.furtherNews];
  const note = text.screen.sentences(parts.filter((part) => part !== undefined));
  return { frame: step ?? head, ...withinLimits({ name: result?.headline ?? commands, note }), ...(points.length > 0 && { points }) };
}

/** A run with too many scenes ends at the last one that fits. */
export function lessonSource({ scenario }: LinkContent, title: string, scenes: readonly Bookmark[]): Promise<string> {
  const bookmarks = scenes.slice(0, BOOKMARKS_KEPT);
  const end = scenes.length > BOOKMARKS_KEPT ? (bookmarks.at(-1)?.frame ?? 0) : Number.POSITIVE_INFINITY;
  const acts = scenario.acts.filter(({ after }) => after < end);
  return printWithRecording({ scenario: { ...scenario, name: shortened(title, BOOKMARK_LENGTH), acts }, bookmarks });
}

/** Adds one scene at the step that is shown. */
export function slideSource(
  { scenario, step = 0, view, versus, versusStep, bookmarks = [] }: LinkContent,
  text: SlideText,
): Promise<string> {
  // A scene belongs to the first run. At its next step, the second run has come at least as far as it is now.
  const frame = versusStep === undefined ? step : step + 1;
  const scene = { frame, ...withinLimits(text), ...(view && { view }) };
  const earlier = bookmarks.filter(({ frame }) => frame < step).slice(1 - BOOKMARKS_KEPT);
  return printWithRecording({ scenario: { ...scenario, name: scene.name }, versus, bookmarks: [...earlier, scene] });
}
