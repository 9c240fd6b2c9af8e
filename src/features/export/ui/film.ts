/**
 * A film of some steps: each is shown, drawn on a canvas and encoded by the browser (WebCodecs). The files are written by Mediabunny (MPL-2.0),
 * which is fetched with the first film.
 */

import type { Session } from '#session';
import { Part } from '#session';
import type { FrameNumber } from '#sim';
import { currentView } from '#ui/current-view.ts';
import { draw, type Picture } from '#ui/kit/pictures.ts';

/** More would be a film of more than a minute. */
export const FILM_STEPS = 300;
/** Seconds that a step is seen. */
const SEEN = 0.2;
/** Pixels of a slide; larger films help nobody. */
const WIDTH = 1_920;

/** MP4 is what slides and chats take: with H.264, which not every browser can write. */
export type FilmKind = 'mp4' | 'webm';
const CODECS = { mp4: 'avc', webm: 'vp9' } as const;

export function canFilm(): boolean {
  return typeof VideoEncoder === 'function';
}

/** `noStage`: it is not on the screen. `noFilm`: the browser cannot write such a film. `notLoaded`: the request for the library failed. Undefined: it was stopped. */
type Film = { readonly file: Blob } | { readonly problem: 'noStage' | 'noFilm' | 'notLoaded' } | undefined;

/** `take` returns the stage as it is now. The whole video shows the current view, whichever views the scenes ask for. */
export async function filmStage(
  session: Session,
  take: () => Picture | undefined,
  { kind, from, to }: { readonly kind: FilmKind; readonly from: FrameNumber; readonly to: FrameNumber },
  tell: (frame: FrameNumber) => void,
  stop: AbortSignal,
): Promise<Film> {
  const first = take();
  if (first === undefined) return { problem: 'noStage' };
  const library = await LIBRARY.fetchOrFail().catch(() => undefined);
  if (library === undefined) return { problem: 'notLoaded' };
  const { BufferTarget, CanvasSource, canEncodeVideo, Mp4OutputFormat, Output, QUALITY_HIGH, WebMOutputFormat } = library;
  const canvas = document.createElement('canvas');
  const scale = Math.min(2, WIDTH / first.width);
  // Encoders want even numbers.
  canvas.width = 2 * Math.round((first.width * scale) / 2);
  canvas.height = 2 * Math.round((first.height * scale) / 2);
  const codec = CODECS[kind];
  if (!(await canEncodeVideo(codec, { width: canvas.width, height: canvas.height }))) return { problem: 'noFilm' };
  const target = new BufferTarget();
  const output = new Output({ format: kind === 'mp4' ? new Mp4OutputFormat() : new WebMOutputFormat(), target });
  const track = new CanvasSource(canvas, { codec, bitrate: QUALITY_HIGH });
  output.addVideoTrack(track);
  await output.start();
  const { cursor, view: choice } = session.store.getState();
  const view = currentView(session);
  for (let frame = from; frame <= to && !stop.aborted; frame++) {
    tell(frame);
    await session.runTo(frame);
    session.chooseView(view);
    await drawn();
    const picture = take();
    if (picture !== undefined) await draw(picture, canvas);
    await track.add((frame - from) * SEEN, SEEN);
  }
  await session.runTo(cursor);
  session.chooseView(choice);
  if (stop.aborted) {
    await output.cancel();
    return undefined;
  }
  await output.finalize();
  return target.buffer === null ? undefined : { file: new Blob([target.buffer], { type: `video/${kind}` }) };
}

const LIBRARY = new Part(loadLibrary);

/** Names the imports, so that the bundler leaves the rest of the library out. */
async function loadLibrary() {
  const { BufferTarget, CanvasSource, canEncodeVideo, Mp4OutputFormat, Output, QUALITY_HIGH, WebMOutputFormat } = await import(
    'mediabunny'
  );
  return { BufferTarget, CanvasSource, canEncodeVideo, Mp4OutputFormat, Output, QUALITY_HIGH, WebMOutputFormat };
}

/** The page shows what it was told to show. */
function drawn(): Promise<void> {
  return new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(() => resolve())));
}
