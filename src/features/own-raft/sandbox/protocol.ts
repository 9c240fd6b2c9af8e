/** The messages between the page and the sandbox's worker. */
import type { CheckOptions, CheckProgress, CheckReport } from '../core/check/check.ts';
import type { SourceProblem } from './sandbox.ts';

export type Cluster = NonNullable<CheckOptions['cluster']>;

export type Request =
  | { readonly type: 'open'; readonly source: string }
  | { readonly type: 'lines'; readonly lines: readonly string[] }
  | { readonly type: 'find-timer'; readonly cluster: Cluster }
  | { readonly type: 'check'; readonly options: CheckOptions };

/** Each request gets one `done` or `failed`. The others show that the worker is not stuck. */
export type Response =
  | { readonly type: 'done'; readonly value: SourceProblem | undefined | string | Cluster | CheckReport }
  | { readonly type: 'failed'; readonly text: string }
  | { readonly type: 'progress'; readonly progress: CheckProgress }
  | { readonly type: 'alive' };
