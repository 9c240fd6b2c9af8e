/** Writes a run as a scenario file with one scene, whose name and note are the outcome. */
import { BOOKMARK_LENGTH, BOOKMARKS_KEPT, type LinkContent, NOTE_LENGTH, plainOf, printWithRecording } from '#scenario';
import type { OutcomeText } from '#view/step';

export type SlideText = Pick<OutcomeText, 'headline' | 'lines' | 'now'>;

/** The lines that do not fit into a note are left out, the least important first. */
export function slideSource(
  { scenario, step = 0, view, versus, versusStep, bookmarks = [] }: LinkContent,
  { headline, lines, now }: SlideText,
): Promise<string> {
  // A bar would end the scene's name.
  const whole = plainOf(headline.text, ' ')
    .replaceAll('|', '/')
    .replace(/[.。]$/, '');
  const name = whole.length <= BOOKMARK_LENGTH ? whole : `${plainOf(whole.slice(0, BOOKMARK_LENGTH - 1))}…`;
  const parts = lines
    .filter(({ key }) => key !== 'event')
    .map(({ label, text, priority }) => ({ text: `${label}: ${text.text}`, priority }));
  const start = name === whole ? [] : [headline.text];
  const kept = new Set<(typeof parts)[number]>();
  const noteOf = (): string => [...start, ...parts.filter((part) => kept.has(part)).map(({ text }) => text)].join(' ');
  for (const part of parts.toSorted((a, b) => a.priority - b.priority)) {
    kept.add(part);
    if (noteOf().length > NOTE_LENGTH) kept.delete(part);
  }
  // A scene belongs to the first run. At its next step, the second run has come at least as far as it is now.
  const frame = versusStep === undefined ? step : step + 1;
  const scene = { frame, name, note: plainOf(noteOf() || (now?.text ?? ''), ' '), ...(view && { view }) };
  const earlier = bookmarks.filter(({ frame }) => frame < step).slice(1 - BOOKMARKS_KEPT);
  return printWithRecording({ scenario: { ...scenario, name }, versus, bookmarks: [...earlier, scene] });
}
