/** All keys from the first to the last, over the stage of a cluster with many Raft groups. */
import { Suspense } from 'react';
import { features } from '../installed-features.ts';
import { lazy } from '../loading/lazy.ts';
import { useSetup } from '../session-context.tsx';

const Bar = lazy(async () => (await features().fetchScreen('regions')).Bar ?? (() => null), 'nowhere');

export function RegionBar() {
  const { regions } = useSetup();
  return regions.length === 0 ? null : (
    <Suspense>
      <Bar />
    </Suspense>
  );
}
