/** The picture on a chapter's card: the nodes and logs at one scene of its run, without words. */
import { type ReactNode, useRef } from 'react';
import { entryAt, type Frame, lastIdOf } from '#sim';
import { roleOf } from '#view/frame';
import { NodeShape } from '../../../stage/ring/node/node-shape.tsx';
import { termStyle } from '../../../stage/ring/node/term-style.ts';
import type { Chapter } from '../../content/chapters/chapters.ts';
import { sceneFrame, usePlayedRun } from '../../slides/pictures/played-run.ts';
import { useHasBeenNear } from '../../slides/pictures/visibility.ts';
import styles from './figure.module.css';

const [WIDTH, HEIGHT] = [84, 64];

export function Miniature({ picture }: Pick<Chapter, 'picture'>): ReactNode {
  const element = useRef<HTMLSpanElement>(null);
  const isNear = useHasBeenNear(element);
  return (
    <span ref={element} className={styles.miniature} data-part="miniature">
      {isNear && <Scene picture={picture} />}
    </span>
  );
}

function Scene({ picture }: Pick<Chapter, 'picture'>): ReactNode {
  const run = usePlayedRun(picture.run);
  if (typeof run !== 'object') return null;
  const { nodes } = sceneFrame(run, picture.scene);
  const columns = Math.max(...nodes.map(({ log }) => lastIdOf(log).index));
  return (
    <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true">
      {columns === 0 ? <Ring nodes={nodes} /> : <Rows nodes={nodes} columns={columns} />}
    </svg>
  );
}

function Ring({ nodes }: Pick<Frame, 'nodes'>): ReactNode {
  return nodes.map((node, at) => {
    const angle = (2 * Math.PI * at) / nodes.length;
    return (
      <g key={node.id} transform={`translate(${WIDTH / 2 + 24 * Math.sin(angle)} ${HEIGHT / 2 + 2 - 24 * Math.cos(angle)})`}>
        <NodeShape role={roleOf(node)} radius={8} term={node.term} />
      </g>
    );
  });
}

function Rows({ nodes, columns }: Pick<Frame, 'nodes'> & { readonly columns: number }): ReactNode {
  const row = Math.min(18, HEIGHT / nodes.length);
  const column = Math.min(22, (WIDTH - row - 3) / columns);
  return nodes.map((node, at) => {
    const { snapshot } = node.log;
    // A snapshot is one long cell.
    const cells = Array.from({ length: columns }, (_, before) => ({
      from: before,
      to: before + 1,
      term: entryAt(node.log, before + 1)?.term,
    }));
    return (
      <g key={node.id} transform={`translate(${row / 2} ${HEIGHT / 2 + (at - (nodes.length - 1) / 2) * row})`}>
        <NodeShape role={roleOf(node)} radius={0.36 * row} term={node.term} />
        {[{ from: 0, to: snapshot.index, term: snapshot.term }, ...cells].map(
          ({ from, to, term }) =>
            term !== undefined &&
            to > from && (
              <rect
                key={`${from} ${to}`}
                style={termStyle(term)}
                x={row / 2 + 3 + from * column}
                y={1 - row / 2}
                width={(to - from) * column - 1}
                height={row - 2}
                rx={2}
                fill="var(--term)"
                fillOpacity={to <= node.commit ? 1 : 0.45}
              />
            ),
        )}
      </g>
    );
  });
}
