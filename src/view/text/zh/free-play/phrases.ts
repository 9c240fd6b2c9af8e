/** Chinese: the phrases that the texts about outcomes, scenes and comparisons share. */
import type { NodeId } from '#raft';
import { ref } from '../names.ts';
import { some } from '../reasons.ts';

export { duration } from '../../en/free-play/phrases.ts';

export const oneOf = (ids: readonly NodeId[]): string => (ids.length > 2 ? `${some(ids)} 之一` : ids.map((id) => ref.node(id)).join(' 或'));
