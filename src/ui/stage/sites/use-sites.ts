/** Loads the drawing of sites for a cluster that has some. */

import { useMemo } from 'react';
import type { DrawnSites } from '#view/sites';
import type { StageLayout } from '#view/stage';
import { lazyCodeFrom } from '../../controls/loading/lazy.ts';
import { useSetup } from '../../session-context.tsx';
import { SITES_PART } from '../picture-parts.ts';

const useSiteCode = lazyCodeFrom(SITES_PART);

export interface SiteDrawing {
  readonly code: typeof import('./site-layer.tsx');
  readonly drawn: DrawnSites;
}

export function useSiteDrawing(layout: StageLayout): SiteDrawing | undefined {
  const setup = useSetup();
  const code = useSiteCode(setup.sites !== undefined);
  return useMemo(() => {
    const drawn = setup.sites && code?.drawnSites(setup, layout);
    return code && drawn && { code, drawn };
  }, [code, setup, layout]);
}
