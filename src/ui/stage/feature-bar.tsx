/** The row that a feature adds above the picture: the key ranges of regions, or raftexample's command line. */
import type { ComponentType, ReactNode } from 'react';
import type { Part } from '#session';
import type { ClusterSetup } from '#sim';
import { lazyFrom, partOf } from '../controls/loading/lazy.ts';
import { useView } from '../current-view.ts';
import { features } from '../installed-features.ts';
import { useSetup } from '../session-context.tsx';

function barOf(feature: string): Part<ComponentType> {
  return partOf(async () => (await features().fetchScreen(feature)).Bar ?? (() => null));
}

const regionBar = barOf('regions');
const curlBar = barOf('raftexample');
const RegionBar = lazyFrom(regionBar, 'nowhere');
const CurlBar = lazyFrom(curlBar, 'nowhere');

/** Fetches the row that this cluster has, if it has one. Rejects if that fails. */
export async function loadFeatureBar({ regions, raftexample }: ClusterSetup): Promise<void> {
  await Promise.all([regions.length > 0 && regionBar.fetchOrFail(), raftexample && curlBar.fetchOrFail()]);
}

export function FeatureBar(): ReactNode {
  const { regions, raftexample } = useSetup();
  const { name } = useView();
  return (
    <>
      {regions.length > 0 && name !== 'regions' && <RegionBar />}
      {raftexample && <CurlBar />}
    </>
  );
}
