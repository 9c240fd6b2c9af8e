/** How the ids of members and of their cluster come about. */

import { sha1 } from '@noble/hashes/legacy.js';
import { latin1Bytes } from '#common';
import type { MemberId } from '../api/requests.ts';
import type { Bytes } from '../bytes.ts';

/** `token`: the cluster's, for founding members; for one added later the Unix time in seconds. */
export function memberIdOf(peerUrls: readonly Bytes[], token: string): MemberId {
  return firstEight(latin1Bytes([...peerUrls].sort().join('') + token));
}

export function clusterIdOf(founders: readonly MemberId[]): bigint {
  const sorted = [...founders].sort((a, b) => (a < b ? -1 : 1));
  const view = new DataView(new ArrayBuffer(sorted.length * 8));
  for (const [i, id] of sorted.entries()) view.setBigUint64(i * 8, id);
  return firstEight(new Uint8Array(view.buffer));
}

function firstEight(data: Uint8Array): bigint {
  return new DataView(sha1(data).buffer).getBigUint64(0);
}
