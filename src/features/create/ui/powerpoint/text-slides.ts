/** Turns a handout's section of text into slides. It reads the rendered section, so that the markup of slides is interpreted only once. */
import type { Paragraph, Slide } from './slide.ts';

const BLOCKS = 'p, li, pre, tr, caption';

/** The first picture stands beside the text. Each further one gets a slide of its own, with its caption. */
export function textSlides(section: HTMLElement, title: string): readonly Slide[] {
  const blocks = [...section.querySelectorAll<HTMLElement>(BLOCKS)].filter((block) => block.closest('figure') === null);
  const paragraphs = blocks.flatMap(paragraphsOf);
  const figures = [...section.querySelectorAll('img')].map((image): Slide => {
    const figure = image.closest('figure');
    const anchor = (figure ?? section).querySelector('a');
    const captions = [...(figure?.querySelectorAll<HTMLElement>('p, figcaption') ?? [])].map((each) => textWithout(each, 'a'));
    return {
      title,
      paragraphs: captions.filter((caption) => caption !== '').map((text) => ({ text })),
      picture: { address: image.src, description: image.alt || captions.join(' ') },
      link: anchor === null ? undefined : { address: anchor.href, label: anchor.textContent },
    };
  });
  const [first = { title, paragraphs: [] }, ...others] = figures;
  // Two pictures belong together, such as a run with a rule and one without it.
  return others.length > 0 ? [{ title, paragraphs }, ...figures] : [{ ...first, paragraphs: [...paragraphs, ...first.paragraphs] }];
}

/** A rule's story has a heading of its own, and its link leads from each of its pictures. */
export function storySlides(story: HTMLElement, linkLabel: string): readonly Slide[] {
  const [heading, situation, anchor] = [story.querySelector('h4'), story.querySelector('p'), story.querySelector('a')];
  const [, ...figures] = textSlides(story, heading?.textContent ?? '');
  const text = situation === null ? '' : textWithout(situation, 'a');
  const link = anchor === null ? undefined : { address: anchor.href, label: linkLabel };
  return figures.map((slide, at) => ({
    ...slide,
    link,
    paragraphs: at === 0 && text !== '' ? [{ text }, ...slide.paragraphs] : slide.paragraphs,
  }));
}

function paragraphsOf(block: HTMLElement): readonly Paragraph[] {
  if (block instanceof HTMLTableRowElement) return [{ text: [...block.cells].map((cell) => cell.textContent).join(' | ') }];
  if (block instanceof HTMLPreElement) return block.textContent.split('\n').map((text) => ({ text }));
  const text = textWithout(block, BLOCKS);
  if (text === '') return [];
  if (!(block instanceof HTMLLIElement)) return [{ text }];
  const list = block.parentElement;
  if (list instanceof HTMLOListElement) return [{ text: `${block.value || [...list.children].indexOf(block) + 1}. ${text}` }];
  const { sign } = block.dataset;
  return [sign === undefined ? { text, level: depthOf(block) } : { text: `${sign} ${text}` }];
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
