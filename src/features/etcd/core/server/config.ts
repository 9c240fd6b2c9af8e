/** A member's settings, with etcd's defaults, and what it is told about itself. Times in milliseconds, sizes in bytes. */
import type { MemberId } from '../api/requests.ts';
import type { Bytes } from '../bytes.ts';

export interface ServerConfig {
  readonly id: MemberId;
  readonly clusterId: bigint;
  readonly name: Bytes;
  readonly clientUrls: readonly Bytes[];
  readonly electionTimeout: number;
  /** The cluster's option of that name. Without it, `member remove` counts only the connections to the members that stay. */
  readonly faithful: boolean;
  /** --quota-backend-bytes: 0: DEFAULT_QUOTA; below 0: none. */
  readonly quota: number;
  /** --max-request-bytes: of a request as it stands in the log. */
  readonly maxRequestBytes: number;
  /** --max-txn-ops: operations in a branch, and compares. */
  readonly maxTxnOps: number;
  /** --watch-progress-notify-interval: silence after which a watch that wants it is told how far things are. */
  readonly progressInterval: number;
  /** --auto-compaction-mode and -retention: revisions, or milliseconds; 0: off. */
  readonly autoCompaction: { readonly mode: 'periodic' | 'revision'; readonly retention: number };
}

export const DEFAULTS = {
  electionTimeout: 1_000,
  faithful: true,
  quota: 0,
  maxRequestBytes: 1_572_864,
  maxTxnOps: 128,
  progressInterval: 600_000,
  autoCompaction: { mode: 'periodic', retention: 0 },
} as const satisfies Partial<ServerConfig>;

export const DEFAULT_QUOTA = 2_147_483_648;
/** What gRPC takes beyond the largest request. */
export const GRPC_OVERHEAD = 524_288;

/** Versions as the product shows them. */
export const VERSION = '3.6.14';
export const CLUSTER_VERSION = '3.6.0';

/** A request's time on the server: 5 s and two election timeouts. */
export function requestTimeout({ electionTimeout }: Pick<ServerConfig, 'electionTimeout'>): number {
  return 5_000 + 2 * electionTimeout;
}

/** Seconds: no lease is shorter. */
export function shortestTtl({ electionTimeout }: Pick<ServerConfig, 'electionTimeout'>): number {
  return Math.ceil((electionTimeout * 3) / 2 / 1_000);
}
