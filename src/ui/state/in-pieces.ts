/** Runs a long computation on this thread in slices, so that the page stays responsive. */

/** Milliseconds of work before the browser may draw again, which is half an animation frame. */
const SLICE = 8;

/** Undefined when it was stopped. `tell`: the frame that it has come to. */
export async function inPieces<T>(pieces: Generator<number, T>, tell: (frame: number) => void, stop: AbortSignal): Promise<T | undefined> {
  let began = performance.now();
  while (!stop.aborted) {
    const { done, value } = pieces.next();
    if (done) return value;
    if (performance.now() - began < SLICE) continue;
    tell(value);
    await new Promise((resolve) => setTimeout(resolve));
    began = performance.now();
  }
  return undefined;
}
