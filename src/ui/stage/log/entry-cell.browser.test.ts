import { createElement } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test } from 'vitest';
import { convertElement } from '../../pictures/dom/convert.ts';
import { svgElement } from '../../pictures/elements.ts';
import { draw, pictureOf } from '../../pictures/picture.ts';
import { EntryCellView } from './entry-cell.tsx';

test.each([60, 200])('an exported lost entry that is %i pixels wide has the strike-through of the page', async (width) => {
  const host = document.body.appendChild(document.createElement('div'));
  host.style.cssText = `width: ${width}px; --violation: black`;
  const root = createRoot(host);
  onTestFinished(() => {
    root.unmount();
    host.remove();
  });
  const height = 16;
  const cell = { term: 1, label: '', state: 'lost' } as const;
  const style = { position: 'relative', zIndex: 0, height, background: 'white' } as const;
  flushSync(() => root.render(createElement(EntryCellView, { cell, style, form: 'line', omitsTerm: true })));

  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  await draw(pictureOf(svgElement('svg', {}, [convertElement(host, 'input').content]), width, height, '#ffffff'), canvas);
  const column = canvas.getContext('2d').getImageData(0.75 * width, 0, 1, height).data;
  const ink = column.filter((_, i) => i % 4 === 0).reduce((sum, red) => sum + 1 - red / 255, 0);
  const { strokeWidth, strokeOpacity } = getComputedStyle(host.querySelector('svg'));
  expect(Math.abs(ink - Number.parseFloat(strokeWidth) * Number(strokeOpacity))).toBeLessThan(0.2);
});
