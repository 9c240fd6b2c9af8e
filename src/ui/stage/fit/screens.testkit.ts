/** The room that the page gives its stage. `e2e/scenes/hosts.spec.ts` compares the four usual screens with the real page. */

export interface Screen {
  readonly name: string;
  readonly host: 'page' | 'present' | 'embed';
  readonly viewport: { readonly width: number; readonly height: number };
  /** In pixels, under a caption of the usual length. The stage is as wide as the viewport. */
  readonly stageHeight: { readonly run: number; readonly lesson: number };
}

function screen(host: Screen['host'], width: number, height: number, stageHeight: Screen['stageHeight']): Screen {
  return { name: `${host}-${width}x${height}`, host, viewport: { width, height }, stageHeight };
}

export const LAPTOP = screen('page', 1366, 768, { run: 510, lesson: 494 });
export const PHONE = screen('page', 390, 664, { run: 372, lesson: 260 });
export const PROJECTOR = screen('present', 1280, 720, { run: 539.58, lesson: 511.28 });
export const NARROW_PROJECTOR = screen('present', 1024, 768, { run: 515.77, lesson: 515.77 });
export const USUAL_SCREENS = [LAPTOP, PHONE, PROJECTOR, NARROW_PROJECTOR];

export const SMALL_LAPTOP = screen('page', 1280, 720, { run: 462, lesson: 446 });
export const TALL_PHONE = screen('page', 390, 844, { run: 552, lesson: 440 });
export const LARGE_PROJECTOR = screen('present', 1920, 1080, { run: 819.32, lesson: 776.84 });
export const EMBED = screen('embed', 800, 480, { run: 313.63, lesson: 313.63 });
