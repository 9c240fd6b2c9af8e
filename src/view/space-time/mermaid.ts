/** A diagram as the text of a Mermaid sequence diagram. Its arrows are level, so each stands where its message ends. */

import type { FrameNumber } from '#sim';
import { messageShape } from '../frame/looks.ts';
import { entryLabel } from '../log/contents.ts';
import { historyAt, type NarratedRun } from '../step/run.ts';
import type { Catalogue } from '../text/catalogue.ts';
import { EXPORT_WORDS } from '../text/index.ts';
import { eventClauses, laneName, messageName, stateText } from './describe.ts';
import { diagramOf } from './model/build.ts';
import type { Arrow, Diagram, DiagramEvent, Item } from './model/diagram.ts';

const MAX_ENTRIES = 3;
const UNLIMITED = Number.POSITIVE_INFINITY;
/** Mermaid's default `maxTextSize`. It refuses to draw a longer text. */
const MERMAID_LIMIT = 50_000;

export function mermaidText(run: NarratedRun, from: FrameNumber, to: FrameNumber, text: Catalogue): string {
  const diagram = diagramOf(run, from, to, text, { limit: UNLIMITED, maxLanes: UNLIMITED, hasWholeText: true });
  const { lanes, items, arrows } = diagram;
  const history = historyAt(run, to);
  const linesOf = (arrow: Arrow, head: string, fate: readonly string[]): readonly string[] =>
    arrow.flights.map(({ message }) => {
      const entries =
        message.type === 'MsgApp' ? message.entries.slice(0, MAX_ENTRIES).map((entry) => entryLabel(text, entry, history, UNLIMITED)) : [];
      const term = message.term > 0 ? [text.screen.term(message.term)] : [];
      const words = [messageName(arrow, text), ...term, ...entries, ...(message.entries.length > MAX_ENTRIES ? ['…'] : []), ...fate];
      const line = messageShape(message.type) === 'reply' ? '--' : '-';
      return `N${message.from}${line}${head}N${message.to}: ${escaped(text.spaceTime.band.list(words.filter((word) => word !== '')))}`;
    });
  const ending = new Map(arrows.map((arrow) => [arrow.to, arrow]));
  const body = items.flatMap((item) => {
    const arrow = item.type === 'event' || item.type === 'loss' ? ending.get(item) : undefined;
    return [...(arrow === undefined ? [] : linesOf(arrow, item.type === 'loss' ? 'x' : '>>', [])), ...notesOf(diagram, item, text)];
  });
  const open = arrows.flatMap((arrow) => (typeof arrow.to === 'string' ? linesOf(arrow, ')', [text.spaceTime.says.fate[arrow.to]]) : []));
  const hasClient = items.some((item) => item.type === 'event' && item.call !== undefined);
  const lines = [
    ...(hasClient ? [`participant C as ${escaped(text.screen.client.title)}`] : []),
    ...lanes.own.map((node, lane) => `participant N${node} as ${escaped(laneName(diagram, lane, text))}`),
    ...diagram.states.flatMap((state, position) => (state.role === 'follower' ? [] : note(`N${position + 1}`, stateText(state, text)))),
    ...body,
    ...open,
  ];
  return `sequenceDiagram\n${lines.map((line) => `  ${line}\n`).join('')}`;
}

/** Returns a warning if the result of `mermaidText` is too long for Mermaid. */
export function mermaidWarning({ length }: string, text: Catalogue): string | undefined {
  return length > MERMAID_LIMIT ? EXPORT_WORDS[text.language].exports.text.mermaidTooLong(length, MERMAID_LIMIT) : undefined;
}

function notesOf({ lanes }: Diagram, item: Item, text: Catalogue): readonly string[] {
  if (item.type === 'loss') return [];
  if (item.type === 'event') return eventLines(item, text);
  return [note(`N1,N${lanes.own.length}`, item.type === 'scene' ? item.name : (item.wordings[0] ?? ''))];
}

function eventLines(event: DiagramEvent, text: Catalogue): readonly string[] {
  const { node, call, step } = event;
  const clauses = eventClauses(event, text).map(escaped);
  const own = clauses.length === 0 ? [] : [`Note over N${node}: ${step}: ${clauses.join('<br/>')}`];
  if (call === undefined) return own;
  const words = call.lines.join(' ');
  if (call.type === 'request') return [`C->>N${node}: ${escaped(words)}`, ...own];
  return [...own, call.type === 'response' ? `N${node}-->>C: ${escaped(words)}` : note('C', words)];
}

function note(over: string, words: string): string {
  return `Note over ${over}: ${escaped(words)}`;
}

/** Users' text stays text: every sign that Mermaid could read as markup, a directive, a formula or the end of a line becomes an entity code. */
function escaped(words: string): string {
  const oneLine = words.replace(/[\p{Cc}\u2028\u2029]/gu, ' ');
  return oneLine.replace(/[#;%<>&"'`$*_\\{}[\]~@]|(?<=wrap):/gi, (sign) => `#${sign.charCodeAt(0)};`);
}
