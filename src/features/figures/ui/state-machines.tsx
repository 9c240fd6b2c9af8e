/** Figure 1: a client, and each node's log and state machine. It shows no roles or terms, so that a lecture can begin with it. */
import type { ReactNode } from 'react';
import { type ClientCall, entryAt, lastIndexOf, type NodeView } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { Shapes } from '#ui/kit/shapes.ts';
import { useFrame, useSession } from '#ui/session-context.tsx';
import { cellShapes, cellText, commandText, type EntryCell } from '#view/log';
import type { Catalogue } from '#view/text';
import { FIGURE_WORDS } from '../text/index.ts';
import { Arrow, Canvas, type Format, Label, type Point, WIDTH } from './drawing.tsx';
import styles from './figures.module.css';

/** The x of each column, the width and number of the log's cells, and the letters that fit into a cell. */
const LAYOUTS = {
  wide: { client: 104, node: 160, consensus: 232, log: 304, cell: 62, cells: 4, letters: 6, state: 602 },
  narrow: { client: 60, node: 80, consensus: 114, log: 148, cell: 40, cells: 3, letters: 4, state: 290 },
} as const;

const CELL_HEIGHT = 36;
/** Enlarges a cell's 12-pixel text to the size of the figure's other labels. */
const CELL_SCALE = 14 / 12;

const ROW_HEIGHT = 74;
const rowY = (node: number): number => 64 + (node - 1) * ROW_HEIGHT;

/** Returns the last indexes of the longest log. */
function shownIndexes(nodes: readonly NodeView[], count: number): readonly number[] {
  const last = Math.max(count, ...nodes.map(({ log }) => lastIndexOf(log)));
  return Array.from({ length: count }, (_, column) => last - count + 1 + column);
}

function valuesOf(text: Catalogue, { pairs }: NodeView, letters: number): readonly string[] {
  const values = [...pairs].map(([key, value]) => commandText(text, { type: 'put', key, value }, letters));
  return values.length > 2 ? [...values.slice(0, 1), `+${values.length - 1}`] : values;
}

export function StateMachinesFigure(): ReactNode {
  const text = useWords(FIGURE_WORDS);
  const words = text.figures.machines;
  const { nodes, calls, flights } = useFrame();
  const sentences = nodes.map((node) => {
    const commands = shownIndexes(nodes, LAYOUTS.wide.cells)
      .flatMap((index) => entryAt(node.log, index) ?? [])
      .map((entry) => cellText(text, entry));
    const state = node.health === 'up' ? valuesOf(text, node, 12).join(', ') : text.screen.role.down;
    return words.describe(node.id, commands.join(', ') || words.empty, state || words.empty);
  });
  const copies = flights.filter(
    ({ status, message }) => status !== 'lost' && message.entries.length > 0 && nodes[message.to - 1]?.health === 'up',
  );
  const legendY = rowY(nodes.length) + 50;
  return (
    <Canvas description={text.screen.sentences(sentences)} height={() => legendY + 14}>
      {(format) => {
        const { node, consensus, log, cell, cells, state } = LAYOUTS[format];
        const kind = format === 'wide' ? 'heading' : 'strong';
        return (
          <>
            <Label at={[consensus, 16]} kind={kind}>
              {words.consensus}
            </Label>
            <Label at={[log + (cell * cells) / 2, 16]} kind={kind}>
              {words.log}
            </Label>
            <Label at={[Math.min(state + 62, WIDTH[format] - 52), 16]} kind={kind}>
              {words.stateMachine}
            </Label>
            {nodes.map((each) => (
              <Server key={each.id} node={each} format={format} />
            ))}
            {nodes.slice(1).map(({ id }) => (
              <path key={id} className={styles.boundary} d={`M${consensus} ${rowY(id - 1) + 18}V${rowY(id) - 18}`} />
            ))}
            {copies.map(({ id, message: { from, to } }) => {
              const [edge, bus] = [consensus - moduleRadius(format) - 3, node + 6];
              return (
                <Arrow
                  key={id}
                  isMarked
                  points={[
                    [edge, rowY(from) + 8],
                    [bus, rowY(from) + 8],
                    [bus, rowY(to)],
                    [edge, rowY(to)],
                  ]}
                />
              );
            })}
            <Client call={calls.at(-1)} format={format} />
            {(['applied', 'stored'] as const).map((name, i) => (
              <g key={name} transform={`translate(${log - 10 + i * 90} ${legendY})`}>
                <Cell at={[0, -7]} width={14} height={14} term={1} label="" state={name === 'applied' ? 'committed' : 'stored'} />
                <Label at={[19, 0]} anchor="start" kind="muted">
                  {words[name]}
                </Label>
              </g>
            ))}
          </>
        );
      }}
    </Canvas>
  );
}

interface CellProps extends EntryCell {
  /** The top left corner. */
  readonly at: Point;
  readonly width: number;
  readonly height: number;
}

/** The cell that the other views draw for an entry, without the number of its term. */
function Cell({ at, width, height, ...cell }: CellProps): ReactNode {
  const box = { x: 0, y: 0, width: width / CELL_SCALE, height: height / CELL_SCALE };
  return (
    <g transform={`translate(${at}) scale(${CELL_SCALE})`}>
      <Shapes shapes={cellShapes(cell, box, { omitsTerm: true })} />
    </g>
  );
}

function moduleRadius(format: Format): number {
  return format === 'wide' ? 38 : 14;
}

function Server({ node, format }: { readonly node: NodeView; readonly format: Format }): ReactNode {
  const text = useWords(FIGURE_WORDS);
  const { number, nodes } = useFrame();
  const before = useSession().frame(Math.max(0, number - 1)).nodes[node.id - 1] ?? node;
  const { node: left, consensus, log, cell, cells, letters, state } = LAYOUTS[format];
  const isDown = node.health !== 'up';
  const hasApplied = node.applied > before.applied;
  const radius = moduleRadius(format);
  const stateWidth = WIDTH[format] - 10 - state;
  return (
    <g transform={`translate(0 ${rowY(node.id)})`} data-figure-node={node.id}>
      <rect className={styles.box} data-sunk data-down={isDown} x={left} y={-33} width={WIDTH[format] - 3 - left} height={66} rx={10} />
      <rect className={styles.box} data-down={isDown} x={consensus - radius} y={-18} width={2 * radius} height={36} rx={14} />
      <Label at={[consensus, 0]} kind="strong">
        {format === 'wide' ? text.screen.node(node.id) : `${node.id}`}
      </Label>
      <Arrow
        points={[
          [consensus + radius + 4, 0],
          [log - 4, 0],
        ]}
        isMarked={lastIndexOf(node.log) > lastIndexOf(before.log)}
      />
      {shownIndexes(nodes, cells).map((index, column) => {
        const entry = entryAt(node.log, index);
        const isApplied = !isDown && index <= node.applied;
        return (
          <g key={index} transform={`translate(${log + column * cell} 0)`}>
            <Label at={[cell / 2, -23]} kind="muted">{`${index}`}</Label>
            {entry === undefined ? (
              <rect className={styles.box} data-down x={1} y={-13} width={cell - 2} height={CELL_HEIGHT} rx={4} />
            ) : (
              <Cell
                at={[1, -13]}
                width={cell - 2}
                height={CELL_HEIGHT}
                term={entry.term}
                label={cellText(text, entry, letters)}
                state={isApplied ? 'committed' : 'stored'}
              />
            )}
          </g>
        );
      })}
      <Arrow
        points={[
          [log + cell * cells + 4, 0],
          [state - 5, 0],
        ]}
        isMarked={hasApplied}
      />
      <rect className={styles.box} data-marked={hasApplied} data-down={isDown} x={state} y={-24} width={stateWidth} height={48} rx={6} />
      <Label at={[state + stateWidth / 2, 0]} kind={isDown || node.pairs.size === 0 ? 'muted' : 'value'}>
        {isDown ? text.screen.role.down : valuesOf(text, node, Math.floor(stateWidth / 10)).join('\n') || text.figures.machines.empty}
      </Label>
    </g>
  );
}

/** The client stands beside the node that it asked last. */
function Client({ call, format }: { readonly call: ClientCall | undefined; readonly format: Format }): ReactNode {
  const text = useWords(FIGURE_WORDS);
  const { request: words } = text.marks;
  const { client, node, letters } = LAYOUTS[format];
  const middle = client / 2 + 1;
  const result = call?.result;
  const success = result?.ok && call?.op.type === 'get' ? (result.value?.slice(0, 2 * letters) ?? words.notFound) : words.ok;
  const outcome = call?.status === 'pending' ? words.waits : result === undefined ? words.unknown : result.ok ? success : words.failed;
  return (
    <g transform={`translate(0 ${rowY(call?.node ?? 1)})`}>
      <rect className={styles.box} x={2} y={-33} width={client - 2} height={66} rx={10} />
      <Label at={[middle, -19]} kind="heading">
        {text.figures.machines.client}
      </Label>
      {call !== undefined && (
        <>
          <Label at={[middle, 1]} kind="value">
            {commandText(text, call.op, letters + 1)}
          </Label>
          <Label at={[middle, 20]}>{outcome}</Label>
          <Arrow
            points={[
              [client + 3, -8],
              [node - 3, -8],
            ]}
            isMarked={call.status === 'pending'}
          />
          {result !== undefined && (
            <Arrow
              points={[
                [node - 3, 18],
                [client + 4, 18],
              ]}
              isMarked
            />
          )}
        </>
      )}
    </g>
  );
}
