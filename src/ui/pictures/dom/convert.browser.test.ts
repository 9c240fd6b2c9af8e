import { afterEach, expect, test } from 'vitest';
import { parseColour } from '../colour.ts';
import { svgElement } from '../elements.ts';
import { draw, pictureOf } from '../picture.ts';
import { convertElement } from './convert.ts';

afterEach(() => document.body.replaceChildren());

function show(html: string): HTMLElement {
  // biome-ignore lint/plugin: the markup is a fixed test fixture, not text from users.
  document.body.innerHTML = `<div style="position: relative; width: 200px; height: 100px; font: 12px monospace">${html}</div>`;
  return document.body.firstElementChild as HTMLElement;
}

function exported(root: HTMLElement) {
  const { content, width, height } = convertElement(root, 'input');
  const picture = pictureOf(svgElement('svg', {}, [content]), width, height, '#ffffff');
  const file = new DOMParser().parseFromString(picture.svg, 'image/svg+xml');
  return { picture, file, texts: [...file.querySelectorAll('text')].map(({ textContent }) => textContent) };
}

/** Returns the colours of the exported picture at the given points. */
async function coloursAt(root: HTMLElement, ...points: readonly (readonly [number, number])[]): Promise<readonly string[]> {
  const canvas = Object.assign(document.createElement('canvas'), { width: 200, height: 100 });
  expect(await draw(exported(root).picture, canvas)).toBe(true);
  return points.map(([x, y]) => parseColour(`rgb(${canvas.getContext('2d')?.getImageData(x, y, 1, 1).data.slice(0, 3).join()})`).hex);
}

test.each([
  ['rgba(0, 0, 0, 0)', '#000000', 0],
  ['rgb(23, 32, 43)', '#17202b', 1],
  ['color(srgb 1 0.5 1e-7 / 0.25)', '#ff8000', 0.25],
  ['oklab(1 0 0)', '#ffffff', 1],
  ['#abc', '#aabbcc', 1],
])('%s is %s with alpha %d', (css, hex, alpha) => {
  expect(parseColour(css)).toEqual({ hex, alpha });
});

test('markup in HTML or SVG text stays text, and no link or handler is copied', () => {
  const root = show('<pre></pre><svg width="200" height="30"><a href="#a"><text y="20" onclick="void 0"></text></a></svg>');
  const markup = '</text><script>&amp;"';
  for (const element of root.querySelectorAll('pre, text')) element.textContent = `${markup}\ud800`;
  const { file, picture, texts } = exported(root);
  expect(texts).toEqual([`${markup}\ufffd`, `${markup}\ufffd`]);
  expect(file.querySelector('parsererror, script, a')).toBeNull();
  expect(picture.svg).not.toMatch(/onclick|href/);
});

test('each rendered line is one text, with preformatted spaces and the ellipsis', () => {
  const root = show(`
    <div style="width: 8ch">one   two three</div>
    <pre style="margin: 0">| a   | b |\n| c</pre>
    <div style="width: 6.5ch; overflow: hidden; white-space: nowrap; text-overflow: ellipsis">abcdefghij</div>`);
  expect(exported(root).texts).toEqual(['one two', 'three', '| a   | b |', '| c', 'abcde…']);
});

test('invisible, scrolled-out and omitted content is not in the file', () => {
  const root = show(`
    <div style="height: 14px; overflow: auto; line-height: 14px"><div>shown</div><div style="margin-top: 9px">scrolled out</div></div>
    <div hidden>hidden</div><div style="opacity: 0">transparent</div><div style="visibility: hidden">invisible</div>
    <span style="position: absolute; width: 1px; height: 1px; overflow: hidden">for screen readers</span>
    <input value="typed" style="background: red"><svg width="20" height="20"><circle r="9" fill="transparent" /></svg>`);
  const { file, texts } = exported(root);
  expect(texts).toEqual(['shown']);
  expect([...file.querySelectorAll('circle, path')].filter((shape) => shape.closest('defs') === null)).toEqual([]);
});

test('pseudo-elements are drawn, and the page is left as it was', () => {
  const root = show('<style>.command::before { content: "$ " / "prompt" }</style><div class="command">ls</div>');
  const before = root.innerHTML;
  expect(exported(root).texts).toEqual(['$', 'ls']);
  expect(root.innerHTML).toBe(before);
});

test('boxes are painted in z-index order and clipped by their ancestors', async () => {
  const root = show(`
    <div style="position: absolute; z-index: 1; width: 20px; height: 20px; background: color-mix(in srgb, red 100%, blue)"></div>
    <div style="position: relative; width: 50px; overflow: hidden"><div style="width: 90px; height: 40px; background: blue"></div></div>`);
  expect(await coloursAt(root, [10, 10], [40, 10], [60, 10])).toEqual(['#ff0000', '#0000ff', '#ffffff']);
});

test('dashes that depend on pathLength get real lengths', async () => {
  const root = show(`<svg width="200" height="20">
    <path d="M0 10H200" pathLength="1" stroke="red" stroke-width="9" stroke-dasharray="0.25 1" stroke-dashoffset="-0.5" /></svg>`);
  expect(exported(root).picture.svg).not.toContain('pathLength');
  expect(await coloursAt(root, [90, 10], [125, 10], [160, 10])).toEqual(['#ffffff', '#ff0000', '#ffffff']);
});

test.each(['zoom: 1.5', 'transform: scale(1.5)'])('a page enlarged by %s gives the picture at its own size', async (enlargement) => {
  const root = show(`<div style="margin-left: 100px; width: 20px; height: 20px; background: red"></div>
    <svg width="200" height="20"><rect x="150" width="20" height="20" fill="blue" /></svg>`);
  root.style.cssText += enlargement;
  expect(exported(root).picture).toMatchObject({ width: 200, height: 100 });
  expect(await coloursAt(root, [118, 18], [122, 18], [168, 38], [172, 38])).toEqual(['#ff0000', '#ffffff', '#0000ff', '#ffffff']);
});

test('a canvas is embedded as an image', async () => {
  const root = show('<canvas width="10" height="10" style="width: 40px; height: 40px"></canvas>');
  root.querySelector('canvas')?.getContext('2d')?.fillRect(0, 0, 10, 10);
  expect(await coloursAt(root, [30, 30], [50, 30])).toEqual(['#000000', '#ffffff']);
});

test('a non-scaling stroke keeps its width in a stretched picture', async () => {
  const root = show(`
    <svg width="200" height="20" viewBox="0 0 10 10" preserveAspectRatio="none" style="display: block">
      <path d="M0 5H10" stroke="black" stroke-width="4" vector-effect="non-scaling-stroke" />
    </svg>`);
  expect(await coloursAt(root, [100, 7], [100, 8], [100, 11], [100, 12])).toEqual(['#ffffff', '#000000', '#000000', '#ffffff']);
});
