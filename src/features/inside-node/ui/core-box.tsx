/** The lines in the core's box: its input, the path through Step, its state and its counters. */
import type { ReactNode } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { INSIDE_WORDS } from '../text/index.ts';
import { type Contents, clipped, type InsideScene, labelWidth, placeChips } from '../view/index.ts';
import parts from './parts.module.css';
import { Chips } from './ready-list.tsx';

export function CoreBox({ scene, contents }: { readonly scene: InsideScene; readonly contents: Contents }): ReactNode {
  const { inside: words } = useWords(INSIDE_WORDS);
  const { stations, heading, fontSize, roomy, isStacked } = scene.places;
  const { core } = stations;
  const margin = roomy ? 12 : 5;
  // A stacked layout has two columns of three lines.
  const perColumn = isStacked ? 3 : 6;
  const split = isStacked ? core.width * 0.45 : 0;
  const width = core.width - split - 2 * margin;
  const pitch = (core.height - heading - 5) / perColumn;
  const line = (i: number) =>
    `translate(${core.x + margin + (i < perColumn ? 0 : split)} ${core.y + heading + ((i % perColumn) + 0.5) * pitch})`;
  const inputs = placeChips(
    contents.inputs.map((label) => ({ label })),
    undefined,
    split || width,
    fontSize,
    roomy ? 16 : 8,
  );
  const indent = labelWidth(words.core.input, fontSize) + 8;
  const hasLabel = inputs.every((chip) => indent + chip.x + chip.width <= (split || width) - 4);
  return (
    <g className={parts.core} fontSize={fontSize} data-part="core">
      <g className={parts.input} transform={line(0)}>
        <title>{contents.inputs.join(', ')}</title>
        {hasLabel && inputs.length > 0 && <text dy="0.35em">{words.core.input}</text>}
        <Chips chips={inputs} x={hasLabel ? indent : 0} height={Math.min(24, pitch - 1)} />
      </g>
      {contents.stepLines.map((each, i) => (
        <text key={each} transform={line(i + 1)} dy="0.35em">
          {each}
        </text>
      ))}
      <text transform={line(3)} dy="0.35em" className={scene.isStateNew ? parts.changed : undefined}>
        {clipped(words.ready.hardState(scene.internals), width + 2 * margin, fontSize)}
      </text>
      {contents.counters.map(({ name, ticks, limit }, i) => (
        <g
          key={name}
          className={parts.counter}
          transform={line(i + 4)}
          data-expired={limit > 0 && ticks >= limit}
          strokeWidth={pitch > 22 ? 5 : 2}
        >
          <text className={parts.name} dy="0.25em">
            {name}
          </text>
          <text x={width} dy="0.25em" textAnchor="end">
            {limit === 0 ? '–' : roomy ? words.core.count(ticks, limit) : `${ticks}/${limit}`}
          </text>
          <path d={`M0 ${pitch > 22 ? 11 : 7}h${width}`} />
          {limit > 0 && <path className={parts.elapsed} d={`M0 ${pitch > 22 ? 11 : 7}h${width * Math.min(1, ticks / limit)}`} />}
        </g>
      ))}
    </g>
  );
}
