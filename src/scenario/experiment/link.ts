/**
 * An experiment's text as a parameter of a link.
 *
 *   #experiment?file=v1/<payload>   payload = base64url(deflate-raw(source text))
 */

import { deflate } from '../pack/deflate.ts';
import { inflate } from '../pack/inflate.ts';
import { type Decoded, problem } from '../problem.ts';

export async function packExperiment(source: string): Promise<string> {
  return `v1/${await deflate(source)}`;
}

/** Never throws. */
export function unpackExperiment(parameter: string): Decoded<string> {
  const [, version, payload = ''] = /^v(\d{1,4})\/(.*)$/s.exec(parameter) ?? [];
  if (version !== undefined && version !== '1') return problem('unknown-version');
  return payload === '' ? problem('cut-off') : inflate(payload);
}
