/** Draws the token of a message around the origin. The legend draws the same. */
import { memo, type ReactNode } from 'react';
import type { Token } from '#view/stage';
import { Shapes } from '../../../pictures/shapes.tsx';
import { rectPath } from '../overlay/paint.ts';
import styles from './flight-mark.module.css';
import { arrowheadTransform } from './flight-shape.ts';
import { Cross } from './message-body.tsx';

interface TokenShapeProps {
  readonly token: Token;
  /** The direction of travel, clockwise from the right. */
  readonly degrees: number;
  readonly isLost: boolean;
}

/** Pixels by which the cell behind a stack of entries shows. */
const STACK = 3;

export const TokenShape = memo(function TokenShape({ token, degrees, isLost }: TokenShapeProps): ReactNode {
  const { width, height, entry, sign, text } = token;
  const [x, y] = [-width / 2, -height / 2];
  const radians = (degrees * Math.PI) / 180;
  const ahead =
    token.outline === 'square'
      ? arrowheadTransform({ width: width - 4, height: height - 4 }, { x: Math.cos(radians), y: Math.sin(radians) })
      : `rotate(${degrees.toFixed(1)}) translate(${width / 2 + 3} 0)`;
  return (
    <>
      {token.hasMoreEntries && <path className={styles.body} d={rectPath(x - STACK, y - STACK, width, height, 3)} />}
      <path className={styles.body} data-tentative={token.isTentative || undefined} d={outlineOf(token)} />
      <path className={styles.arrowhead} data-arrowhead="ahead" d="M-2-4 4 0-2 4Z" transform={ahead} />
      {entry && <Shapes shapes={entry} />}
      {sign && <path className={styles.sign} data-sign={sign} d={signOf(sign, token)} />}
      {text && (
        <text className={styles.glyph} x={sign === 'commit' ? 4.5 : 0} dy="0.36em">
          {text}
        </text>
      )}
      {isLost && <Cross x={-x} y={y} />}
    </>
  );
});

/** Hides the lines under a token that is drawn translucent. */
export function TokenBacking({ token }: Pick<TokenShapeProps, 'token'>): ReactNode {
  return <path className={styles.backing} data-backing="" d={outlineOf(token)} />;
}

function outlineOf({ outline, width, height }: Token): string {
  if (outline === 'diamond') return `M0 ${-height / 2}L${width / 2} 0 0 ${height / 2} ${-width / 2} 0Z`;
  return rectPath(-width / 2, -height / 2, width, height, outline === 'round' ? width : height / 6);
}

function signOf(sign: NonNullable<Token['sign']>, { outline, width, height, text }: Token): string {
  const unit = Math.round(height * (outline === 'diamond' ? 0.15 : 0.2));
  switch (sign) {
    case 'tick':
      return `M${-unit} 0L${-unit / 4} ${unit} ${unit} ${-unit}`;
    case 'cross':
      return `M${-unit} ${-unit}L${unit} ${unit}M${unit} ${-unit}L${-unit} ${unit}`;
    case 'commit':
      return `M${text === undefined ? -3 : 3 - width / 2} 0l2 3 4-6`;
    case 'snapshot':
      return [-unit, 0, unit].map((y) => `M${-unit - 1} ${y}H${unit + 1}`).join('');
  }
}
