/** Describes the store to the Text view and the live region while the etcd view shows it. */
import type { NodeView } from '#sim';
import { useView } from '#ui/current-view.ts';
import { useWords } from '#ui/feature-text.ts';
import { useDescribeView } from '#ui/kit/run.ts';
import { ETCD_WORDS } from '../text/index.ts';
import { bytesText, clipped, type StoreScene, type WatchMark } from '../view/index.ts';

interface StoreDescriptionProps {
  readonly node: NodeView;
  readonly scene?: StoreScene;
  readonly watches?: readonly WatchMark[];
}

export function StoreDescription({ node: { id, server }, scene, watches = [] }: StoreDescriptionProps): null {
  const { etcd: words } = useWords(ETCD_WORDS);
  const brief = server === undefined ? words.noStore(id) : words.store(id, server.revision);
  const lines = [brief];
  for (const { key, cells } of scene?.rows ?? []) {
    for (const [i, { kind, value, isGone }] of cells.entries()) {
      if (kind !== 'put' && kind !== 'deleted') continue;
      const revision = scene?.columns[i]?.revision ?? 0;
      const change = kind === 'put' ? words.wrote(key, clipped(value), revision) : words.deleted(key, revision);
      lines.push(isGone ? `${change} (${words.forgotten})` : change);
    }
  }
  if (scene?.olderRevisions) lines.push(words.older(scene.olderRevisions));
  if (scene?.moreKeys) lines.push(words.moreKeys(scene.moreKeys));
  for (const { node, key, start, isCanceled } of watches) {
    const watch = words.watch(node, key, start);
    lines.push(isCanceled ? words.canceled(watch) : watch);
  }
  if (server !== undefined) {
    const { size, inUse, quota } = server.database;
    lines.push(...server.leases.map(({ keys, ttl }) => `${words.leaseOf(keys.join(', '))} ${words.leaseFor(ttl)}`));
    lines.push(...server.alarms.map((alarm) => words.alarm(alarm)));
    lines.push(words.size(bytesText(inUse), bytesText(size - inUse), bytesText(quota)));
  }
  useDescribeView(useView().name === 'etcd' ? { lines, brief } : undefined);
  return null;
}
