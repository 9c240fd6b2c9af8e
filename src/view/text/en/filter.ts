/** English: links that lose or hold messages by their type. */
import type { NodeId } from '#raft';
import type { FilterFate } from '../../network/link-filter.ts';

export const FILTER_EN = {
  title: 'Message filter',
  means: 'New messages of a filtered type are dropped, or held until the filter is removed. Other types are not affected.',
  where: 'Where',
  way: (from: NodeId, to: NodeId) => `${from} → ${to}`,
  both: 'both directions',
  all: 'every link',
  fate: { through: 'passes', lost: 'is dropped', held: 'is held' } satisfies Record<FilterFate, string>,
  /** In the menu of a link. */
  loses: (from: NodeId, to: NodeId) => `Drop by type, ${from} → ${to}`,
  nothing: 'none',
  clear: 'Remove all filters',
};
