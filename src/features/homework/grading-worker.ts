/** The entry of the worker that reads and replays homework submissions. The page ends it to cancel. */

import { fetchProgram } from '#programs';
import { entryOf } from './core/entry.ts';
import type { MarkRequest, ReadRequest } from './core/grading-protocol.ts';
import { receivedIn } from './core/intake.ts';
import { worksheetOf } from './core/worksheet.ts';

async function serve(request: ReadRequest | MarkRequest): Promise<void> {
  if ('sources' in request) {
    for await (const received of receivedIn(request.sources)) postMessage(received);
    return postMessage(null);
  }
  const sheet = await worksheetOf(request.assignment, request.language, fetchProgram);
  for (const received of request.received) postMessage(await entryOf(sheet, received));
}

// A rejected promise would not reach the page.
addEventListener('message', ({ data }: MessageEvent<ReadRequest | MarkRequest>) => void serve(data).catch((error) => reportError(error)));
