/** The entry of the worker that reads and replays homework submissions. The page ends it to cancel. */
import { entryOf } from '#features/homework/core/entry.ts';
import type { MarkRequest, ReadRequest } from '#features/homework/core/grading-protocol.ts';
import { receivedIn } from '#features/homework/core/intake.ts';
import { worksheetOf } from '#features/homework/core/worksheet.ts';
import { fetchProgram } from '#programs';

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
