/** The log of a real member in a link: its segments without their zeros, packed, behind the number of the entry that is shown. */

import { latin1Bytes, latin1Text } from '#common';
import { deflate, encodeLink, inflate, openingScenario, presetScenario } from '#scenario';
import { joined, type RealLog } from '../core/index.ts';

const NAME = '0000000000000000-0000000000000000.wal';
/** Bytes of a log that may pack to a link. */
const MOST_BYTES = 4_194_304;
/** Characters, as for the logs of servers. */
const LONGEST = 300_000;

/** Undefined: it is too large. */
export async function linkOf(log: Pick<RealLog, 'parts'>, index: number): Promise<string | undefined> {
  if (log.parts.reduce((sum, { bytes }) => sum + bytes, 0) > MOST_BYTES) return undefined;
  const { bytes } = await joined(log);
  const packed = await deflate(latin1Text(bytes));
  if (packed.length > LONGEST) return undefined;
  const run = await encodeLink({ scenario: openingScenario(), step: undefined }, presetScenario);
  return `${run}${run.includes('?') ? '&' : '?'}etcd=${index}.${packed}`;
}

/** Undefined: the link is not whole. */
export function unlinked(link: string): { readonly file: File; readonly index: number } | undefined {
  const [, index = '', packed = ''] = /^(\d{1,15})\.(.+)$/.exec(link) ?? [];
  // A byte of 128 or more is two in the text that was packed.
  const text = inflate(packed, 2 * MOST_BYTES);
  return text.ok ? { file: new File([latin1Bytes(text.value)], NAME), index: Number(index) } : undefined;
}
