/** Turns a lecture's handout into slides. */
import type { LectureDeck } from '../lecture/lecture-parts.ts';
import type { Slide } from './slide.ts';
import type { DrawLesson } from './slide-easel.tsx';
import { storySlides, textSlides } from './text-slides.ts';

interface RenderedHandout {
  readonly deck: LectureDeck;
  /** It has one section for each part. */
  readonly article: HTMLElement | null;
  readonly shown: { readonly answers: boolean; readonly notes: boolean };
  readonly draw: DrawLesson;
  readonly signal: AbortSignal;
}

/** A part's speaker notes go to its first slide, and its stories follow it. The title slide lists the parts. */
export async function deckSlides({ deck, article, shown, draw, signal }: RenderedHandout, linkLabel: string): Promise<readonly Slide[]> {
  // The checkboxes can change the handout while the pictures are drawn, so the stories are read first.
  const sections = deck.parts.map((_part, position) => [
    ...(article?.children[position]?.querySelectorAll<HTMLElement>(':scope > div') ?? []),
  ]);
  const stories = sections.map((blocks) =>
    blocks.flatMap((block) => (block.dataset.story === undefined ? [] : storySlides(block, linkLabel))),
  );
  const contents = deck.parts.slice(1).map(({ title }, at) => `${at + 1}. ${title}`);
  const slides: Slide[] = [];
  for (const [position, part] of deck.parts.entries()) {
    signal.throwIfAborted();
    const [text] = sections[position] ?? [];
    const own =
      part.type === 'lesson' ? await (await draw(part))(part.title, shown.answers) : text ? await textSlides(text, part.title) : [];
    const [first, ...others] = [...own, ...(stories[position] ?? [])];
    if (first !== undefined)
      slides.push({ ...first, ...(position === 0 && { contents }), ...(shown.notes && { notes: part.notes }) }, ...others);
  }
  return slides;
}
