import { range } from 'd3';
import { expect, test } from 'vitest';
import { textWidth } from '#view/drawing';
import { labelMarks } from './labels.ts';
import { FILE_PALETTE } from './marks.ts';

const STYLE = { width: 900, height: 500, font: 14, palette: FILE_PALETTE, isLogarithmic: false };
const upright = (x) => range(450, 0, -3).map((y) => [x, y]);

/** Returns the x at which each line of the middle curve's label starts. */
function connectorStarts(xs) {
  return labelMarks(['a', 'b', 'c'], xs.map(upright), STYLE)
    .filter(({ attributes }) => attributes.stroke === FILE_PALETTE.series[1])
    .map(({ attributes }) => Number.parseFloat(attributes.d.slice(1)));
}

test('a label beyond another curve is connected with its own', () => {
  expect(connectorStarts([394, 400, 406])).toEqual([400, 400]);
});

test('a label takes the free side of its curve, where it needs no line', () => {
  expect(connectorStarts([200, 400, 406])).toEqual([]);
});

test('labels with wide letters do not overlap where they face each other', () => {
  for (const gap of range(40, 120, 2)) {
    // The plot's edges leave each label only the side that faces the other.
    const style = { ...STYLE, width: 80 + gap };
    const texts = labelMarks(['0%', '60%'], [upright(60), upright(60 + gap)], style).filter(({ tag }) => tag === 'text');
    const [first, second] = texts.map(({ text, attributes: { x, y, textAnchor } }) => {
      const left = textAnchor === 'end' ? x - textWidth(text, style.font) : x;
      return { y, left, right: left + textWidth(text, style.font) };
    });
    expect(Math.abs(first.y - second.y) >= style.font || first.right < second.left, `curves ${gap} pixels apart`).toBe(true);
  }
});
