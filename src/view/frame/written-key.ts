/** The key that the one-click buttons Write and Read use. */
import { type Frame, regionOfKey } from '#sim';

const USUAL_KEY = 'x';
/** The first region begins at the empty key, which cannot be written. */
const KEY_OF_FIRST_REGION = 'a';

/** Returns `x` if the region that is shown holds it, and otherwise that region's first key. */
export function writtenKey({ keys = [] }: Pick<Frame, 'keys'>, region: number): string {
  const own = keys.find((each) => each.region === region);
  const candidates = [USUAL_KEY, own?.from || KEY_OF_FIRST_REGION, '0'];
  return candidates.find((key) => regionOfKey(keys, key) === region) ?? USUAL_KEY;
}
