/** The tallies and the client's requests under the Logs view, whose inset ring is too small for their words. */

import type { ReactNode } from 'react';
import { CLIENT, TALLY, tallyRow, tallyRows } from '#view/stage';
import { type MarkOf, marksOf } from '#view/step';
import type { FirstPageCatalogue } from '#view/text';
import { useBox } from '../controls/use-box.ts';
import { useFirstPageText } from '../session-context.tsx';
import { ClientFigure } from '../stage/flight/client-layer.tsx';
import { clientSize, useClient } from '../stage/labels/use-client.ts';
import { Tally } from '../stage/node/node-words.tsx';
import { useMarks } from '../state/step.ts';
import styles from './log-panel.module.css';

/** Pixels before scaling: the height of the footer, and the gap between its items. */
const HEIGHT = 36;
const GAP = 14;
/** Pixels from the middle to each of two lines. */
const STACKED = 10;

interface Item {
  readonly width: number;
  readonly content: ReactNode;
}

export function LogFooter(): ReactNode {
  const text = useFirstPageText();
  const [box, size] = useBox();
  const tallies = marksOf(useMarks(), 'tally');
  const tags = useClient()?.wordings[0] ?? [];
  const scale = size.height / HEIGHT || 1;
  const room = size.width / scale;
  const clients = tags.toReversed().map(
    (tag): Item => ({
      width: clientSize([tag]).width,
      content: (
        <g transform={`translate(0 ${(HEIGHT - CLIENT.tag) / 2})`}>
          <ClientFigure tags={[tag]} />
        </g>
      ),
    }),
  );
  const rowOf = (length: 'wide' | 'brief', most: number, requests: readonly Item[]): readonly Item[] => [
    ...tallies.slice(0, most).map((mark) => tallyItem(mark, length, text)),
    ...requests,
  ];
  const latest = clients.slice(0, 1);
  const shortest = rowOf('brief', 1, latest);
  const rows = [rowOf('wide', Infinity, clients), rowOf('brief', Infinity, clients), rowOf('brief', Infinity, latest), shortest];
  const items = rows.find((each) => widthOf(each) <= room) ?? shortest.slice(0, 1).filter(({ width }) => width <= room);
  // Where the request has no room beside a tally of one row, it stands below it.
  const below = items.length === 1 && tallies[0]?.majority.halves.length === 1 ? latest.find(({ width }) => width <= room) : undefined;
  const width = Math.max(1, widthOf(items), below?.width ?? 0);
  return (
    <div ref={box} className={styles.footer}>
      <svg width={width * scale} height={HEIGHT * scale} viewBox={`0 0 ${width} ${HEIGHT}`} overflow="visible" aria-hidden="true">
        {items.map(({ content }, position) => {
          const left = widthOf(items.slice(0, position)) + GAP;
          return (
            <g key={left} transform={`translate(${left} ${below ? -STACKED : 0})`}>
              {content}
            </g>
          );
        })}
        {below && <g transform={`translate(0 ${STACKED})`}>{below.content}</g>}
      </svg>
    </div>
  );
}

function widthOf(items: readonly Item[]): number {
  return items.reduce((sum, { width }) => sum + width + GAP, -GAP);
}

function tallyItem({ node, majority, describe }: MarkOf<'tally'>, length: 'wide' | 'brief', text: FirstPageCatalogue): Item {
  const name = tallyRow(text.screen.node(node));
  const rows = tallyRows(majority, length, text);
  return {
    width: name.width + Math.max(...rows.map(({ width }) => width)),
    content: (
      <g transform={`translate(0 ${HEIGHT / 2})`} data-tip={describe(text)}>
        <Tally row={name} counts={majority.of} />
        {rows.map((row, position) => (
          <g key={row.text} transform={`translate(${name.width} ${(position - (rows.length - 1) / 2) * TALLY.pitch})`}>
            <Tally row={row} counts={majority.of} />
          </g>
        ))}
      </g>
    ),
  };
}
