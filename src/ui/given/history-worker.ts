/** The entry of the worker that searches for a history of given logs. */
import { possibilityOf } from '#scenario/possible';
import type { GivenLogs } from '#sim';

addEventListener('message', ({ data }: MessageEvent<GivenLogs>) => postMessage(possibilityOf(data)));
