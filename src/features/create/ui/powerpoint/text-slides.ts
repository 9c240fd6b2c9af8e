/** Turns a handout's section of text into slides. It reads the rendered section, so that the markup of slides is interpreted only once. */
import { elementPicture } from '#ui/kit/pictures.ts';
import { imageAddress } from '../lecture/handout-figure.tsx';
import { inLightTheme } from '../lecture/light-theme.ts';
import { type Block, type Link, type Paragraph, plain, type Run, type Slide, type Table, textOf } from './slide.ts';

const BLOCKS = 'p, li, pre, table';
const PROOF = '[data-part="printed-proof"]';

/** A single picture stands beside the text. Otherwise each picture gets a slide of its own, with its caption. Proofs follow. */
export async function textSlides(section: HTMLElement, title: string): Promise<readonly Slide[]> {
  if (section.matches('[data-plot]')) return plotSlides(section, title);
  const blocks = blocksIn(section, `figure, ${PROOF}`);
  const figures = figureSlides(section, title);
  const proofs = await Promise.all([...section.querySelectorAll<HTMLElement>(PROOF)].map((proof) => proofSlide(proof, title)));
  const [only] = figures;
  if (only !== undefined && figures.length === 1) return [{ ...only, blocks: [...blocks, ...only.blocks] }, ...proofs];
  const others = [...figures, ...proofs];
  return blocks.length === 0 && others.length > 0 ? others : [{ title, blocks }, ...others];
}

/** A rule's story has a heading of its own, and its link leads from each of its pictures. */
export function storySlides(story: HTMLElement, linkLabel: string): readonly Slide[] {
  const [heading, situation, anchor] = [story.querySelector('h4'), story.querySelector('p'), story.querySelector('a')];
  const text = situation === null ? '' : textWithout(situation, 'a');
  const link = anchor === null ? undefined : { address: anchor.href, label: linkLabel };
  return figureSlides(story, heading?.textContent ?? '').map((slide, at) => ({
    ...slide,
    link,
    blocks: at === 0 && text !== '' ? [plain(text), ...slide.blocks] : slide.blocks,
  }));
}

/** An experiment's plot has a slide with its description, and its tables follow. One that could not be drawn leaves a notice. */
function plotSlides(section: HTMLElement, title: string): readonly Slide[] {
  const [image, anchor] = [section.querySelector<HTMLImageElement>('[data-for-slides] img'), section.querySelector('a')];
  const link = anchor === null ? undefined : linkOf(anchor);
  const blocks = blocksIn(section, 'figure');
  if (image === null) return [{ title, link, blocks: [...blocks, plain(section.querySelector(':scope > span')?.textContent ?? '')] }];
  const opening = blocks.findIndex((block) => 'rows' in block);
  return [
    { title, link, blocks: blocks.slice(0, opening), picture: { address: image.src, description: image.alt, isPlot: true } },
    { title, link, blocks: blocks.slice(opening) },
  ];
}

/** A picture that could not be drawn leaves a notice, which the slide repeats. */
function figureSlides(section: HTMLElement, title: string): readonly Slide[] {
  return [...section.querySelectorAll('figure')].map((figure) => {
    const [image, anchor] = [figure.querySelector('img'), figure.querySelector('a')];
    const captions = [...figure.querySelectorAll<HTMLElement>(':scope > *')]
      .map((each) => textWithout(each, 'a'))
      .filter((caption) => caption !== '');
    return {
      title,
      blocks: captions.map(plain),
      picture: image === null ? undefined : { address: image.src, description: image.alt || captions.join(' ') },
      link: anchor === null ? undefined : linkOf(anchor),
    };
  });
}

/** A part can have several proofs, so the heading also names the proof. */
async function proofSlide(proof: HTMLElement, partTitle: string): Promise<Slide> {
  const title = [partTitle, proof.querySelector('strong')?.textContent.replace(/[.。：]$/, '')].filter(Boolean).join(' · ');
  const drawing = proof.lastElementChild as HTMLElement;
  const wordsIn = (part: Element): string => [...part.querySelectorAll('text')].map(({ textContent }) => textContent).join(' ');
  const logs = [...drawing.querySelectorAll('[data-log]')].map(wordsIn);
  const description = [drawing.querySelector('svg')?.ariaLabel, ...logs].join('; ');
  const address = await imageAddress(inLightTheme(() => elementPicture(drawing, '', undefined)));
  return { title, blocks: blocksIn(proof, 'figure'), picture: { address, description, isSchematic: true } };
}

/** `omitted` selects the parts of the section that have slides of their own. */
function blocksIn(section: HTMLElement, omitted: string): readonly Block[] {
  return [...section.querySelectorAll<HTMLElement>(BLOCKS)].filter((block) => block.closest(omitted) === null).flatMap(blocksOf);
}

function blocksOf(block: HTMLElement): readonly Block[] {
  if (block instanceof HTMLTableElement) return [tableOf(block)];
  const item = block.closest('li');
  // The lines of a proof contain their numbers.
  const place =
    item === null || block.closest(PROOF) !== null ? undefined : { level: depthOf(item), marker: item === block ? markerOf(item) : '' };
  if (block instanceof HTMLPreElement) return block.textContent.split('\n').map((text) => ({ runs: [{ text, isCode: true }], ...place }));
  const paragraph = paragraphOf(block);
  return textOf(paragraph) === '' && item !== block ? [] : [{ ...paragraph, ...place }];
}

function markerOf(item: HTMLLIElement): Paragraph['marker'] {
  return item.parentElement instanceof HTMLOListElement ? item.value : item.dataset.sign;
}

/** A typed table can have rows of different lengths. */
function tableOf(table: HTMLTableElement): Table {
  const rows = [...table.rows].map(({ cells }) => [...cells].map(paragraphOf));
  const length = Math.max(...rows.map((cells) => cells.length));
  const caption = table.caption === null ? undefined : paragraphOf(table.caption);
  return { caption, rows: rows.map((cells) => Array.from({ length }, (_cell, at) => cells[at] ?? plain(''))) };
}

function styleOf(element: Element | null): Omit<Run, 'text'> {
  const isIn = (selector: string): boolean => Boolean(element?.closest(selector));
  return { address: element?.closest('a')?.href, isBold: isIn('strong'), isItalic: isIn('em'), isCode: isIn('code') };
}

function paragraphOf(element: HTMLElement): Paragraph {
  const runsIn = (node: Node): readonly Run[] => {
    if (node instanceof Text) return [{ text: node.data.replace(/\s+/g, ' '), ...styleOf(node.parentElement) }];
    if (node !== element && node instanceof Element && node.matches(BLOCKS)) return [];
    return [...node.childNodes].flatMap(runsIn);
  };
  const runs = runsIn(element).map((run, at, { length }) => {
    const text = at === 0 ? run.text.trimStart() : run.text;
    return { ...run, text: at === length - 1 ? text.trimEnd() : text };
  });
  return { runs: runs.filter(({ text }) => text !== '') };
}

function linkOf(anchor: HTMLAnchorElement): Link {
  return { address: anchor.href, label: textWithout(anchor, BLOCKS) };
}

function depthOf(item: Element): number {
  const parent = item.parentElement?.closest('li');
  return parent ? depthOf(parent) + 1 : 0;
}

function textWithout(element: HTMLElement, selector: string): string {
  const copy = element.cloneNode(true) as HTMLElement;
  for (const inner of copy.querySelectorAll(selector)) inner.remove();
  return copy.textContent.replace(/\s+/g, ' ').trim();
}
