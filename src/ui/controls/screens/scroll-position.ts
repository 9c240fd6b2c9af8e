/** Keeps the reader's position for each visit to a page. The browser does not, because a page scrolls inside `main`. */
import { json, type StoredValue, tabValue } from '#page/storage.ts';

/** Browsers keep this many entries in a tab's history. */
const MAX_VISITS = 50;

export interface Position {
  /** Release 1.6.0 stored a single position, without its visit and its section. */
  readonly visit?: number;
  /** A chapter is known by its id, and any other page by its address. One visit can show several pages in turn. */
  readonly chapter?: string;
  /** Absent in the positions of earlier releases, which fit any page of their visit. */
  readonly address?: string;
  readonly section?: string | undefined;
  /** The index of the landmark nearest to the window's top, and its distance from there in pixels. */
  readonly index: number;
  readonly top: number;
}

/** How a page's position is measured. */
export interface PageOutline {
  /** Selects the elements from which a position is measured. */
  readonly landmarks: string;
  readonly describe: (page: HTMLElement) => Pick<Position, 'chapter' | 'section'>;
  /** Scrolls to where a new visit begins. */
  readonly begin?: (page: HTMLElement) => void;
}

export const HEADINGS: PageOutline = {
  landmarks: ':is(h1, h2, h3):not(dialog *, [inert] *)',
  describe: () => ({}),
};

function validPositions(found: unknown): readonly Position[] {
  const stored: readonly Position[] = [found].flat().map(Object);
  return stored.filter(({ index, top }) => Number.isInteger(index) && Number.isFinite(top));
}

const KEY = 'flotilla/reading';
/** The latest position is the last. */
export const positions: StoredValue<readonly Position[]> = tabValue<readonly Position[]>(KEY, json(validPositions), []);

/** Returns true if the reader has left a position in this visit, to which Back, Forward or a reload return. */
export function hasPosition(visit: number): boolean {
  return positions.get().some((position) => (position.visit ?? visit) === visit);
}

/** Calls `listener` whenever the reader takes over from the page. */
export function onReaderInput(listener: () => void, signal: AbortSignal): void {
  for (const type of ['pointerdown', 'keydown', 'wheel', 'drop']) document.addEventListener(type, listener, { capture: true, signal });
}

/**
 * Restores and saves the position of one visit, until `signal` is aborted.
 *
 * Invariants:
 * - A page's content may arrive in parts, so a restored position is held until the reader acts or scrolls.
 * - Nothing is saved while the position is held, because the page may still be too short to reach it.
 */
export class PositionKeeper {
  readonly #page: HTMLElement;
  readonly #visit: number;
  readonly #outline: PageOutline;
  readonly #currentAddress: () => string;
  readonly #changes = new MutationObserver(() => this.#restore());
  #isHeld: boolean;
  /** The page's measurements after the last restoration. */
  #restored = { width: 0, height: 0, scrollTop: 0 };

  constructor(page: HTMLElement, visit: number, outline: PageOutline, currentAddress: () => string) {
    this.#page = page;
    this.#visit = visit;
    this.#outline = outline;
    this.#currentAddress = currentAddress;
    this.#isHeld = hasPosition(visit);
  }

  start(signal: AbortSignal): void {
    const page = this.#page;
    if (this.#isHeld) this.#changes.observe(page, { childList: true, subtree: true });
    const stored = this.#stored();
    this.#restore();
    if (stored !== undefined) this.#store(stored);
    else if (this.#outline.begin !== undefined) {
      this.#release();
      this.#outline.begin(page);
      this.#save();
    }
    // At another width, as when a phone is turned, the text above the reader has another height.
    const resizing = new ResizeObserver(() => (this.#isHeld || page.clientWidth !== this.#restored.width) && this.#restore());
    for (const box of [page, ...page.children]) resizing.observe(box);
    onReaderInput(() => this.#release(), signal);
    page.addEventListener('scroll', () => this.#save(), { signal });
    // A click may leave the page before the last scroll event.
    for (const type of ['click', 'pagehide']) addEventListener(type, () => this.#save(), { signal, capture: true });
    signal.addEventListener('abort', () => {
      this.#release();
      resizing.disconnect();
    });
  }

  #release(): void {
    this.#isHeld = false;
    this.#changes.disconnect();
  }

  #stored(): Position | undefined {
    const { chapter } = this.#outline.describe(this.#page);
    const isHere = ({ address }: Position): boolean => chapter !== undefined || address === undefined || address === this.#currentAddress();
    return positions.get().find((each) => this.#isOfVisit(each) && each.chapter === chapter && isHere(each));
  }

  #isOfVisit({ visit = this.#visit }: Position): boolean {
    return visit === this.#visit;
  }

  #restore(): void {
    const page = this.#page;
    if (this.#isHeld && this.#hasReaderScrolled()) this.#save();
    const stored = this.#stored();
    if (stored !== undefined) page.scrollTop += (this.#landmarkTop(stored.index) ?? stored.top) - stored.top;
    this.#restored = { width: page.clientWidth, height: page.scrollHeight, scrollTop: page.scrollTop };
  }

  /** A scrollbar or the browser's search scroll without any input event. The browser itself scrolls only when the height changes. */
  #hasReaderScrolled(): boolean {
    return this.#page.scrollHeight === this.#restored.height && this.#page.scrollTop !== this.#restored.scrollTop;
  }

  #save(): void {
    if (this.#page.clientWidth !== this.#restored.width) return;
    if (this.#hasReaderScrolled()) this.#release();
    if (this.#isHeld) return;
    const distances = this.#landmarkTops().map((top) => Math.abs(top ?? Number.POSITIVE_INFINITY));
    const index = distances.indexOf(Math.min(...distances));
    this.#store({ ...this.#outline.describe(this.#page), index, top: this.#landmarkTop(index) ?? 0 });
  }

  /** Makes a position the latest one. */
  #store(position: Position): void {
    const others = positions.get().filter((each) => !this.#isOfVisit(each));
    positions.set([...others, { ...position, visit: this.#visit, address: this.#currentAddress() }].slice(-MAX_VISITS));
  }

  /** A page without landmarks is measured from its start, which has the index -1. */
  #landmarkTop(index: number): number | undefined {
    return index < 0 ? -this.#page.scrollTop : this.#landmarkTops()[index];
  }

  /** A hidden landmark, such as a still behind its story, has no top. */
  #landmarkTops(): readonly (number | undefined)[] {
    return [...this.#page.querySelectorAll(this.#outline.landmarks)].map((each) => each.getClientRects()[0]?.top);
  }
}
