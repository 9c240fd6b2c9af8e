/** The row that a feature adds above the picture: the key ranges of regions, or raftexample's command line. */
import type { ComponentType, ReactNode } from 'react';
import { lazy } from '../controls/loading/lazy.ts';
import { useView } from '../current-view.ts';
import { features } from '../installed-features.ts';
import { useSetup } from '../session-context.tsx';

function barOf(feature: string): ComponentType {
  return lazy(async () => (await features().fetchScreen(feature)).Bar ?? (() => null), 'nowhere');
}

const RegionBar = barOf('regions');
const CurlBar = barOf('raftexample');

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
