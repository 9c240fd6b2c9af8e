/**
 * Support for code that registers the etcd program once, with `offerProgram`, instead of passing it to each call.
 *
 * The registration is a fallback for an omitted `program` or `loadProgram` argument, and never replaces one that was passed. The import
 * fence keeps the product from registering anything, so in the page and its workers the fallback is always empty.
 */
import type { Program, ProgramLoader } from '#node';

let loader: ProgramLoader | undefined;
let program: Program | undefined;

/** @deprecated Pass `{ program }` to the function that runs the scenario, or `loadProgram` to the session or the node worker. */
export function offerProgram(load: ProgramLoader): void {
  loader = load;
}

/** @deprecated See {@link offerProgram}. */
export async function prepareProgram(): Promise<void> {
  await loadOfferedProgram();
}

/** Loads the registered program once. Rejects if none is registered or loading fails; the next call tries again. */
export async function loadOfferedProgram(): Promise<Program> {
  if (loader === undefined) {
    throw new Error("No loader for the etcd program was given. Pass `loadProgram`, for example `fetchProgram` from '#programs'.");
  }
  program ??= await loader();
  return program;
}

/** Returns the registered program, or undefined if it has not been loaded. */
export function offeredProgram(): Program | undefined {
  return program;
}
