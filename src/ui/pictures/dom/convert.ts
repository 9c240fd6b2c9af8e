/**
 * Converts a rendered part of the page to SVG 1.1 shapes and text. Positions come from the browser's layout and colours from computed
 * styles, so a view needs no drawing code of its own to be exported.
 *
 * Not converted: blurred shadows, filters, masks, radial and conic backgrounds, bitmap images other than canvases, list markers, and the
 * rotation of HTML elements. Within an SVG element, only `transform` attributes count, and CSS transforms do not.
 */
import { screenMatrix } from '../../controls/screen-matrix.ts';
import { svgElement } from '../elements.ts';
import { borderBox, borderWidths, boxShapes } from './boxes.ts';
import { grown, inset, type Rect, resolveLength } from './geometry.ts';
import { inlineSvgShapes } from './inline-svg.ts';
import { withPseudoElements } from './pseudo-elements.ts';
import { type Clip, Sheet } from './sheet.ts';
import { type TextContext, textShapes } from './text.ts';

const XLINK = 'http://www.w3.org/1999/xlink';
const XML = 'http://www.w3.org/XML/1998/namespace';
/** Pixels by which outlines and shadows may extend beyond a box. */
const OVERHANG = 4;

/** A positioned element or a stacking context. Layers are painted after the normal flow, in the order of their z-index. */
interface Layer {
  readonly z: number;
  readonly shapes: SVGElement[];
}

interface Context extends TextContext {
  readonly sheet: Sheet;
  readonly omitted: string;
  /** The clip of absolutely positioned descendants, which escape ancestors that are not positioned. */
  readonly absoluteClip: Clip;
  /** Receives the shapes of the normal flow. */
  readonly flow: SVGElement[];
  /** Receives the layers of the current stacking context. */
  readonly layers: Layer[];
}

interface Conversion {
  readonly content: SVGElement;
  /** The size in CSS pixels, before any zoom or scale of the page. */
  readonly width: number;
  readonly height: number;
}

/** `omitted`: a selector for the elements to leave out. */
export function convertElement(root: HTMLElement, omitted: string): Conversion {
  finishAnimations(root);
  const { offsetWidth: width, offsetHeight: height } = root;
  const { fontFamily } = getComputedStyle(root);
  const sheet = new Sheet(screenMatrix(root).inverse(), fontFamily);
  const clip = [{ left: 0, top: 0, right: width, bottom: height, radii: [] }];
  const context = {
    sheet,
    omitted,
    scale: 1,
    clip,
    absoluteClip: clip,
    ellipsisAt: undefined,
    decoration: undefined,
    flow: [],
    layers: [],
  };
  // Style sheets can add marks that only a picture needs.
  root.toggleAttribute('data-exporting', true);
  try {
    withPseudoElements(root, () => convertChildren(root, getComputedStyle(root), context));
  } finally {
    root.removeAttribute('data-exporting');
  }
  const content = svgElement('g', { 'font-family': fontFamily }, [sheet.definitions, ...stacked([], context)]);
  content.setAttributeNS(XML, 'xml:space', 'preserve');
  return { content, width, height };
}

/** A picture shows the state that running transitions lead to. */
function finishAnimations(root: Element): void {
  for (const animation of root.getAnimations({ subtree: true })) {
    if (Number.isFinite(animation.effect?.getComputedTiming().endTime)) animation.finish();
  }
}

function stacked(background: readonly SVGElement[], { flow, layers }: Pick<Context, 'flow' | 'layers'>): readonly SVGElement[] {
  const sorted = layers.toSorted((a, b) => a.z - b.z);
  const shapesOf = (isBelow: boolean) => sorted.flatMap(({ z, shapes }) => (z < 0 === isBelow ? shapes : []));
  return [...background, ...shapesOf(true), ...flow, ...shapesOf(false)];
}

function convertChildren(parent: Element, style: CSSStyleDeclaration, context: Context): void {
  for (const child of parent.childNodes) {
    if (child instanceof Element) convertChild(child, /flex|grid/.test(style.display), context);
    else if (child instanceof Text && style.visibility === 'visible')
      context.flow.push(...textShapes(context.sheet, child, style, context));
  }
}

/** `isItem`: the element is a flex or grid item, to which z-index applies without positioning. */
function convertChild(element: Element, isItem: boolean, outer: Context): void {
  if (element.matches(outer.omitted)) return;
  const style = getComputedStyle(element);
  if (style.display === 'contents') return convertChildren(element, style, outer);
  if (!element.checkVisibility() || style.opacity === '0' || isForScreenReaders(element, style)) return;
  const scale = outer.scale * scaleOf(style);
  const clip = style.position === 'absolute' ? outer.absoluteClip : outer.clip;
  const isTransformed = [style.transform, style.translate, style.scale].some((value) => value !== 'none');
  const isPositioned = style.position !== 'static' || isTransformed;
  const hasZ = style.zIndex !== 'auto' && (isPositioned || isItem);
  const isStack = hasZ || isTransformed || style.opacity !== '1' || style.position === 'sticky' || style.isolation === 'isolate';
  const layer: Layer = { z: hasZ ? Number(style.zIndex) : 0, shapes: [] };
  if (isStack || isPositioned) outer.layers.push(layer);
  const flow = isStack ? [] : isPositioned ? layer.shapes : outer.flow;
  const inner = innerContext(element, style, { ...outer, scale, clip, flow, layers: isStack ? [] : outer.layers }, isPositioned);
  const background = style.visibility === 'visible' ? backgroundShapes(element, style, { ...outer, scale, clip }) : [];
  if (!isStack) flow.push(...background);
  convertContent(element, style, inner);
  if (!isStack) return;
  const shapes = stacked(background, inner);
  layer.shapes.push(...(style.opacity === '1' || shapes.length === 0 ? shapes : [svgElement('g', { opacity: style.opacity }, shapes)]));
}

function isForScreenReaders(element: Element, style: CSSStyleDeclaration): boolean {
  const isTiny = element instanceof HTMLElement && element.offsetWidth <= 1 && element.offsetHeight <= 1;
  return isTiny && (style.overflow !== 'visible' || style.clipPath !== 'none');
}

/** Returns the factor by which an element's own zoom and transform scale its fonts and borders. */
function scaleOf(style: CSSStyleDeclaration): number {
  const { c, d } = new DOMMatrix(style.transform);
  return Math.hypot(c, d) * (Number.parseFloat(style.scale) || 1) * (Number(style.zoom) || 1);
}

function backgroundShapes(element: Element, style: CSSStyleDeclaration, { sheet, scale, clip }: Context): readonly SVGElement[] {
  // An inline element has one box for each line.
  return [...element.getClientRects()].flatMap((client) => {
    const rect = sheet.rect(client);
    if (client.width === 0 || client.height === 0) return [];
    return sheet.clipped(boxShapes(sheet, borderBox(rect, style, scale), style, scale), grown(rect, OVERHANG), clip);
  });
}

function innerContext(element: Element, style: CSSStyleDeclaration, context: Context, isPositioned: boolean): Context {
  const { sheet, scale } = context;
  const decoration = style.textDecorationLine === 'none' ? context.decoration : style.textDecorationLine;
  const isClipping = style.overflow !== 'visible' && (style.display !== 'inline' || !(element instanceof HTMLElement));
  // Another program may draw a text a little wider, so a line that fits on the page gets no clip.
  const isWholeLine = style.textOverflow === 'ellipsis' && style.overflowY === 'visible' && element.scrollWidth <= element.clientWidth;
  if (!isClipping || isWholeLine) return { ...context, decoration, absoluteClip: isPositioned ? context.clip : context.absoluteClip };
  const box = inset(borderBox(sheet.rect(element.getBoundingClientRect()), style, scale), borderWidths(style, scale));
  const clip = [...context.clip, box];
  const ellipsisAt = style.textOverflow === 'ellipsis' ? box.right - resolveLength(style.paddingRight, 0, scale) : undefined;
  return { ...context, decoration, clip, ellipsisAt, absoluteClip: isPositioned ? clip : context.absoluteClip };
}

function convertContent(element: Element, style: CSSStyleDeclaration, context: Context): void {
  const { sheet, clip, flow, omitted } = context;
  if (element instanceof SVGSVGElement) {
    const bounds = grown(sheet.rect(element.getBoundingClientRect()), style.overflow === 'visible' ? Number.POSITIVE_INFINITY : 0.5);
    flow.push(...sheet.clipped(inlineSvgShapes(sheet, element, clip, omitted), bounds, clip));
  } else if (element instanceof HTMLCanvasElement) {
    const rect = sheet.rect(element.getBoundingClientRect());
    flow.push(...sheet.clipped([canvasImage(element, rect)], rect, clip));
  } else convertChildren(element, style, context);
}

function canvasImage(canvas: HTMLCanvasElement, { left, top, right, bottom }: Rect): SVGElement {
  const image = svgElement('image', { x: left, y: top, width: right - left, height: bottom - top, preserveAspectRatio: 'none' });
  image.setAttributeNS(XLINK, 'xlink:href', canvas.toDataURL('image/png'));
  return image;
}
