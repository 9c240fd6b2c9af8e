/** Fills a node's note with its items, the most important first. An item takes a line of its own if there is one, and else shares one. */
import { fitText, textWidth } from '../../drawing/text-width.ts';
import type { Area } from '../space.ts';
import { lineWidth, type TallyLine } from '../tally.ts';
import { APART } from './free-span.ts';
import type { LabelSizes } from './label-sizes.ts';
import { leftIn, type Slot, slotWidth } from './slot.ts';
import { wrapText } from './wrap-text.ts';

/**
 * `message` is the speech bubble of the amber arrow, and `trigger` any other cause. `fault` is a pause or a fault of the node, `news` is
 * what the step has changed, and `fact` is everything else.
 */
type NoteTone = 'message' | 'trigger' | 'fault' | 'news' | 'fact';

export type NoteItem =
  /** The wordings are ordered from long to short. */
  | { readonly type: 'words'; readonly tone: NoteTone; readonly wordings: readonly string[] }
  | { readonly type: 'tally'; readonly mark: string; readonly wordings: readonly TallyLine[] }
  /** The node draws these itself: the time left on its timer, and the end of its log. */
  | { readonly type: 'timer' | 'strip'; readonly width: number };

type Form =
  | { readonly type: 'words'; readonly tone: NoteTone; readonly lines: readonly string[] }
  | { readonly type: 'tally'; readonly mark: string; readonly rows: TallyLine; readonly scale: number }
  | { readonly type: 'timer' | 'strip' };

export type PlacedNoteItem = Area & Form;

type SizedForm = Form & { readonly width: number };

/** News that is cut to fewer letters, such as "was lea…", cannot be understood. */
const LEAST_NEWS_LETTERS = 12;

export function isAmber(tone: NoteTone): boolean {
  return tone === 'message' || tone === 'trigger';
}

/** The pixels that an item adds to the width of its words. */
function paddingOf(tone: NoteTone, { font }: LabelSizes): number {
  return isAmber(tone) ? font - 4 : 0;
}

function wordsForm(tone: NoteTone, lines: readonly string[], sizes: LabelSizes): SizedForm {
  return { type: 'words', tone, lines, width: Math.max(...lines.map((line) => textWidth(line, sizes.font))) + paddingOf(tone, sizes) };
}

function formsOf(item: NoteItem, sizes: LabelSizes): readonly SizedForm[] {
  if (item.type === 'words') return item.wordings.map((wording) => wordsForm(item.tone, [wording], sizes));
  if (item.type !== 'tally') return [item];
  const scale = sizes.font / 12;
  return item.wordings.map((rows) => ({ type: 'tally', mark: item.mark, rows, scale, width: scale * lineWidth(rows) }));
}

/** Returns the width of each of an item's wordings. */
export function widthsOf(item: NoteItem, sizes: LabelSizes): readonly number[] {
  return formsOf(item, sizes).map(({ width }) => width);
}

export function leastWidth(item: NoteItem, sizes: LabelSizes): number {
  return Math.min(...widthsOf(item, sizes));
}

function placeIn(slot: Slot, form: SizedForm): PlacedNoteItem {
  const { width } = form;
  return { ...form, x: leftIn(slot, width) + width / 2, y: (slot.top + slot.bottom) / 2, height: slot.bottom - slot.top };
}

function firstFitting(slots: readonly Slot[], forms: readonly SizedForm[]): PlacedNoteItem | undefined {
  for (const slot of slots) {
    const form = forms.find(({ width }) => width <= slot.right - slot.left);
    if (form !== undefined) return placeIn(slot, form);
  }
  return undefined;
}

/** Words that fit no line take both lines, or are cut. A mere fact is left out instead. */
function squeezed([first, second]: readonly Slot[], item: NoteItem, sizes: LabelSizes): PlacedNoteItem | undefined {
  if (first === undefined || item.type !== 'words') return undefined;
  const { tone } = item;
  const words = item.wordings.at(-1) ?? '';
  const roomIn = ({ left, right }: Slot): number => right - left - paddingOf(tone, sizes);
  const both = second && joined(first, second);
  const lines = both && wrapText(words, roomIn(both), sizes.font);
  if (both !== undefined && lines?.length === 2) return placeIn(both, wordsForm(tone, lines, sizes));
  if (tone === 'fact' || roomIn(first) < 3 * sizes.font) return undefined;
  const cut = fitText(words, roomIn(first), sizes.font);
  if (tone === 'news' && cut.length < LEAST_NEWS_LETTERS) return undefined;
  return placeIn(first, wordsForm(tone, [cut], sizes));
}

/** A tally that fits no line, such as a joint one, breaks after its first meter. Returns nothing unless both parts fit. */
function stacked(lines: readonly Slot[], item: NoteItem, sizes: LabelSizes): readonly PlacedNoteItem[] {
  if (item.type !== 'tally') return [];
  const fromTop = lines.toSorted((a, b) => a.top - b.top);
  for (const rows of item.wordings) {
    const end = rows.findIndex(({ dots, bar }) => dots.length > 0 || bar !== undefined) + 1;
    if (end === 0 || end === rows.length) continue;
    const forms = formsOf({ ...item, wordings: [rows.slice(0, end), rows.slice(end)] }, sizes);
    const placed = forms.flatMap((form, i) => firstFitting(fromTop.slice(i, i + 1), [form]) ?? []);
    if (placed.length === forms.length) return placed;
  }
  return [];
}

function joined(first: Slot, second: Slot): Slot {
  return {
    x: first.x,
    left: Math.max(first.left, second.left),
    right: Math.min(first.right, second.right),
    top: Math.min(first.top, second.top),
    bottom: Math.max(first.bottom, second.bottom),
  };
}

/** Returns the parts of a line on both sides of its items, the right one first. A label there stands next to those items. */
function restOf(line: Slot, items: readonly Area[]): readonly Slot[] {
  const left = Math.min(...items.map(({ x, width }) => x - width / 2)) - 2 * APART;
  const right = Math.max(...items.map(({ x, width }) => x + width / 2)) + 2 * APART;
  return [
    { ...line, left: right, x: right },
    { ...line, right: left, x: left },
  ];
}

export function isImportant(item: NoteItem): boolean {
  return item.type === 'tally' || (item.type === 'words' && item.tone !== 'fact');
}

/** Moves a line's only item to the end that is nearer to its node, so that the rest of the line is in one piece. */
function pushedAside(item: PlacedNoteItem, line: Slot): PlacedNoteItem {
  const isNearerToLeft = line.x - line.left < line.right - line.x;
  return { ...item, x: isNearerToLeft ? line.left + item.width / 2 : line.right - item.width / 2 };
}

/** Returns the items that have room. An item makes way along its line only if an important one would otherwise be left out. */
export function placeNote(lines: readonly Slot[], items: readonly NoteItem[], sizes: LabelSizes): readonly PlacedNoteItem[] {
  let placed: readonly PlacedNoteItem[] = [];
  const itemsOn = ({ top, bottom }: Slot): readonly PlacedNoteItem[] =>
    placed.filter(({ y, height }) => y - height / 2 < bottom - 1 && y + height / 2 > top + 1);
  for (const item of items) {
    const forms = formsOf(item, sizes);
    const empty = lines.filter((line) => itemsOn(line).length === 0);
    const shared = lines.filter((line) => !empty.includes(line)).flatMap((line) => restOf(line, itemsOn(line)));
    const slots = placed.length === 0 ? empty.slice(0, 1) : [...empty, ...shared];
    const whole = firstFitting(slots, forms) ?? squeezed(empty, item, sizes);
    const next = whole === undefined ? stacked(empty, item, sizes) : [whole];
    const [line] = lines;
    const [only] = placed;
    if (next.length > 0) placed = [...placed, ...next];
    else if (isImportant(item) && line !== undefined && only !== undefined && placed.length === 1) {
      const moved = pushedAside(only, line);
      const rest = restOf(line, [moved]).toSorted((a, b) => slotWidth(b) - slotWidth(a));
      const beside = firstFitting(rest, forms) ?? squeezed(rest.slice(0, 1), item, sizes);
      if (beside !== undefined) placed = [moved, beside];
    }
  }
  return placed;
}
