/** The entry of the worker that reads and replays homework submissions. The page ends it to cancel. */

import { fetchProgram } from '#programs';
import type { MarkRequest, ReadRequest } from './core/grading-protocol.ts';

/** A worker serves one request, so it loads either the parsers or the simulator. */
async function serve(request: ReadRequest | MarkRequest): Promise<void> {
  if ('sources' in request) {
    const { receivedIn } = await import('./core/intake.ts');
    for await (const received of receivedIn(request.sources)) postMessage(received);
    return postMessage(null);
  }
  const [{ worksheetOf }, { entryOf }] = await Promise.all([import('./core/worksheet.ts'), import('./core/entry.ts')]);
  const sheet = await worksheetOf(request.assignment, request.language, fetchProgram);
  for (const received of request.received) postMessage(await entryOf(sheet, received, request.versions));
}

// A rejected promise would not reach the page.
addEventListener('message', ({ data }: MessageEvent<ReadRequest | MarkRequest>) => void serve(data).catch((error) => reportError(error)));
