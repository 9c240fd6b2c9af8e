/** The diagram for a file: its picture, and the text of a Mermaid sequence diagram. */

import type { Message } from '#raft';
import type { Frame, FrameNumber } from '#sim';
import type { Drawing } from '../drawing/drawing.ts';
import { layer } from '../drawing/drawing.ts';
import type { Shape } from '../drawing/shapes.ts';
import { word } from '../drawing/shapes.ts';
import { messageShape, namedType } from '../frame/looks.ts';
import { messageLabel } from '../frame/message-label.ts';
import { cellText } from '../log/cell-text.ts';
import { eventSentences } from '../step/step-text.ts';
import type { Catalogue } from '../text/catalogue.ts';
import type { SpaceTimePlan, SpaceTimeScene } from './scene.ts';
import { labelShapes, laneCentre } from './scene.ts';
import type { DotKind, SpaceTimeIndex } from './stories.ts';
import { laneOf, storiesBetween } from './stories.ts';

/** Pixels for the names of the lanes. */
const HEAD = 30;

/** The scene between two positions of its axis, with the lanes' names. */
export function spaceTimeDrawing(plan: SpaceTimePlan, scene: SpaceTimeScene, title: string, from: number, to: number): Drawing {
  const { down, across } = plan;
  const [width, height] = down ? [across, to - from + HEAD] : [to - from + HEAD, across];
  const window = down ? { x: 0, y: HEAD, width, height: height - HEAD } : { x: HEAD, y: 0, width: width - HEAD, height };
  const items = [scene.ground, ...scene.arrows.map((each) => each.shapes), scene.notes];
  const shapes = [...items.flat(), ...scene.dots.flatMap((dot) => dot.shapes), ...scene.labels.flatMap(labelShapes)];
  const [x, y] = down ? [0, HEAD - from] : [HEAD - from, 0];
  return { title, width, height, layers: [layer(shapes, x, y, window), layer(headShapes(plan))] };
}

function headShapes(plan: SpaceTimePlan): readonly Shape[] {
  const names = [...plan.choice.nodes.map((id) => `${id}`), ...(plan.choice.folded.length > 0 ? [`+${plan.choice.folded.length}`] : [])];
  return names.map((name, lane) => {
    const across = laneCentre(plan, lane);
    const [x, y] = plan.down ? [across, HEAD - 10] : [HEAD / 2, across + 4];
    return word(x, y, name, 'ink', { bold: true });
  });
}

/** Events that a sequence diagram tells in a note; the rest are told by the messages. */
const NOTED: ReadonlySet<DotKind> = new Set<DotKind>([
  'election',
  'leader',
  'commit',
  'crash',
  'restart',
  'client',
  'violation',
  'freeze',
  'resume',
]);

/** Frames from..to as a Mermaid sequence diagram: a message stands where it arrives; what was lost, where it was sent. */
export function mermaidText(
  index: SpaceTimeIndex,
  frameAt: (number: FrameNumber) => Frame,
  range: { readonly from: FrameNumber; readonly to: FrameNumber; readonly heartbeats: boolean },
  text: Catalogue,
): string {
  const words = text.spaceTime;
  const lines = ['sequenceDiagram'];
  for (const { id } of frameAt(range.to).nodes) lines.push(`  participant N${id} as ${words.participant(id)}`);
  const lost = new Map<FrameNumber, string[]>();
  for (const { flight, end } of storiesBetween(index, range.from, range.to)) {
    if (end !== 'lost' || (!range.heartbeats && flight.message.type.startsWith('MsgHeartbeat'))) continue;
    const { from, to } = flight.message;
    lost.set(flight.sentIn, [...(lost.get(flight.sentIn) ?? []), `  N${from}-xN${to}: ${label(described(flight.message, text))}`]);
  }
  for (let number = Math.max(1, range.from); number <= range.to; number++) {
    const frame = frameAt(number);
    lines.push(...arrival(frame, range.heartbeats, text), ...(lost.get(number) ?? []));
    const kind = index.dots[number];
    const lane = laneOf(frame);
    if (kind === undefined || !(NOTED.has(kind) || (kind === 'act' && lane === 0))) continue;
    const { headline: what } = eventSentences(frame, frameAt(number - 1), text);
    const over = lane === 0 ? `N1,N${frame.nodes.length}` : `N${lane}`;
    lines.push(`  Note over ${over}: ${label(words.mermaidNote(number, what))}`);
  }
  return `${lines.join('\n')}\n`;
}

function arrival({ event }: Frame, heartbeats: boolean, text: Catalogue): readonly string[] {
  if (event.type !== 'deliver') return [];
  const { message } = event.flight;
  if (!heartbeats && message.type.startsWith('MsgHeartbeat')) return [];
  const line = messageShape(message.type) === 'reply' ? '-->>' : '->>';
  return [`  N${message.from}${line}N${message.to}: ${label(described(message, text))}`];
}

/** A text diagram has no colours and no tooltips, so a reply also has its name, and each message its term and entries. */
function described(message: Message, text: Catalogue): string {
  const words = new Set([text.messageName(namedType(message)), messageLabel(message, text)]);
  const term = message.term > 0 ? [text.screen.term(message.term)] : [];
  const entries = message.entries.slice(0, MAX_ENTRIES).map((entry) => cellText(text, entry));
  return [...words, ...term, ...entries, ...(message.entries.length > MAX_ENTRIES ? ['…'] : [])].join(', ');
}

const MAX_ENTRIES = 3;

/** Signs that end a line or a label there, or begin a directive or a comment (`%%`). */
function label(text: string): string {
  return text.replaceAll(/[;#\n]/g, ' ').replaceAll(/%(?=%)/g, '% ');
}
