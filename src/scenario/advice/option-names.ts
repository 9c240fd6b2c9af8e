/** Recognizes the name of a setting, which an author may try to change in a step. */
import { NEW_CLUSTER } from '#sim';
import { meantBy } from '../file/meant.ts';

const NAMES: readonly string[] = [...Object.keys(NEW_CLUSTER), 'seed', 'timeout'].map((name) => name.toLowerCase());

export function isOptionName(word: string): boolean {
  return NAMES.includes(word.toLowerCase()) || meantBy(word, Object.keys(NEW_CLUSTER)) !== undefined;
}
