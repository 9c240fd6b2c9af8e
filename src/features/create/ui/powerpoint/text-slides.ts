/** Turns a handout's section of text into slides. It reads the rendered section, so that the markup of slides is interpreted only once. */
import { elementPicture } from '#ui/kit/pictures.ts';
import { imageAddress } from '../lecture/handout-figure.tsx';
import { inLightTheme } from '../lecture/light-theme.ts';
import type { Block, Link, Paragraph, Slide, Table } from './slide.ts';

const BLOCKS = 'p, li, pre, table';
const PROOF = '[data-part="printed-proof"]';

/** A single picture stands beside the text. Otherwise each picture gets a slide of its own, with its caption. Proofs follow. */
export async function textSlides(section: HTMLElement, title: string): Promise<readonly Slide[]> {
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
    blocks: at === 0 && text !== '' ? [{ text }, ...slide.blocks] : slide.blocks,
  }));
}

/** An experiment's plot is not in a `figure`. A picture that could not be drawn leaves a notice, which the slide repeats. */
function figureSlides(section: HTMLElement, title: string): readonly Slide[] {
  const figures = section.matches('[data-plot]') ? [section] : [...section.querySelectorAll('figure')];
  return figures.map((figure) => {
    const [image, anchor] = [figure.querySelector('img'), figure.querySelector('a')];
    const captions = [...figure.querySelectorAll<HTMLElement>(figure === section ? ':scope > span' : ':scope > *')]
      .map((each) => textWithout(each, 'a'))
      .filter((caption) => caption !== '');
    return {
      title,
      blocks: captions.map((text) => ({ text })),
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
  if (block instanceof HTMLTableElement) return [...(block.caption === null ? [] : [paragraphOf(block.caption)]), tableOf(block)];
  if (block instanceof HTMLPreElement) return block.textContent.split('\n').map((text) => ({ text }));
  const paragraph = paragraphOf(block);
  if (paragraph.text === '') return [];
  // The lines of a proof contain their numbers.
  if (!(block instanceof HTMLLIElement) || block.closest(PROOF) !== null) return [paragraph];
  const marker = block.parentElement instanceof HTMLOListElement ? `${block.value}.` : block.dataset.sign;
  return [marker === undefined ? { ...paragraph, level: depthOf(block) } : { ...paragraph, text: `${marker} ${paragraph.text}` }];
}

/** A typed table can have rows of different lengths. */
function tableOf(table: HTMLTableElement): Table {
  const rows = [...table.rows].map(({ cells }) => [...cells].map(paragraphOf));
  const length = Math.max(...rows.map((cells) => cells.length));
  return { rows: rows.map((cells) => Array.from({ length }, (_cell, at) => cells[at] ?? { text: '' })) };
}

function paragraphOf(element: HTMLElement): Paragraph {
  const anchors = [...element.querySelectorAll('a')].filter((anchor) => anchor.closest('p, li, th, td') === element);
  return { text: textWithout(element, BLOCKS), links: anchors.map(linkOf) };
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
