/** The entry of the worker that searches for a history of given logs. */
import { HISTORY_BUDGET, possibilityOf } from '#scenario/possible';
import type { ClusterSetup, GivenLogs } from '#sim';

export interface HistoryRequest {
  readonly logs: GivenLogs;
  readonly algorithm: ClusterSetup['algorithm'];
}

addEventListener('message', ({ data }: MessageEvent<HistoryRequest>) =>
  postMessage(possibilityOf(data.logs, HISTORY_BUDGET, data.algorithm)),
);
