/** The room that the page gives its stage. `e2e/scenes/hosts.spec.ts` compares the four usual screens with the real page. */

export interface Screen {
  readonly name: string;
  readonly host: 'page' | 'present' | 'embed';
  readonly viewport: { readonly width: number; readonly height: number };
  /** In pixels, under a caption of the usual length. The stage is as wide as the viewport, less a slide's margins. */
  readonly stageHeight: { readonly run: number; readonly lesson: number };
}

/** Returns the pixels that a slide leaves free on each side of its stage. */
export function sideMargin({ host, viewport }: Screen): number {
  return host === 'present' ? Math.max(8, (viewport.width * 28) / 1280) : 0;
}

function screen(host: Screen['host'], width: number, height: number, stageHeight: Screen['stageHeight']): Screen {
  return { name: `${host}-${width}x${height}`, host, viewport: { width, height }, stageHeight };
}

export const LAPTOP = screen('page', 1366, 768, { run: 510, lesson: 494 });
export const PHONE = screen('page', 390, 664, { run: 430, lesson: 260 });
export const PROJECTOR = screen('present', 1280, 720, { run: 540.81, lesson: 513.91 });
export const NARROW_PROJECTOR = screen('present', 1024, 768, { run: 527.84, lesson: 527.84 });
export const USUAL_SCREENS = [LAPTOP, PHONE, PROJECTOR, NARROW_PROJECTOR];

export const SMALL_LAPTOP = screen('page', 1280, 720, { run: 462, lesson: 446 });
export const TALL_PHONE = screen('page', 390, 844, { run: 610, lesson: 440 });
export const LARGE_PROJECTOR = screen('present', 1920, 1080, { run: 820.57, lesson: 780.19 });
export const EMBED = screen('embed', 800, 480, { run: 370, lesson: 313.63 });
