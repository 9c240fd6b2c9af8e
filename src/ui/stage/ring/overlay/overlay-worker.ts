/** Paints the overlay, so that rasterising it costs the main thread nothing. */
import inter from '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2?url';
import { clearCanvas, paintSprite, type Sprite } from './paint.ts';
import type { OverlayFrame, OverlayReply } from './protocol.ts';

const scope = self as unknown as { readonly fonts: FontFaceSet; postMessage(reply: OverlayReply): void };
const known = new Map<number, Sprite>();
let target: { readonly context: OffscreenCanvasRenderingContext2D | null; readonly ratio: number } | undefined;

addEventListener('message', ({ data: { opens, sprites, marks, wantsReply } }: MessageEvent<OverlayFrame>) => {
  if (wantsReply) scope.postMessage('ready');
  if (opens !== undefined) target = { context: opens.canvas.getContext('2d'), ratio: opens.ratio };
  if (!target?.context) return;
  for (const [number, sprite] of sprites) known.set(number, sprite);
  clearCanvas(target.context);
  for (const [number, placement] of marks) paintSprite(target.context, target.ratio, known.get(number) ?? [], placement);
  if (opens !== undefined) requestAnimationFrame(() => scope.postMessage(opens.id));
});

// Without the font the worker never reports that it is ready, and the page keeps moving the elements themselves.
void new FontFace('Inter', `url("${inter}")`, { weight: '100 900' })
  .load()
  .then((font) => {
    scope.fonts.add(font);
    scope.postMessage('ready');
  })
  .catch(() => undefined);
